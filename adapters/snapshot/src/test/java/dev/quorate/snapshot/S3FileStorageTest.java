package dev.quorate.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.davidmoten.aws.lw.client.HttpMethod;
import dev.quorate.contract.S3Server;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.SettableClock;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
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

    private static S3Server server;

    @BeforeAll
    static void start() throws IOException {
        server = new S3Server(Path.of("../.."), data);
        try (var s3 = new S3Client(bucket("backups", S3Server.SECRET), Cancellation.NEVER)) {
            server.awaitFirstWrite(() -> s3.send(HttpMethod.PUT, "ready", Map.of(), new byte[1]));
        }
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static S3Bucket bucket(String name, String secret) {
        return new S3Bucket(
                server.url(),
                name,
                true,
                "etcd/",
                "us-east-1",
                credentials(secret),
                () -> DirectNetwork.INSTANCE,
                new SettableClock(Fixtures.NOON));
    }

    private static S3Credentials credentials(String secret) {
        return new S3Credentials(() -> new CredentialSource.Stored(
                "the test", () -> new S3AccessKey(S3Server.KEY_ID, secret, "", Optional.empty())));
    }

    private EncryptedStorage atBucketHost(String name, boolean isPathStyle, String prefix) throws Exception {
        var bucket = new S3Bucket(
                server.urlOf("backups"),
                name,
                isPathStyle,
                prefix,
                "us-east-1",
                credentials(S3Server.SECRET),
                server::network,
                new SettableClock(Fixtures.NOON));
        return new EncryptedStorage(new S3FileStorage(bucket, cluster()), keys());
    }

    private String cluster() {
        return String.valueOf(home.getFileName());
    }

    @Override
    FileStorage shelf() {
        return new S3FileStorage(bucket("backups", S3Server.SECRET), cluster());
    }

    @Test
    void both_styles_find_the_same_copies() throws Exception {
        var byHost = atBucketHost("backups", false, "etcd/");

        assertThat(byHost.put(Fixtures.random(home.resolve("parts.db"), 9 << 20), Cancellation.NEVER))
                .isTrue();

        assertThat(byHost.testAccess()).isEmpty();
        assertThat(byHost.list(Cancellation.NEVER)).hasSize(1).isEqualTo(place().list(Cancellation.NEVER));
    }

    @Test
    void a_prefix_that_was_taken_for_the_bucket_is_explained_and_its_copies_are_found_afterwards() throws Exception {
        var misread = atBucketHost("copies", true, "eu/");
        assertThat(misread.put(Fixtures.random(home.resolve("old.db"), 100), Cancellation.NEVER))
                .isTrue();

        assertThatThrownBy(() -> misread.list(Cancellation.NEVER))
                .hasMessageContaining("https://HOST/BUCKET/copies/eu/ and set `force-path-style: false`");
        assertThat(atBucketHost("backups", false, "copies/eu/").list(Cancellation.NEVER))
                .hasSize(1);
    }

    @Test
    void a_wrong_key_is_named_by_its_code() throws Exception {
        var wrong = new EncryptedStorage(new S3FileStorage(bucket("backups", "another"), "prod"), keys());

        assertThatThrownBy(wrong::testAccess)
                .hasMessage(server.url() + " answers HTTP 403 SignatureDoesNotMatch. Check the secret from the test");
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
        try (var s3 = new S3Client(bucket("backups", S3Server.SECRET), Cancellation.NEVER)) {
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
