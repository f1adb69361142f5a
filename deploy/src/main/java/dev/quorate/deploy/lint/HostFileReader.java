package dev.quorate.deploy.lint;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.core.network.WholeFile;
import dev.quorate.deploy.check.CheckLine;
import dev.quorate.deploy.yaml.PasteDamageCheck;
import dev.quorate.deploy.yaml.ThirdPartyYamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One file of a host, at most 1 MiB. Its content determines its format: JSON starts with a brace, a unit file with a
/// section or an assignment, and anything else is YAML.
record HostFileReader(Path path) {
    private static final int MAX_FILE_BYTES = 1 << 20;
    private static final Pattern UNIT_LINE = Pattern.compile("\\[.*|[A-Za-z][A-Za-z0-9]*\\s*=.*");
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION.mappedFeature());

    ParsedHostFile read() {
        try {
            return Files.isRegularFile(path)
                    ? parse(WholeFile.readText(path, MAX_FILE_BYTES))
                    : reportUnreadable("there is no such file", "name a file");
        } catch (WholeFile.TooLargeException _) {
            return reportUnreadable("is larger than 1 MiB", "name a file that sets up etcd");
        } catch (WholeFile.NotTextException _) {
            return reportUnreadable("is not UTF-8 text", "save it as UTF-8, or name a file that sets up etcd");
        } catch (IOException e) {
            return reportUnreadable("cannot be read", "look at its owner and mode");
        }
    }

    private ParsedHostFile parse(String text) throws IOException {
        var pasted = PasteDamageCheck.findPasteFlaw(text);
        if (pasted.isPresent()) {
            return reportFlaw(pasted.get());
        }
        var script = new NonUnitFileReader(path.toString()).readScript(text.startsWith("#!") ? text : "");
        if (script.isPresent()) {
            return script.get();
        }
        if (EnvironmentFile.isEnvironmentFile(text)) {
            var file = new EnvironmentFile(path.toString(), String.valueOf(path.getFileName()), text);
            return new ParsedHostFile(List.of(), List.of(file), List.of(CheckLine.ok(path + ": environment file")));
        }
        var first = text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith(";"))
                .findFirst()
                .orElse("");
        if (first.startsWith("{")) {
            return parseJson(text);
        }
        return UNIT_LINE.matcher(first).matches() ? parseUnitFile(text) : parseYaml(text);
    }

    private ParsedHostFile parseJson(String text) throws IOException {
        try {
            return parseTree(JSON.readTree(text), "JSON");
        } catch (JacksonException e) {
            var at = e.getLocation();
            return reportMalformed("JSON", at == null ? OptionalInt.empty() : OptionalInt.of(at.getLineNr()));
        }
    }

    private ParsedHostFile parseYaml(String text) {
        try {
            return parseTree(ThirdPartyYamlReader.read(text, ThirdPartyYamlReader.DuplicateKeys.REFUSED), "YAML");
        } catch (ThirdPartyYamlReader.MalformedException e) {
            return PasteDamageCheck.findIndentingTab(text)
                    .map(this::reportFlaw)
                    .orElseGet(() -> reportMalformed("YAML", e.line()));
        }
    }

    private ParsedHostFile reportMalformed(String kind, OptionalInt line) {
        return reportUnreadable(
                "is not " + kind + (line.isEmpty() ? "" : " from line " + line.getAsInt() + " on"),
                "check brackets, quotes, indentation and duplicate keys");
    }

    private ParsedHostFile parseTree(JsonNode root, String kind) {
        if (root.has("clusters") && (root.has("people") || root.has("chats"))) {
            return reportUnreadable(
                    "is a configuration of Quorate, and not a file of an etcd host",
                    "run `quorate check --config " + path + "`");
        }
        return isProvisioningConfig(root, kind)
                ? withSummary(
                        new ProvisioningConfigReader(path.toString(), root).read(),
                        ProvisioningFormat.of(root).title(root))
                : new NonUnitFileReader(path.toString()).readTree(root).orElseGet(this::reportUnknownFormat);
    }

    private static boolean isProvisioningConfig(JsonNode root, String kind) {
        var yamlKeys = Stream.of("variant", "etcd", "systemd", "storage", "coreos");
        return root.has("ignition") || (kind.equals("YAML") && yamlKeys.anyMatch(root::has));
    }

    private ParsedHostFile withSummary(ParsedHostFile parsedHostFile, String kind) {
        var units = Stream.concat(
                        parsedHostFile.units().stream().map(SystemdUnit::name),
                        parsedHostFile.environmentFiles().stream().map(EnvironmentFile::name))
                .toList();
        var lines = new ArrayList<CheckLine>();
        lines.add(
                units.isEmpty()
                        ? CheckLine.warn(
                                path + ": " + kind + ", and no unit of etcd in it", "name the file that sets up etcd")
                        : CheckLine.ok(path + ": " + kind + " with " + String.join(", ", units)));
        lines.addAll(parsedHostFile.lines());
        return new ParsedHostFile(parsedHostFile.units(), parsedHostFile.environmentFiles(), lines);
    }

    private ParsedHostFile parseUnitFile(String text) {
        var name = String.valueOf(path.getFileName());
        var unitFile = new UnitFile(path.toString(), name, findDirectory(), UnitFileContent.parse(text));
        if (unitFile.text().entries().stream().anyMatch(entry -> entry.section().equals("Container"))) {
            return new NonUnitFileReader(path.toString()).readQuadlet(unitFile.text());
        }
        var unit = SystemdUnit.of(path.toString(), unitName(name), List.of(unitFile));
        return new ParsedHostFile(
                List.of(unit),
                List.of(),
                List.of(CheckLine.ok(path + ": " + (unitFile.isDropIn() ? "drop-in" : "unit file"))));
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

    private UnitFile.Directory findDirectory() {
        var text = path.toAbsolutePath().normalize().toString();
        if (text.startsWith("/run/")) {
            return UnitFile.Directory.RUN;
        }
        return text.startsWith("/usr/lib/") || text.startsWith("/lib/")
                ? UnitFile.Directory.VENDOR
                : UnitFile.Directory.ETC;
    }

    private ParsedHostFile reportFlaw(PasteDamageCheck.Flaw flaw) {
        return ParsedHostFile.failed(CheckLine.fail(path + ":" + flaw.line() + ": " + flaw.what(), flaw.instead()));
    }

    private ParsedHostFile reportUnknownFormat() {
        return reportUnreadable(
                "has no settings of etcd in a form that I know",
                "name a unit, a drop-in, an environment file, etcd's own configuration, a static pod, a quadlet, or a"
                        + " cloud-config, Container Linux Config, Butane or Ignition file");
    }

    private ParsedHostFile reportUnreadable(String what, String instead) {
        return ParsedHostFile.failed(CheckLine.fail(path + ": " + what, instead));
    }
}
