package dev.quorate.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.contract.S3Server;
import dev.quorate.core.network.Network;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.testing.DirectNetwork;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ListMultipartUploadsRequest;
import software.amazon.awssdk.services.s3.model.ObjectLockConfiguration;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;

/// Against SeaweedFS on loopback, which checks every signature.
@Tag("long")
@Tag("adapters")
final class S3FileStorageTest extends PlaceContract {
    @TempDir
    static Path data;

    private static S3Server server;

    /// For what the bot does not do.
    private static S3Caller admin;

    @BeforeAll
    static void start() throws IOException {
        server = new S3Server(Path.of("../.."), data);
        admin = new S3Caller(bucket("backups", credentials(S3Server.SECRET)), Cancellation.NEVER);
        server.awaitFirstWrite(() -> putObject("ready", new byte[1]));
    }

    @AfterAll
    static void stop() {
        admin.close();
        server.close();
    }

    private static PutObjectResponse putObject(String key, byte[] bytes) throws IOException {
        return admin.call(s3 -> s3.putObject(to -> to.bucket("backups").key(key), RequestBody.fromBytes(bytes)));
    }

    private static S3Bucket bucket(String name, S3Credentials credentials) {
        return new S3Bucket(server.url(), name, true, "etcd/", "us-east-1", credentials, () -> DirectNetwork.INSTANCE);
    }

    private static S3Credentials credentials(String secret) {
        return new S3Credentials(() -> AwsCredentialSource.ofKey("the test", S3Server.KEY_ID, () -> secret, () -> ""));
    }

    private EncryptedStorage placeIn(S3Bucket bucket) throws IOException {
        return new EncryptedStorage(new S3FileStorage(bucket, cluster()), keys());
    }

    private EncryptedStorage atBucketHost(String name, boolean isPathStyle, String prefix) throws IOException {
        var credentials = credentials(S3Server.SECRET);
        return placeIn(new S3Bucket(
                server.urlOf("backups"), name, isPathStyle, prefix, "us-east-1", credentials, server::network));
    }

    private EncryptedStorage behindProxy(String proxy, Optional<Path> caFile) throws IOException {
        var network = Network.of(Map.of("HTTPS_PROXY", proxy), caFile);
        assertThat(network.proxyFor(TlsProxy.URL)).isPresent();
        return placeIn(new S3Bucket(
                TlsProxy.URL, "backups", true, "etcd/", "us-east-1", credentials(S3Server.SECRET), () -> network));
    }

    private String cluster() {
        return String.valueOf(home.getFileName());
    }

    @Override
    FileStorage shelf() {
        return new S3FileStorage(bucket("backups", credentials(S3Server.SECRET)), cluster());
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
        var wrong = placeIn(bucket("backups", credentials("another")));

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
        var prefix = "etcd/" + cluster() + "/";
        var open = ListMultipartUploadsRequest.builder()
                .bucket("backups")
                .prefix(prefix)
                .build();
        admin.call(s3 -> s3.createMultipartUpload(to -> to.bucket("backups").key(prefix + "old.db.age")));
        assertThat(admin.call(s3 -> s3.listMultipartUploads(open)).uploads()).hasSize(1);

        assertThat(place().put(Fixtures.random(home.resolve("new.db"), 9 << 20), Cancellation.NEVER))
                .isTrue();

        assertThat(admin.call(s3 -> s3.listMultipartUploads(open)).uploads()).isEmpty();
    }

    @Test
    void the_copies_of_an_earlier_release_are_listed_and_opened() throws Exception {
        try (var zip = new ZipFile("../../deploy/src/test/resources/released-store-cc1c0d61/off-site.zip")) {
            for (var entry : zip.stream().filter(one -> !one.isDirectory()).toList()) {
                putObject(
                        entry.getName().replace("off-site/", "etcd/"),
                        zip.getInputStream(entry).readAllBytes());
            }
            var key = new String(zip.getInputStream(zip.getEntry("age.txt")).readAllBytes(), StandardCharsets.UTF_8);
            var bucket = bucket("backups", credentials(S3Server.SECRET));
            var old = new EncryptedStorage(new S3FileStorage(bucket, "prod"), AgeKeys.of(key, List.of()));

            var copy = old.list(Cancellation.NEVER).getFirst();

            assertThat(copy.fileName()).isEqualTo("prod-scheduled-20270101T012757Z.db");
            try (var back = old.open(copy.fileName(), Cancellation.NEVER)) {
                Files.copy(back, home.resolve("back.db"));
            }
            assertThat(Fixtures.snapshot(home.resolve("back.db"), 0).sha256()).isEqualTo(copy.sha256());
        }
    }

