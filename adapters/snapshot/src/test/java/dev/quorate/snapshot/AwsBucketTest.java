package dev.quorate.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Throwables;
import dev.quorate.core.network.Network;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.snapshot.FakeAws.Reply;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.S3Client;

/// Every address here is that of `FakeAws`.
@Tag("slow")
@Tag("programs")
final class AwsBucketTest {
    /// The SDK renews a key in its last minute before each request.
    private static final Duration ENDING_SOON = Duration.ofSeconds(59);

    private static final Duration SILENCE_THAT_EXPIRES = Duration.ofMillis(100);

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
        return Fixtures.credentials(aws.variables(kind, home.resolve("token")), DirectNetwork.INSTANCE);
    }

    private FileStorage shelf(String kind) {
        return shelfAt(aws.url(), credentials(kind));
    }

    private static FileStorage shelfAt(URI url, S3Credentials credentials) {
        return new S3FileStorage(
                new S3Bucket(url, "backups", true, "", "eu-west-1", credentials, () -> DirectNetwork.INSTANCE), "prod");
    }

    private static void list(FileStorage fileStorage) throws IOException {
        try (var session = fileStorage.openSession(Cancellation.NEVER)) {
            assertThat(session.listEntries()).isEmpty();
        }
    }

    /// The log has the causes too.
    private static void assertKeepsSecrets(Throwable failure) {
        assertThat(Throwables.getStackTraceAsString(failure)).doesNotContain("hush");
    }

    private static void addPart(FileStorage.Upload upload) throws IOException {
        upload.add(new byte[S3FileStorage.PART_BYTES + 1], 0, S3FileStorage.PART_BYTES + 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"web", "container", "instance"})
    void a_key_is_kept_between_visits(String kind) throws IOException {
        var fileStorage = shelf(kind);
        list(fileStorage);
        list(fileStorage);
        assertThat(aws.keys).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"web", "container", "instance"})
    void a_key_is_renewed_with_a_rotated_token_during_an_upload_to_a_locked_bucket(String kind) throws IOException {
        aws.keyLife = ENDING_SOON;
        try (var session = shelf(kind).openSession(Cancellation.NEVER);
                var upload = session.write("large");
                var small = session.write("small")) {
            addPart(upload);
            var earlierKeys = aws.keys.size();
            aws.identity = "hush+second";
            Files.writeString(home.resolve("token"), "\uFEFF" + aws.identity + "\r\n");
            upload.commit();
            assertThat(aws.keys).hasSizeGreaterThan(earlierKeys);
            small.add(new byte[1], 0, 1);
            small.commit();
        }
        assertThat(aws.refusals).isEmpty();
    }

    @Test
    void a_failed_renewal_does_not_matter_while_the_key_lasts() throws IOException {
        aws.keyLife = ENDING_SOON;
        var fileStorage = shelf("container");
        list(fileStorage);
        aws.identity = "another";
        list(fileStorage);
        assertThat(aws.refusals).isNotEmpty();
    }

    @Test
    void a_refused_identity_is_not_quoted() {
        aws.identity = "another";
        assertThatThrownBy(() -> list(shelf("web")))
                .hasMessageContaining("STS answers HTTP 400 InvalidIdentityToken")
                .satisfies(AwsBucketTest::assertKeepsSecrets);
    }

    @Test
    void an_instance_is_never_asked_without_a_session() {
        aws.next.add(new Reply(403, ""));
        assertThatThrownBy(() -> list(shelf("instance")))
                .hasMessageEndingWith("the instance role: it answers HTTP 403");
        assertThat(aws.calls).hasSize(1);
    }

    @Test
    void an_instance_without_a_role_is_explained() {
        aws.next.addAll(List.of(new Reply(200, "hush-session"), new Reply(404, "")));
        assertThatThrownBy(() -> list(shelf("instance"))).hasMessageEndingWith("Attach an instance profile");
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
                AWS_SECRET_ACCESS_KEY=hush
                  aws_session_token = %s
                [default]
                aws_access_key_id = other
                """).body().replace("\n", "\r\n"));
            list(fileStorage);
            aws.keys.replaceAll((_, _) -> Instant.EPOCH);
        }
        assertThat(aws.refusals).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'[bot]\nhush', Expected an '=' sign defining a property on line 2",
        "'[bot]\ncredential_process = echo hush', the key id or the secret is missing",
        "'[bot]\naws_access_key_id=a\naws_secret_access_key=b\naws_session_token=hush\u00e9', not one line of ASCII"
    })
    void a_credentials_file_without_a_key_is_refused_with_the_cause(String text, String cause) throws IOException {
        Files.writeString(home.resolve("token"), text);
        assertThatThrownBy(() -> list(shelf("file")))
                .hasMessageEndingWith(cause)
                .satisfies(AwsBucketTest::assertKeepsSecrets);
    }

    @ParameterizedTest
    @ValueSource(strings = {"web", "instance"})
    void the_files_of_the_aws_command_are_not_read(String kind) throws IOException {
        var broken = Files.writeString(home.resolve("config"), "[default").toString();
        System.setProperty("aws.configFile", broken);
        System.setProperty("aws.sharedCredentialsFile", broken);
        list(shelf(kind));
    }

    @Test
    void the_first_source_that_is_set_is_used() throws IOException {
        var variables = new HashMap<String, String>();
        var names = new ArrayList<String>();
        for (var kind : List.of("instance", "container", "file", "web", "session")) {
            variables.putAll(aws.variables(kind, Path.of("file")));
            names.addFirst(
                    Fixtures.credentials(variables, DirectNetwork.INSTANCE).describeSource());
        }
        assertThat(names)
                .containsExactly(
                        "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY",
                        "the web identity for arn:aws:iam::1:role/bot",
                        "the profile bot in file",
                        "the container's role",
                        "the instance role");
    }

    /// Choosing a source opens no connection.
    @Test
    void forgotten_keys_choose_no_metadata_service() {
        var credentials =
                Fixtures.credentials(Map.of("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", "/v2"), DirectNetwork.INSTANCE);
        assertThatThrownBy(credentials::describeSource).hasMessageStartingWith("I have no credentials");
    }

    @ParameterizedTest
    @CsvSource({"container, 0", "instance, 0", "web, 1"})
    void only_sts_is_asked_through_the_proxy(String kind, int proxied) throws IOException {
        try (var proxy = new FakeAws()) {
            var network = Network.of(Map.of("HTTP_PROXY", proxy.url().toString()), Optional.empty());
            var variables = aws.variables(kind, home.resolve("token"));
            assertThat(Fixtures.credentials(variables, network)
                            .resolveCredentials()
                            .accessKeyId())
                    .isEqualTo("ASIA1");
            assertThat(proxy.calls).hasSize(proxied);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "hush", "{\"Token\":\"hush\"}", "<hush", "<a>&hush;</a>", "hush\nhush"})
    void malformed_credentials_are_not_quoted(String answer) {
        for (var kind : new String[] {"web", "container", "instance"}) {
            aws.next.add(new Reply(200, answer));
            assertThatThrownBy(() -> list(shelf(kind)))
                    .isInstanceOf(IOException.class)
                    .satisfies(AwsBucketTest::assertKeepsSecrets);
        }
    }

    @Test
    void the_pause_after_slow_down_can_be_canceled() throws IOException {
        aws.next.addAll(Collections.nCopies(20, Reply.error(503, "SlowDown", "")));
        try (var session = shelf("session").openSession(cancelWhen(() -> !aws.calls.isEmpty()))) {
            assertThatThrownBy(session::listEntries).isInstanceOf(Cancellation.Preempted.class);
        }
    }

    @Test
    void a_canceled_call_hangs_up_on_a_silent_server() throws Exception {
        try (var silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            var accepted = new FutureTask<>(silent::accept);
            Thread.ofVirtual().start(accepted);
            var shelf = shelfAt(URI.create("http://127.0.0.1:" + silent.getLocalPort()), credentials("session"));
            try (var session = shelf.openSession(cancelWhen(accepted::isDone))) {
                assertThatThrownBy(session::listEntries).isInstanceOf(Cancellation.Preempted.class);
                try (var connection = accepted.get()) {
                    connection.setSoTimeout(Math.toIntExact(Await.DEADLINE.toMillis()));
                    connection.getInputStream().transferTo(OutputStream.nullOutputStream());
                }
            }
        }
    }

    private static Cancellation cancelWhen(BooleanSupplier condition) {
        return () -> {
            if (condition.getAsBoolean()) {
                throw new Cancellation.Preempted("a run");
            }
        };
    }

    @Test
    void an_interrupt_ends_a_call_and_stays_set() throws IOException {
        aws.next.add(FakeAws.STALL);
        try (var session =
                shelf("session").openSession(() -> Thread.currentThread().interrupt())) {
            assertThatThrownBy(session::listEntries).hasMessage("I am shutting down");
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void a_damaged_part_and_an_error_inside_a_success_are_retried() throws IOException {
        try (var session = shelf("session").openSession(Cancellation.NEVER);
                var upload = session.write("large")) {
            addPart(upload);
            aws.next.addAll(List.of(
                    Reply.error(400, "BadDigest", ""), new Reply(200, ""), Reply.error(200, "InternalError", "")));
            var before = aws.calls.size();
            upload.commit();
            assertThat(aws.calls).hasSize(before + 4);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"<html><body>Log in</body></html>", "<!DOCTYPE html><p>Log in<br>", "Log in", ""})
    void a_login_page_passes_neither_for_an_empty_bucket_nor_for_a_finished_upload(String page) throws IOException {
        try (var session = shelf("session").openSession(Cancellation.NEVER);
                var upload = session.write("large")) {
            aws.next.add(new Reply(200, page));
            assertThatThrownBy(session::listEntries).hasMessageContaining("does not answer as S3 does");
            addPart(upload);
            aws.next.addAll(List.of(new Reply(200, ""), new Reply(200, page)));
            assertThatThrownBy(upload::commit).hasMessageContaining("does not answer as S3 does");
        }
    }

    @Test
    void a_range_that_breaks_off_is_fetched_again() throws IOException {
        aws.next.addAll(List.of(FakeAws.BROKEN_RANGE, new Reply(206, "whole")));
        try (var session = shelf("session").openSession(Cancellation.NEVER)) {
            assertThat(session.read("one")).hasContent("whole");
        }
    }

    @Test
    void a_server_that_ignores_ranges_does_not_pass_for_a_damaged_copy() throws IOException {
        aws.next.add(new Reply(200, " ".repeat(5 << 20)));
        try (var session = shelf("session").openSession(Cancellation.NEVER)) {
            assertThatThrownBy(() -> session.read("one")).hasMessageContaining("sends the whole file");
        }
    }

    @Test
    void an_endless_answer_is_not_kept() {
        aws.next.add(new Reply(200, " ".repeat(9 << 20)));
        assertThatThrownBy(() -> list(shelf("session"))).hasMessageContaining("answers with more than 8");
    }

    @Test
    void a_refusal_is_quoted_without_secrets_and_not_retried() {
        aws.next.add(Reply.error(403, "AccessDenied", "No s3:ListBucket for hush-ASIA1, " + "0f".repeat(32)));
        assertThatThrownBy(() -> list(shelf("session")))
                .hasMessageEndingWith("403 AccessDenied: No s3:ListBucket for [redacted], [redacted]")
                .satisfies(AwsBucketTest::assertKeepsSecrets);
        assertThat(aws.calls).hasSize(1);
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
    void a_body_that_stalls_is_given_up_and_not_asked_for_again() {
        aws.next.add(FakeAws.STALL);
        try (var transport = new AwsTransport(DirectNetwork.INSTANCE, SILENCE_THAT_EXPIRES);
                var s3 = AwsClients.configure(S3Client.builder(), "eu-west-1")
                        .endpointOverride(aws.url())
                        .credentialsProvider(credentials("session"))
                        .httpClient(transport)
                        .build()) {
            assertThatThrownBy(s3::listBuckets).hasMessageContaining(aws.url() + " does not answer");
        }
        assertThat(aws.calls).hasSizeLessThan(2);
    }

    @Test
    void only_a_missing_object_is_a_missing_file() throws IOException {
        Files.delete(home.resolve("token"));
        aws.next.add(Reply.error(404, "NoSuchKey", ""));
        aws.next.add(Reply.error(404, "NoSuchBucket", ""));
        try (var session = shelf("session").openSession(Cancellation.NEVER);
                var keyless = shelf("web").openSession(Cancellation.NEVER)) {
            assertThatThrownBy(() -> session.read("one")).isInstanceOf(NoSuchFileException.class);
            assertThatThrownBy(() -> session.read("one")).hasMessageContaining("Create the bucket backups");
            assertThatThrownBy(() -> keyless.read("one")).isExactlyInstanceOf(IOException.class);
        }
    }
}
