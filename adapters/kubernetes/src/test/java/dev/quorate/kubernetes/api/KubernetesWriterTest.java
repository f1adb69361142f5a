package dev.quorate.kubernetes.api;

import static dev.quorate.core.testing.Await.DEADLINE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.core.testing.LongDeadlines;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import dev.quorate.kubernetes.api.fake.FakePod;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("programs")
@Tag("slow")
final class KubernetesWriterTest extends ApiFixture {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final FakePod pod = new FakePod();
    private KubernetesClient client;

    @BeforeEach
    void servePod() throws IOException {
        server.on(POD, pod);
        client = clientAs(WITH_TOKEN);
    }

    @Test
    void a_dry_run_changes_nothing() throws IOException {
        assertThat(patch(FakePod.UID, true).at("/metadata/uid").asText()).isEqualTo(FakePod.UID);
        client.delete(POD, FakePod.UID, true, true, DEADLINE);
        assertThat(pod.changes()).isEmpty();
    }

    @Test
    void only_a_forced_deletion_skips_the_grace_period() throws IOException {
        patch(FakePod.UID, false);
        client.delete(POD, FakePod.UID, false, false, DEADLINE);
        client.delete(POD, FakePod.UID, true, false, DEADLINE);
        assertThat(pod.changes()).containsExactly("patched", "deleted within 30", "deleted within 0");
    }

    @Test
    void another_pod_of_the_same_name_is_left_alone() {
        assertThat(failureOf(() -> patch("other", false)).kind()).isEqualTo(Kind.INVALID);
        var failure = failureOf(() -> {
            client.delete(POD, "other", true, false, DEADLINE);
            return true;
        });
        assertThat(failure.kind()).isEqualTo(Kind.CONFLICT);
        assertThat(failure.why()).startsWith("Kubernetes does not let me delete pods etcd-0 in the namespace store");
        assertThat(pod.changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        403 | FORBIDDEN    | false | pods "etcd-0" is forbidden: User "alice" cannot patch resource "pods" in API group
        403 | NOT_ADMITTED | false | pods "etcd-0" is forbidden: violates PodSecurity "restricted:latest": runAsNonRoot
        403 | NOT_ADMITTED | false | pods "etcd-0" is forbidden: unable to validate against any security context
        400 | NOT_ADMITTED | false | admission webhook "images.example" denied the request: unknown registry
        422 | NOT_ADMITTED | false | pods "etcd-0" is forbidden: ValidatingAdmissionPolicy 'images' denied request: no
        500 | NOT_ADMITTED | false | Internal error occurred: failed calling webhook "a": dial tcp 10.1.0.4:10250
        404 | NOT_FOUND    | false | pods "etcd-0" not found
        500 | UNAVAILABLE  | true  | etcdserver: request timed out
        504 | UNAVAILABLE  | true  | Timeout: request did not complete within the allotted timeout
        """)
    void a_refusal_is_quoted_and_not_repeated(int code, Kind kind, boolean mayHaveActed, String message) {
        server.on(POD, exchange -> exchange.refuse(code, message));
        var failure = failureOf(() -> patch(FakePod.UID, false));
        assertThat(failure.kind()).isEqualTo(kind);
        assertThat(failure.mayHaveActed()).isEqualTo(mayHaveActed);
        assertThat(failure.why()).contains(message);
        assertThat(server.requests()).hasSize(1);
    }

    @Test
    void a_policy_s_reason_in_a_late_line_is_quoted_without_secrets() {
        redaction.addSecrets(List.of("words-of-root"));
        server.on(
                POD,
                exchange -> exchange.refuse(
                        400, "admission webhook \"k\" denied the request:\n\nblocked\n\nimages:\n  no words-of-root"));
        assertThat(failureOf(() -> patch(FakePod.UID, true)).why())
                .contains("blocked images: no ")
                .doesNotContain("words-of-root");
    }

    @Test
    void a_change_without_an_answer_is_in_doubt_and_not_repeated() {
        server.on(POD, _ -> {});
        assertThat(failureOf(() -> patch(FakePod.UID, false)).mayHaveActed()).isTrue();
        assertThat(server.requests()).hasSize(1);
        assertThat(failureOf(() -> patch(FakePod.UID, true)).mayHaveActed()).isFalse();
        server.on(POD, exchange -> exchange.hang());
        assertThat(failureOf(() ->
                                LongDeadlines.except(() -> client.patch(POD, JSON.createObjectNode(), false, BRIEFLY)))
                        .mayHaveActed())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {408, 503})
    void a_change_is_not_repeated_when_the_answer_invites_that(int code) {
        server.on(POD, exchange -> exchange.refuse(code, "again", "Retry-After: 0"));
        assertThat(failureOf(() -> patch(FakePod.UID, false)).mayHaveActed()).isTrue();
        assertThat(server.requests()).hasSize(1);
    }

    @Test
    void a_server_that_accepts_no_connection_has_not_acted() throws IOException {
        server.close();
        assertThat(failureOf(() -> patch(FakePod.UID, false)).mayHaveActed()).isFalse();
    }

    @Test
    void a_throttled_change_is_sent_again() throws IOException {
        server.on(POD, exchange -> {
            server.on(POD, pod);
            exchange.refuse(429, "Too many requests", "Retry-After: 1");
        });
        patch(FakePod.UID, false);
        assertThat(pod.changes()).containsExactly("patched");
    }

    @Test
    void a_right_is_asked_for_by_all_of_its_parts() throws IOException {
        var granted = JSON.readTree("""
            {"namespace": "store", "verb": "get", "resource": "pods", "subresource": "exec", "name": "etcd-0"}\
            """);
        server.on("/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", exchange -> {
            var asked = JSON.readTree(exchange.body()).at("/spec/resourceAttributes");
            exchange.answer(
                    exchange.method().equals("POST") ? 201 : 405,
                    "{\"status\": {\"allowed\": " + asked.equals(granted) + "}}");
        });
        assertThat(client.isAllowed(new Right("store", "get", "pods", "exec", "etcd-0"), DEADLINE))
                .isTrue();
        assertThat(client.isAllowed(new Right("store", "get", "pods", "exec", "etcd-1"), DEADLINE))
                .isFalse();
    }

    private JsonNode patch(String uid, boolean dryRun) throws IOException {
        return client.patch(POD, JSON.readTree("{\"metadata\": {\"uid\": \"" + uid + "\"}}"), dryRun, DEADLINE);
    }
}
