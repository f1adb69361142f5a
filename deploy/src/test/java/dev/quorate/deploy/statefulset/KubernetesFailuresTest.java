package dev.quorate.deploy.statefulset;

import static dev.quorate.deploy.statefulset.RecordedCluster.MIDDLE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Severity;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Kubernetes' failures are not etcd's, and its texts are only evidence.
@Tag("programs")
final class KubernetesFailuresTest {
    private static final String API = "bot-kubernetes-api";
    private static final String MARK = "planted";
    private static final String HOSTILE = "'\"; $(echo planted) `echo planted`\nkubectl planted \u001b[2J";

    @ParameterizedTest
    @EnumSource(names = {"UNAVAILABLE", "UNAUTHORIZED", "FORBIDDEN", "THROTTLED"})
    void callsNoMemberDownThatItCannotReachWithoutTheApiServer(Kind failure) {
        var cluster = new RecordedCluster("healthy");
        cluster.api.fail("", failure);
        cluster.etcd.silence(Silence.TUNNEL, "etcd-0", MIDDLE, "etcd-2");

        var answer = cluster.diagnose();
        assertThat(answer.findings())
                .filteredOn(Finding::matters)
                .extracting(finding -> finding.code().id())
                .containsExactly(API);
        assertThat(answer.shell()).isEmpty();
        assertThat(List.of(
                        answer.text(),
                        cluster.ask("health", Optional.empty()).text(),
                        cluster.refuse("replace member etcd-1").text()))
                .allSatisfy(text ->
                        assertThat(text).contains("Kubernetes").doesNotContain("is down", "are down", "no quorum"));
        assertThat(answer.text()).contains(failure.name());
    }

    @ParameterizedTest
    @EnumSource(names = {"UNAVAILABLE", "UNAUTHORIZED", "FORBIDDEN", "THROTTLED"})
    void callsAClusterHealthyThatAnswersWithoutTheApiServer(Kind failure) {
        var cluster = new RecordedCluster("healthy");
        cluster.api.fail("", failure);

        var answer = cluster.diagnose();
        assertThat(answer.finding(API).severity()).isEqualTo(Severity.NOTE);
        assertThat(answer.text()).contains(failure.name()).doesNotContainPattern("etcd\\S* is down");
        assertThat(cluster.ask("health", Optional.empty()).verdict()).isEqualTo(Report.Verdict.HEALTHY);
        assertThat(cluster.refuse("restart member etcd-1").shell()).isEmpty();
    }

    @Test
    void guessesNoCauseForADownMemberWithoutTheApiServer() {
        var cluster = new RecordedCluster("wiped");
        cluster.api.fail("", Kind.UNAVAILABLE);

        var answer = cluster.diagnose();
        assertThat(answer.codes()).contains(API);
        assertThat(answer.findings()).noneMatch(finding -> finding.layer() == Layer.DATA);
        assertThat(answer.script()).doesNotContain("delete", "member remove");
    }

    @Test
    void blamesThePortForwardIfOnlyThatFails() {
        var cluster = new RecordedCluster("healthy");
        cluster.etcd.silence(Silence.TUNNEL, MIDDLE);

        var answer = cluster.diagnose();
        assertThat(answer.causesIn(MIDDLE)).containsExactly("bot-port-forward");
        assertThat(answer.text()).doesNotContain("is down");
    }

    @Test
    void printsNoCommandsThatReplaceAMemberBehindAClosedPortForward() {
        var cluster = new RecordedCluster("healthy");
        cluster.etcd.silence(Silence.TUNNEL, MIDDLE);

        assertThat(cluster.refuse("replace member etcd-1").script()).doesNotContain("member remove");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"unmountable-volume", "lost-node", "liveness", "image", "unbound-claim", "wiped", "stuck-rollout"
            })
    void keepsTheTextOfEventsStatusesAndLogsInQuotes(String fault) {
        var cluster = new RecordedCluster(fault);
        cluster.api.edit("events", KubernetesFailuresTest::plant);
        cluster.editPod(MIDDLE, KubernetesFailuresTest::plant);
        for (var log : fault.equals("wiped") ? List.of("log-etcd-1", "previous-etcd-1") : List.<String>of()) {
            cluster.api.replace(
                    log, cluster.api.read(log).replace("bootstrapped", "bootstrapped $(echo planted)\\nplanted"));
        }
        for (var log : fault.equals("stuck-rollout") ? List.of("log-etcd-2", "previous-etcd-2") : List.<String>of()) {
            cluster.api.replace(log, cluster.api.read(log).replace("no-such-flag", HOSTILE.replace('\n', '\r')));
        }

        var report = cluster.ask("diagnose", Optional.empty());
        assertThat(report.rows())
                .filteredOn(row -> row.text().contains(MARK))
                .isNotEmpty()
                .allSatisfy(row -> {
                    assertThat(row.style()).isEqualTo(Report.Style.QUOTE);
                    assertThat(row.text()).doesNotContain("\n", "\r", "\u001b");
                });
        assertThat(Answer.of(report).script()).doesNotContain(MARK);
    }

    @Test
    void printsNoCommandsWithAnImageOrAPathThatTheShellWouldRead() {
        var image = new RecordedCluster("damaged").editContainers(container -> container.put("image", HOSTILE));
        var path = new RecordedCluster("damaged").setCommand("etcd", "--data-dir=/var/lib/etcd/a'; echo planted; '");

        assertThat(List.of(image.diagnose(), path.diagnose())).allSatisfy(answer -> {
            assertThat(answer.text()).contains("unusual characters");
            assertThat(answer.script()).doesNotContain(MARK);
        });
    }

    private static void plant(ObjectNode document) {
        for (var parent : document.findParents("message")) {
            ((ObjectNode) parent).put("message", parent.path("message").asText() + HOSTILE);
        }
    }
}
