package dev.quorate.deploy.provision;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.deploy.check.CheckLine;
import dev.quorate.deploy.yaml.ForeignYaml;
import dev.quorate.deploy.yaml.SavedText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One file of a host, at most 1 MiB. Its content determines its format: JSON starts with a brace, a unit file with a
/// section or an assignment, and anything else is YAML.
record HostFile(Path path) {
    private static final int LARGEST = 1 << 20;
    private static final Pattern UNIT_LINE = Pattern.compile("\\[.*|[A-Za-z][A-Za-z0-9]*\\s*=.*");
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION.mappedFeature());

    Read read() {
        try {
            if (Files.isRegularFile(path) && Files.size(path) > LARGEST) {
                return unreadable("is larger than 1 MiB", "name a file that sets up etcd");
            }
            return Files.isRegularFile(path)
                    ? of(SavedText.withoutByteOrderMark(text()))
                    : unreadable("there is no such file", "name a file");
        } catch (CharacterCodingException e) {
            return unreadable("is not UTF-8 text", "name a Container Linux Config, an Ignition file or a drop-in");
        } catch (IOException e) {
            return unreadable("cannot be read", "look at its owner and mode");
        }
    }

    private Read of(String text) throws IOException {
        var pasted = SavedText.pasted(text);
        if (pasted.isPresent()) {
            return flawed(pasted.get());
        }
        var script = new OtherForms(path.toString()).script(text.startsWith("#!") ? text : "");
        if (script.isPresent()) {
            return script.get();
        }
        if (EnvironmentFile.isOne(text)) {
            var file = new EnvironmentFile(path.toString(), String.valueOf(path.getFileName()), text);
            return new Read(List.of(), List.of(file), List.of(CheckLine.ok(path + ": environment file")));
        }
        var first = text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith(";"))
                .findFirst()
                .orElse("");
        if (first.startsWith("{")) {
            return json(text);
        }
        return UNIT_LINE.matcher(first).matches() ? unit(text) : yaml(text);
    }

    private Read json(String text) throws IOException {
        try {
            return tree(JSON.readTree(text), "JSON");
        } catch (JacksonException e) {
            return malformed(
                    "JSON",
                    e.getLocation() == null
                            ? OptionalInt.empty()
                            : OptionalInt.of(e.getLocation().getLineNr()));
        }
    }

    private Read yaml(String text) {
        try {
            return tree(ForeignYaml.read(text, ForeignYaml.Twice.REFUSED), "YAML");
        } catch (ForeignYaml.Malformed e) {
            return SavedText.tab(text).map(this::flawed).orElseGet(() -> malformed("YAML", e.line()));
        }
    }

    private Read malformed(String kind, OptionalInt line) {
        return unreadable(
                "is not " + kind + (line.isEmpty() ? "" : " from line " + line.getAsInt() + " on"),
                "check brackets, quotes, indentation and duplicate keys");
    }

    private Read tree(JsonNode root, String kind) {
        return known(root, kind)
                ? summed(
                        new ConfigTree(path.toString(), root).read(),
                        TreeForm.of(root).title(root))
                : new OtherForms(path.toString()).in(root).orElseGet(this::strange);
    }

    private static boolean known(JsonNode root, String kind) {
        return root.has("ignition")
                || (kind.equals("YAML")
                        && Stream.of("variant", "etcd", "systemd", "storage", "coreos")
                                .anyMatch(root::has));
    }

    private Read summed(Read read, String kind) {
        var units = Stream.concat(
                        read.units().stream().map(HostUnit::name),
                        read.environmentFiles().stream().map(EnvironmentFile::name))
                .toList();
        var findings = new ArrayList<CheckLine>();
        findings.add(
                units.isEmpty()
                        ? CheckLine.warn(
                                path + ": " + kind + ", and no unit of etcd in it", "name the file that sets up etcd")
                        : CheckLine.ok(path + ": " + kind + " with " + String.join(", ", units)));
        findings.addAll(read.lines());
        return new Read(read.units(), read.environmentFiles(), findings);
    }

    private Read unit(String text) {
        var name = String.valueOf(path.getFileName());
        var part = new Part(path.toString(), name, place(), UnitText.read(text));
        if (part.text().entries().stream().anyMatch(entry -> entry.section().equals("Container"))) {
            return new OtherForms(path.toString()).quadlet(part.text());
        }
        var unit = new HostUnit(path.toString(), unitName(name), List.of(part));
        return new Read(
                List.of(unit), List.of(CheckLine.ok(path + ": " + (part.isDropIn() ? "drop-in" : "unit file"))));
    }

    /// Takes the unit's name from systemd's drop-in folder. Files in any other folder are grouped by that folder.
    private String unitName(String file) {
        if (!file.endsWith(".conf")) {
            return file;
        }
        var folder = path.toAbsolutePath().normalize().getParent();
        var name = folder == null || folder.getFileName() == null ? "" : String.valueOf(folder.getFileName());
        return name.endsWith(".d") ? name.substring(0, name.length() - 2) : String.valueOf(folder);
    }

    private Part.Place place() {
        var text = path.toAbsolutePath().normalize().toString();
        if (text.startsWith("/run/")) {
            return Part.Place.RUN;
        }
        return text.startsWith("/usr/lib/") || text.startsWith("/lib/") ? Part.Place.VENDOR : Part.Place.ETC;
    }

    private String text() throws IOException {
        try (var in = Files.newInputStream(path)) {
            var bytes = in.readNBytes(LARGEST + 1);
            if (bytes.length > LARGEST) {
                throw new IOException("larger than 1 MiB");
            }
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        }
    }

    private Read flawed(SavedText.Flaw flaw) {
        return Read.nothing(CheckLine.fail(path + ":" + flaw.line() + ": " + flaw.what(), flaw.instead()));
    }

    private Read strange() {
        return unreadable(
                "has no settings of etcd in a form that I know",
                "name a unit, a drop-in, an environment file, etcd's own configuration, a static pod, a quadlet, or a"
                        + " cloud-config, Container Linux Config, Butane or Ignition file");
    }

    private Read unreadable(String what, String instead) {
        return Read.nothing(CheckLine.fail(path + ": " + what, instead));
    }
}
