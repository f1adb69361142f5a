package dev.quorate.deploy.wiring;

import dev.quorate.core.text.Sha256;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/// Identifies this build. Builds are reproducible, so the ID is the hash of our own jars. Two machines with the same
/// ID run the same program.
public record BuildInfo(String version, String id) {
    private static final int HASH_DIGITS = 12;

    public static BuildInfo current() {
        var version = BuildInfo.class.getPackage().getImplementationVersion();
        return version == null
                ? new BuildInfo("unpackaged", "none")
                : new BuildInfo(version, hashJars(findJars(version)));
    }

    public String describe() {
        return "quorate " + version + ", build " + id + ", Java " + Runtime.version();
    }

    /// Our jars are next to the jar that was started, and have its version.
    private static List<Path> findJars(String version) {
        var started = Path.of(System.getProperty("java.class.path", "").split(File.pathSeparator, 2)[0]);
        var folder = Objects.requireNonNull(started.toAbsolutePath().getParent(), "a jar is in a folder");
        try (var files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith("-" + version + ".jar"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static String hashJars(List<Path> jars) {
        try {
            var hash = Sha256.newDigest();
            for (var jar : jars) {
                hash.update(Files.readAllBytes(jar));
            }
            return Sha256.toHex(hash).substring(0, HASH_DIGITS);
        } catch (IOException e) {
            return "unreadable";
        }
    }
}
