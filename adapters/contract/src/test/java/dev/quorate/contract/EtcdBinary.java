package dev.quorate.contract;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the etcd that tests run: named by the property `quorate.etcd` or the variable `QUORATE_ETCD`, on the PATH, or
/// where `deploy/tools/etcd-binary` puts it. `QUORATE_ETCD_35` names an etcd 3.5 for the tests that depend on the
/// version;
/// without it they do not run against 3.5.
public final class EtcdBinary {
    private EtcdBinary() {}

    public static Path path() {
        return Stream.concat(named("quorate.etcd", "QUORATE_ETCD"), Stream.concat(onPath("etcd"), fetched("etcd")))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "These tests run a real etcd 3.4 or newer and there is none: run deploy/tools/etcd-binary"
                                + " once, or install etcd, or set -Dquorate.etcd=/path/to/etcd."));
    }

    /// Finds the matching etcdctl: named by `quorate.etcdctl` or `QUORATE_ETCDCTL`, on the PATH, or where
    /// `deploy/tools/etcd-binary etcdctl` puts it.
    public static Path etcdctl() {
        return Stream.concat(
                        named("quorate.etcdctl", "QUORATE_ETCDCTL"),
                        Stream.concat(onPath("etcdctl"), fetched("etcdctl")))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "These tests run a real etcdctl 3.4 and there is none: run `deploy/tools/etcd-binary etcdctl`"
                                + " once, or install etcd-client, or set -Dquorate.etcdctl=/path/to/etcdctl."));
    }

    /// Returns exactly this release, which `deploy/tools/etcd-binary` fetches once.
    public static Path ofRelease(String version) throws IOException {
        // Tests run in their module's folder, which is `deploy` or one below `adapters`.
        var tool = Files.exists(Path.of("tools/etcd-binary")) ? "tools/etcd-binary" : "../../deploy/tools/etcd-binary";
        var process = new ProcessBuilder(tool, "etcd", version)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (var out = process.getInputStream()) {
            var path = Path.of(new String(out.readAllBytes(), StandardCharsets.UTF_8).strip());
            if (process.onExit().join().exitValue() != 0) {
                throw new IOException("etcd " + version + " could not be fetched");
            }
            return path;
        }
    }

    /// Returns the etcd that all tests run, and the 3.5 binary if one is named.
    public static List<Path> all() {
        return Stream.concat(
                        Stream.of(path()),
                        Stream.ofNullable(System.getenv("QUORATE_ETCD_35")).map(Path::of))
                .toList();
    }

    private static Stream<Path> named(String property, String variable) {
        return Stream.of(System.getProperty(property), System.getenv(variable))
                .filter(Objects::nonNull)
                .map(Path::of);
    }

    private static Stream<Path> onPath(String program) {
        return Stream.concat(
                Arrays.stream(System.getenv("PATH").split(File.pathSeparator, -1))
                        .map(folder -> Path.of(folder, program)),
                Stream.of(Path.of("/usr/bin", program)));
    }

    private static Stream<Path> fetched(String program) {
        var cache = Optional.ofNullable(System.getenv("XDG_CACHE_HOME"))
                .map(Path::of)
                .orElse(Path.of(System.getProperty("user.home"), ".cache"));
        return Stream.of(
                cache.resolve("quorate").resolve(program).resolve("usr/bin").resolve(program));
    }
}
