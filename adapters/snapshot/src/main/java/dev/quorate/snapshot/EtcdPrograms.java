package dev.quorate.snapshot;

import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.port.NetworkDeadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Finds etcd's programs on this machine. None is ever fetched from a member, which would hand that host the bot's
/// keys.
public record EtcdPrograms(List<Path> folders) {
    private static final Pattern VERSION = Pattern.compile("(?i)version: (\\d+\\.\\d+\\.\\d+)");
    private static final Duration VERSION_TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_OUTPUT_BYTES = 1024;

    public EtcdPrograms {
        folders = List.copyOf(folders);
    }

    /// All of one minor version. `version` is that of `etcd`.
    public record Toolset(Version version, Path etcd, Path etcdctl, Path restorer) {}

    private record Program(Path path, Version version) {}

    /// Returns the programs for snapshots of this minor version.
    public Optional<Toolset> findToolset(Version wanted) throws InterruptedException {
        var etcd = findProgram("etcd", "--version", wanted);
        var etcdctl = etcd.isEmpty() ? etcd : findProgram("etcdctl", "version", wanted);
        if (etcdctl.isEmpty()) {
            return Optional.empty();
        }
        var server = etcd.orElseThrow();
        // The etcdctl of 3.5 still restores.
        return findProgram("etcdutl", "version", wanted)
                .or(() -> etcdctl.filter(_ -> !wanted.isAtLeast(3, 6, 0)))
                .map(restorer -> new Toolset(
                        server.version(), server.path(), etcdctl.get().path(), restorer.path()));
    }

    /// Prefers this minor version, then the next newer one, then the next older one. Without a version it returns the
    /// oldest programs, whose files all later ones can read.
    Optional<Toolset> findNearestToolset(Optional<Version> wanted) throws InterruptedException {
        var versions = new ArrayList<Version>();
        for (var folder : folders) {
            var etcd = folder.resolve("etcd").toAbsolutePath();
            (Files.isExecutable(etcd) ? readVersion(etcd, "--version") : Optional.<Version>empty())
                    .ifPresent(versions::add);
        }
        int minor = wanted.map(Version::minor).orElse(0);
        versions.removeIf(one -> !one.isAtLeast(3, 4, 0));
        versions.sort(Comparator.comparing((Version one) -> one.minor() < minor)
                .thenComparingInt(one -> Math.abs(one.minor() - minor)));
        for (var version : versions) {
            var toolset = findToolset(version);
            if (toolset.isPresent()) {
                return toolset;
            }
        }
        return Optional.empty();
    }

    /// Says which programs are missing for this version, as a clause.
    public static String describeMissing(Version wanted) {
        return "I lack " + (wanted.isAtLeast(3, 6, 0) ? "etcd, etcdctl or etcdutl " : "etcd or etcdctl ")
                + wanted.major() + "." + wanted.minor() + " for a restore test";
    }

    private Optional<Program> findProgram(String name, String versionArgument, Version wanted)
            throws InterruptedException {
        for (var folder : folders) {
            var path = folder.resolve(name).toAbsolutePath();
            var version = Files.isExecutable(path) ? readVersion(path, versionArgument) : Optional.<Version>empty();
            if (version.filter(wanted::sameMinor).isPresent()) {
                return Optional.of(new Program(path, version.get()));
            }
        }
        return Optional.empty();
    }

    private static Optional<Version> readVersion(Path program, String versionArgument) throws InterruptedException {
        try {
            var process = ScratchFolder.isolatedProcess(List.of(program.toString(), versionArgument))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (var out = process.getInputStream()) {
                if (!process.waitFor(NetworkDeadline.of(VERSION_TIMEOUT))) {
                    return Optional.empty();
                }
                var versionOutput =
                        new String(out.readNBytes(Math.min(MAX_OUTPUT_BYTES, out.available())), StandardCharsets.UTF_8);
                return VERSION.matcher(versionOutput)
                        .results()
                        .findFirst()
                        .flatMap(found -> Version.parse(found.group(1)));
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
