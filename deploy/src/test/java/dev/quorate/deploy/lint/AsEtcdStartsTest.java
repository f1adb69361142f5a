package dev.quorate.deploy.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.EtcdBinary;
import dev.quorate.core.testing.Await;
import dev.quorate.host.reading.EnvironmentFileParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares `check` with the real etcd, and our reading of environment files with the real systemd, on generated
/// files. `-Dsettings.seeds=2000` tries more.
@Tag("programs")
@Tag("simulations")
@Tag("long")
final class AsEtcdStartsTest {
    /// It prints what systemd's parser of `EnvironmentFile=` makes of a file, and needs no running systemd.
    private static final String GENERATOR =
            "/usr/lib/systemd/user-environment-generators/30-systemd-environment-d-generator";

    @TempDir
    private Path temporary;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("settings.seeds", 78));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void check_fails_exactly_when_etcd_refuses_to_start(int seed) throws IOException, InterruptedException {
        var pid = ProcessHandle.current().pid();
        var settings = new RandomSettings(seed, "127.77." + pid % 250 + "." + (1 + seed % 250));
        var folder = Folder.at(temporary);
        var etcd = new ProcessBuilder(new ArrayList<>(List.of(EtcdBinary.path().toString())));
        etcd.environment().clear();
        String text;
        Path file;
        if (seed % 3 == 0) {
            text = settings.environmentFile();
            file = folder.write("etcd.env", text);
            etcd.environment().putAll(bySystemd(text));
        } else if (seed % 3 == 1) {
            var arguments = settings.arguments();
            text = arguments.stream()
                    .collect(Collectors.joining("\" \\\n  \"", "[Service]\nExecStart=/usr/bin/etcd \"", "\"\n"));
            file = folder.write("etcd.service", text);
            etcd.command().addAll(arguments);
        } else {
            text = settings.yaml();
            file = folder.write("etcd.yml", text);
            etcd.command().add("--config-file=" + file);
        }

        var refusal = refusal(etcd);
        var failures = Folder.failures(folder.said(file)).toList();

        assertThat(failures.isEmpty())
                .as("%s%ncheck: %s%netcd: %s", text, failures, refusal)
                .isEqualTo(refusal.isEmpty());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void an_environment_file_means_what_it_means_to_systemd(int seed) throws IOException, InterruptedException {
        var pieces = List.of(
                "\nETCD_A=",
                "\rETCD_B=",
                "\nETCD_C =",
                "\n#",
                "\n;",
                "\r\n",
                "\"",
                "'",
                "\\",
                " ",
                "\t",
                "#",
                "=",
                "x",
                "y z");
        var text = new SplittableRandom(seed)
                .ints(25, 0, pieces.size())
                .mapToObj(pieces::get)
                .collect(Collectors.joining())
                // Whether a backslash continues a comment depends on systemd's version.
                .replaceAll("([#;][^\r\n]*)\\\\([\r\n])", "$1\\\\x$2");
        var ours = new HashMap<>(EnvironmentFileParser.parse(text));
        ours.keySet().removeIf(name -> !name.startsWith("ETCD_"));
        var theirs = bySystemd(text);
        // The generator, unlike a unit, passes over an empty value.
        ours.forEach((name, value) -> theirs.computeIfPresent(name, (_, old) -> value.isEmpty() ? "" : old));
        ours.values().removeIf(String::isEmpty);
        theirs.values().removeIf(String::isEmpty);

        assertThat(ours).as(text).isEqualTo(theirs);
    }

    /// Returns the end of etcd's log, or nothing if it has come as far as serving its peers.
    private String refusal(ProcessBuilder etcd) throws IOException, InterruptedException {
        var process =
                etcd.directory(temporary.toFile()).redirectErrorStream(true).start();
        try (var log = process.inputReader()) {
            var lines = new ArrayList<>(List.of("it exited"));
            for (var line = log.readLine(); line != null; line = log.readLine()) {
                if (line.contains("listening for peers on") || line.contains("serving peer traffic")) {
                    return "";
                }
                lines.add(line);
            }
            return String.join(
                    "\n",
                    lines.size() > 50
                            ? lines.subList(0, 3)
                            : lines.subList(Math.max(0, lines.size() - 3), lines.size()));
        } finally {
            process.destroyForcibly().waitFor(Await.DEADLINE);
        }
    }

    private Map<String, String> bySystemd(String text) throws IOException, InterruptedException {
        Folder.at(temporary).write("environment.d/etcd.conf", text);
        var generator = new ProcessBuilder(GENERATOR).redirectError(ProcessBuilder.Redirect.DISCARD);
        generator.environment().clear();
        generator.environment().put("XDG_CONFIG_HOME", temporary.toString());
        var process = generator.start();
        var variables = new HashMap<String, String>();
        try (var lines = process.inputReader(StandardCharsets.UTF_8)) {
            // It quotes a value much as C does.
            lines.lines()
                    .filter(line -> line.startsWith("ETCD_"))
                    .map(line -> line.split("=", 2))
                    .forEach(parts -> variables.put(
                            parts[0], parts[1].replaceFirst("^\"(.*)\"$", "$1").translateEscapes()));
        }
        assertThat(process.waitFor(Await.DEADLINE)).isTrue();
        return variables;
    }
}
