package dev.quorate.etcd;

import dev.quorate.contract.EtcdBinary;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// One real etcd of each minor version, for the tests of settings.
final class SettingReleases {
    private SettingReleases() {}

    record Release(Path program, Version version) {
        /// Returns all that etcd prints. With these arguments it must end by itself.
        String run(String... arguments) throws IOException {
            return print(program, arguments);
        }

        @Override
        public String toString() {
            return version.toString();
        }
    }

    static List<Release> list() throws IOException {
        var programs = new ArrayList<>(List.of(EtcdBinary.path()));
        for (var version : List.of("3.5.36", "3.6.17", "3.7.4")) {
            programs.add(EtcdBinary.ofRelease(version));
        }
        var releases = new ArrayList<Release>();
        for (var program : programs) {
            var firstLine = print(program, "--version").lines().findFirst().orElseThrow();
            releases.add(new Release(
                    program,
                    Version.parse(firstLine.replace("etcd Version: ", "")).orElseThrow()));
        }
        return releases;
    }

    private static String print(Path program, String... arguments) throws IOException {
        var command = Stream.concat(Stream.of("timeout", "30", program.toString()), Stream.of(arguments));
        var process =
                new ProcessBuilder(command.toList()).redirectErrorStream(true).start();
        try (var out = process.getInputStream()) {
            var printed = new String(out.readAllBytes(), StandardCharsets.UTF_8);
            Await.exitCode("that etcd ends", process);
            return printed;
        }
    }
}