    @Test
    void a_bucket_with_object_lock_takes_and_keeps_a_copy() throws Exception {
        var locked = bucket("locked", credentials(S3Server.SECRET));
        try (var owner = new S3Caller(locked, Cancellation.NEVER)) {
            var lock = ObjectLockConfiguration.builder()
                    .objectLockEnabled(ObjectLockEnabled.ENABLED)
                    .rule(rule -> rule.defaultRetention(kept ->
                            kept.mode(ObjectLockRetentionMode.COMPLIANCE).days(1)))
                    .build();
            owner.call(s3 -> s3.createBucket(to -> to.bucket("locked").objectLockEnabledForBucket(true)));
            owner.call(s3 ->
                    s3.putObjectLockConfiguration(to -> to.bucket("locked").objectLockConfiguration(lock)));
            var place = placeIn(locked);

            assertThat(place.put(Fixtures.random(home.resolve("one.db"), 9 << 20), Cancellation.NEVER))
                    .isTrue();
            assertThat(place.list(Cancellation.NEVER)).hasSize(1);
            place.delete("one.db", Cancellation.NEVER);

            assertThat(place.list(Cancellation.NEVER)).isEmpty();
            var versions = owner.call(s3 -> s3.listObjectVersions(in -> in.bucket("locked")))
                    .versions();
            assertThat(versions).hasSize(2);
            assertThatThrownBy(() -> owner.call(s3 -> s3.deleteObject(to -> to.bucket("locked")
                            .key(versions.getFirst().key())
                            .versionId(versions.getFirst().versionId()))))
                    .hasMessageContaining("AccessDenied");
        }
    }

    @Test
    void a_proxy_with_a_login_and_a_private_authority_are_used() throws Exception {
        try (var proxy = new TlsProxy(home, server.url().getPort())) {
            var withLogin = "http://" + TlsProxy.LOGIN + "@" + proxy.address();
            var trusted = Optional.of(proxy.certificate());
            var place = behindProxy(withLogin, trusted);

            assertThat(place.put(Fixtures.random(home.resolve("one.db"), 9 << 20), Cancellation.NEVER))
                    .isTrue();

            assertThat(place.testAccess()).isEmpty();
            assertThat(place().list(Cancellation.NEVER)).hasSize(1);
            assertThatThrownBy(behindProxy(withLogin, Optional.empty())::testAccess)
                    .hasMessageContaining("certificate");
        }
    }

    /// This server knows no session tokens of others, so `AwsBucketTest` has the web identity.
    @ParameterizedTest
    @ValueSource(strings = {"file", "container", "instance"})
    void a_key_from_each_source_signs_requests(String kind) throws Exception {
        try (var aws = new FakeAws()) {
            var profile =
                    "[bot]\naws_access_key_id=%s\naws_secret_access_key=%s".formatted(S3Server.KEY_ID, S3Server.SECRET);
            var file = Files.writeString(home.resolve("file"), kind.equals("file") ? profile : "token");
            if (kind.equals("instance")) {
                aws.next.addAll(List.of(new FakeAws.Reply(200, "session"), new FakeAws.Reply(200, "role")));
            }
            aws.next.add(new FakeAws.Reply(
                    200,
                    "{\"AccessKeyId\":\"%s\",\"SecretAccessKey\":\"%s\"}".formatted(S3Server.KEY_ID, S3Server.SECRET)));
            var credentials = Fixtures.credentials(aws.variables(kind, file), DirectNetwork.INSTANCE);

            assertThat(placeIn(bucket("backups", credentials)).testAccess()).isEmpty();
        }
    }
}
