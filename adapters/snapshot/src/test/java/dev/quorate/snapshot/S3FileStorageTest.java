package dev.quorate.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.davidmoten.aws.lw.client.HttpMethod;
import dev.quorate.core.network.Network;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.rehearsal.SettableClock;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Against SeaweedFS on loopback, which checks every signature.
@Tag("long")
@Tag("adapters")
final class S3FileStorageTest extends PlaceContract {
    @TempDir
    static Path data;

    private static Process server;
    private static URI address;

    @BeforeAll
    static void start() throws IOException {
        var port = FreePorts.claim();
        address = URI.create("http://127.0.0.1:" + port);
        server = new ProcessBuilder("../../deploy/testbed/s3-server", data.toString(), Integer.toString(port))
                .redirectErrorStream(true)
                .redirectOutput(data.resolve("log").toFile())
                .start();
        Await.until("the server takes a file", () -> takesAFile() || !server.isAlive());
        assertThat(server.isAlive()).as(Files.readString(data.resolve("log"))).isTrue();
    }

    private static boolean takesAFile() {
        try (var s3 = new S3Client(bucket("backups", "secret-of-the-test"), Cancellation.NEVER)) {
            return s3.send(HttpMethod.PUT, "ready", Map.of(), new byte[1]).isOk();
        } catch (IOException _) {
            return false;
        }
    }

    @AfterAll
    static void stop() {
        server.destroyForcibly().onExit().join();
    }

    private static S3Bucket bucket(String name, String secret) {
        return new S3Bucket(
                address,
                name,
                "etcd/",
                "us-east-1",
                new S3Credentials(
                        () -> new CredentialSource.Stored("the test", () -> new S3AccessKey("test", secret, ""))),
                Network::withJavaDefaults,
                new SettableClock(Fixtures.NOON));
    }

    private String cluster() {
        return String.valueOf(home.getFileName());
    }

    @Override
    FileStorage shelf() {
        return new S3FileStorage(bucket("backups", "secret-of-the-test"), cluster());
    }

    @Test
    void a_wrong_key_is_named_by_its_code() throws Exception {
        var wrong = new EncryptedStorage(new S3FileStorage(bucket("backups", "another"), "prod"), place().keys());

        assertThatThrownBy(wrong::testAccess)
                .hasMessage(address + " answers HTTP 403 SignatureDoesNotMatch. Check the secret from the test");
    }

    @Test
    void a_file_that_ends_with_a_part_is_read_to_its_end() throws Exception {
        try (var session = shelf().openSession(Cancellation.NEVER)) {
            try (var upload = session.write("even")) {
                upload.add(new byte[S3FileStorage.PART_BYTES], 0, S3FileStorage.PART_BYTES);
                upload.commit();
            }
            try (var back = session.read("even")) {
                assertThat(back.transferTo(OutputStream.nullOutputStream())).isEqualTo(S3FileStorage.PART_BYTES);
            }
        }
    }

    @Test
    void the_next_upload_removes_the_parts_of_a_bot_that_was_killed() throws Exception {
        try (var s3 = new S3Client(bucket("backups", "secret-of-the-test"), Cancellation.NEVER)) {
            var prefix = "etcd/" + cluster() + "/";
            s3.send(HttpMethod.POST, prefix + "old.db.age", Map.of("uploads", ""), new byte[0]);
            var open = Map.of("uploads", "", "prefix", prefix);
            assertThat(s3.sendForXml(HttpMethod.GET, "", open, new byte[0]).childrenWithName("Upload"))
                    .hasSize(1);

            assertThat(place().put(Fixtures.random(home.resolve("new.db"), 9 << 20), Cancellation.NEVER))
                    .isTrue();

            assertThat(s3.sendForXml(HttpMethod.GET, "", open, new byte[0]).childrenWithName("Upload"))
                    .isEmpty();
        }
    }
}
