package dev.quorate.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.network.Network;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.snapshot.FakeAws.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Every address here is that of `FakeAws`.
@Tag("slow")
@Tag("programs")
final class AwsBucketTest {
    @TempDir
    Path home;

    private FakeAws aws;

    @BeforeEach
    void start() throws IOException {
        aws = new FakeAws();
        Files.writeString(home.resolve("token"), aws.identity + "\n");
    }

    @AfterEach
    void stop() {
        aws.close();
    }

    private S3Credentials credentials(String kind) {
        var url = aws.url().toString();
        var token = home.resolve("token").toString();
        var variables = switch (kind) {
            case "web" ->
                Map.of(
                        "AWS_ENDPOINT_URL_STS",
                        url,
                        "AWS_ROLE_ARN",
                        "arn:aws:iam::1:role/bot",
                        "AWS_WEB_IDENTITY_TOKEN_FILE",
                        token);
            case "container" ->
                Map.of(
                        "AWS_CONTAINER_CREDENTIALS_FULL_URI",
                        url + "/v1/credentials",
                        "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE",
                        token);
            case "instance" -> Map.of("AWS_EC2_METADATA_SERVICE_ENDPOINT", url);
            case "file" -> Map.of("AWS_SHARED_CREDENTIALS_FILE", token, "AWS_PROFILE", "bot");
            default ->
                Map.of(
                        "AWS_ACCESS_KEY_ID",
                        aws.issue("%s").body(),
                        "AWS_SECRET_ACCESS_KEY",
                        "hush-secret",
                        "AWS_SESSION_TOKEN",
                        "hush-ASIA1");
        };
        return new S3Credentials(() ->
                new AwsEnvironment(variables).credentialSource(AwsEnvironment.CredentialKind.ENVIRONMENT, "eu-west-1"));
    }

    private FileStorage shelf(String kind) {
        return new S3FileStorage(
                new S3Bucket(
                        aws.url(),
                        "backups",
                        true,
                        "",
                        "eu-west-1",
                        credentials(kind),
                        () -> DirectNetwork.INSTANCE,
                        aws.clock),
                "prod");
    }

    private static void list(FileStorage fileStorage) throws IOException {
        try (var session = fileStorage.openSession(Cancellation.NEVER)) {
            assertThat(session.listEntries()).isEmpty();
        }
    }

    private static void addPart(FileStorage.Upload upload) throws IOException {
        upload.add(new byte[S3FileStorage.PART_BYTES + 1], 0, S3FileStorage.PART_BYTES + 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"web", "container", "instance"})
    void a_key_is_kept_between_visits_and_renewed_during_an_upload_to_a_locked_bucket(String kind) throws IOException {
        var fileStorage = shelf(kind);
        list(fileStorage);
        try (var session = fileStorage.openSession(Cancellation.NEVER);
                var upload = session.write("large");
                var small = session.write("small")) {
            addPart(upload);
            assertThat(aws.keys).hasSize(1);
            aws.identity = "hush+second";
            Files.writeString(home.resolve("token"), aws.identity);
            aws.clock.advance(Duration.ofMinutes(56));
            upload.commit();
            assertThat(aws.keys).hasSize(2);
            small.add(new byte[1], 0, 1);
            small.commit();
        }
        assertThat(aws.refusals).isEmpty();
    }

    @Test
    void a_failed_renewal_matters_only_when_the_key_ends() throws IOException {
        var fileStorage = shelf("web");
        list(fileStorage);
        aws.identity = "another";
        aws.clock.advance(Duration.ofMinutes(56));
        list(fileStorage);
        aws.clock.advance(Duration.ofMinutes(4));
        assertThatThrownBy(() -> list(fileStorage))
                .hasMessageContaining("InvalidIdentityToken")
                .hasMessageNotContaining("hush");
    }

    @Test
    void a_key_that_ends_early_is_replaced() throws IOException {
        var fileStorage = shelf("instance");
        list(fileStorage);
        aws.keys.put("ASIA1", Instant.EPOCH);
        list(fileStorage);
        assertThat(aws.keys).hasSize(2);
    }

    @Test
    void a_rotated_credentials_file_is_read_again() throws IOException {
        var fileStorage = shelf("file");
        for (var round = 0; round < 2; round++) {
            Files.writeString(home.resolve("token"), aws.issue("""
                \uFEFF[bot]
                aws_access_key_id = %s
                aws_secret_access_key=hush
                aws_session_token = %s
                [default]
                aws_access_key_id = other
                """).body());
            list(fileStorage);
            aws.clock.advance(Duration.ofHours(2));
        }
        assertThat(aws.refusals).isEmpty();
    }

