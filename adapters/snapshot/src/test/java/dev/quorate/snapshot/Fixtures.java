package dev.quorate.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.network.Network;
import dev.quorate.core.text.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Random;

/// Files and programs for the tests of this module.
final class Fixtures {
    static final Instant NOON = Instant.parse("2026-11-22T12:00:00Z");

    private Fixtures() {}

    static Snapshot snapshot(Path file, long revision) throws IOException {
        var sum = Sha256.newDigest();
        sum.update(Files.readAllBytes(file));
        return Snapshot.of(NOON, file.toString(), Files.size(file), Sha256.toHex(sum), revision);
    }

    static Snapshot random(Path file, int bytes) throws IOException {
        var content = new byte[bytes];
        new Random(bytes).nextBytes(content);
        return snapshot(Files.write(file, content), 7);
    }

    /// Takes the first source that these variables name.
    static S3Credentials credentials(Map<String, String> variables, Network network) {
        return new S3Credentials(() -> AwsCredentialSource.of(
                AwsEnvironment.CredentialKind.ENVIRONMENT, new AwsEnvironment(variables), "eu-west-1", () -> network));
    }

    static String tool(String name) throws IOException {
        return run("../../deploy/tools/backup-tool", name).strip();
    }

    static String run(String... words) throws IOException {
        var process = new ProcessBuilder(words)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (var out = process.getInputStream()) {
            var said = new String(out.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.onExit().join().exitValue())
                    .as(String.join(" ", words))
                    .isZero();
            return said;
        }
    }
}