    /// Choosing a source opens no connection.
    @Test
    void forgotten_keys_choose_no_metadata_service() {
        var environment = new AwsEnvironment(Map.of("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", "/v2"));
        assertThatThrownBy(() -> environment.credentialSource(AwsEnvironment.CredentialKind.ENVIRONMENT, "eu-west-1"))
                .hasMessageStartingWith("I have no credentials");
    }

    @ParameterizedTest
    @ValueSource(strings = {"container", "instance"})
    void a_metadata_service_is_not_asked_through_the_proxy(String kind) throws IOException {
        try (var proxy = new FakeAws();
                var web = new AwsHttpClient(
                        Network.of(Map.of("HTTP_PROXY", proxy.url().toString()), Optional.empty()),
                        aws.clock,
                        Cancellation.NEVER)) {
            assertThat(credentials(kind).currentKey(web, aws.clock).id()).isEqualTo("ASIA1");
            assertThat(proxy.calls).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "hush", "{\"Token\":\"hush\"}", "<hush", "<a>&hush;</a>", "hush\nhush"})
    void malformed_credentials_are_not_quoted(String answer) {
        for (var kind : new String[] {"web", "container", "instance"}) {
            aws.next.add(new Reply(200, answer));
            assertThatThrownBy(() -> list(shelf(kind)))
                    .isInstanceOf(IOException.class)
                    .hasMessageNotContaining("hush");
        }
    }

    @Test
    void pauses_grow_after_slow_down_and_the_tries_end() {
        aws.next.addAll(Collections.nCopies(20, Reply.error(503, "SlowDown", "")));
        assertThatThrownBy(() -> list(shelf("session"))).hasMessageEndingWith("503 SlowDown");
        assertThat(aws.calls).hasSize(8);
        for (var at = 0; at < 6; at++) {
            assertThat(Duration.between(aws.calls.get(at), aws.calls.get(at + 1))
                            .toMillis())
                    .isBetween(250L << at, 500L << at);
        }
    }

    @Test
    void an_error_inside_a_success_is_retried_and_the_brake_is_checked_meanwhile() throws IOException {
        var checks = new ArrayList<Instant>();
        try (var session = shelf("session").openSession(() -> checks.add(aws.clock.now()));
                var upload = session.write("large")) {
            addPart(upload);
            aws.next.add(new Reply(200, ""));
            aws.next.addAll(Collections.nCopies(5, Reply.error(200, "InternalError", "")));
            upload.commit();
        }
        assertThat(aws.next).isEmpty();
        for (var at = 1; at < checks.size(); at++) {
            assertThat(Duration.between(checks.get(at - 1), checks.get(at))).isLessThan(Duration.ofSeconds(1));
        }
    }

    @Test
    void a_refusal_is_quoted_without_secrets_and_not_retried() {
        aws.next.add(Reply.error(403, "AccessDenied", "No s3:ListBucket for hush-ASIA1, " + "0f".repeat(32)));
        assertThatThrownBy(() -> list(shelf("session")))
                .hasMessageEndingWith("403 AccessDenied: No s3:ListBucket for [hidden], [hidden]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SecondLevelDomainForbidden",
                "PathStyleDomainForbidden",
                "VirtualHostDomainRequired",
                "NoSuchKey"
            })
    void a_refusal_of_the_path_style_names_the_setting(String code) {
        aws.next.add(Reply.error(403, code, ""));
        assertThatThrownBy(() -> list(shelf("session"))).hasMessageContaining("`force-path-style: false`");
    }

    @Test
    void a_body_that_stalls_is_given_up() throws IOException {
        aws.next.add(FakeAws.STALL);
        try (var session = shelf("session").openSession(() -> aws.clock.advance(Duration.ofSeconds(11)))) {
            assertThatThrownBy(session::listEntries).hasMessageEndingWith("did not answer for 30 s");
        }
    }

    @Test
    void only_a_missing_object_is_a_missing_file() throws IOException {
        Files.delete(home.resolve("token"));
        aws.next.add(Reply.error(404, "NoSuchKey", ""));
        aws.next.add(Reply.error(404, "NoSuchBucket", ""));
        try (var session = shelf("session").openSession(Cancellation.NEVER);
                var keyless = shelf("web").openSession(Cancellation.NEVER)) {
            assertThatThrownBy(() -> session.read("one")).isInstanceOf(NoSuchFileException.class);
            assertThatThrownBy(() -> session.read("one")).isExactlyInstanceOf(IOException.class);
            assertThatThrownBy(() -> keyless.read("one")).isExactlyInstanceOf(IOException.class);
        }
    }
}
