package dev.quorate.deploy.statefulset;

import static dev.quorate.deploy.statefulset.RecordedCluster.MIDDLE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.finding.Severity;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the diagnosis makes of probes that fail. In the recording `liveness`, kubelet has killed a frozen etcd-1.
@Tag("programs")
final class KubeletProbesTest {
    private static final String OWN_FAULT = "pod-killed-by-probe";
    private static final String CONSEQUENCE = "pod-killed-with-cluster";
    private static final String SLOW = "in time";

    @ParameterizedTest
    @CsvSource({
        "/health, " + CONSEQUENCE,
        "/health?serializable=true, " + CONSEQUENCE,
        "/health?exclude=NOSPACE, " + OWN_FAULT,
        "/livez, " + OWN_FAULT
    })
    void blamesAFullDatabaseOnlyIfTheProbeAsksAboutAlarms(String path, String code) {
        var cluster = probing(path);
        cluster.etcd.raise(Alarm.Kind.NOSPACE);

        assertThat(cluster.diagnose().causesIn(MIDDLE)).containsExactly(code);
    }

    @ParameterizedTest
    @CsvSource({
        "/health, " + CONSEQUENCE,
        "/readyz, " + CONSEQUENCE,
        "/health?serializable=true, " + OWN_FAULT,
        "/livez, " + OWN_FAULT
    })
    void blamesALostQuorumOnlyIfTheProbeNeedsOne(String path, String code) {
        var cluster = probing(path);
        cluster.etcd.silence(EndpointView.Silence.REFUSED, "etcd-2");

        var answer = cluster.diagnose();
        assertThat(answer.causesIn(MIDDLE)).containsExactly(code);
        assertThat(answer.text()).doesNotContain(SLOW);
    }

    @Test
    void findsTheFullDatabaseInTheLogWhenTheKillsHaveCostTheQuorum() {
        var cluster = probing("/health");
        cluster.etcd.silence(EndpointView.Silence.REFUSED, "etcd-2");
        cluster.api.replace(
                "log-etcd-1",
                cluster.api.recordedAt()
                        + " {\"level\":\"warn\",\"caller\":\"etcdhttp/health.go:202\",\"msg\":\"serving"
                        + " /health false due to an alarm\",\"alarm\":\"memberID:1 alarm:NOSPACE \"}\n");

        assertThat(cluster.diagnose().finding(CONSEQUENCE).summary()).contains("the database is full");
    }

    @Test
    void knowsThatBitnamisHealthCheckNeedsAQuorum() {
        var cluster = new RecordedCluster("liveness")
                .editContainers(container -> container
                        .putObject("livenessProbe")
                        .withArray("/exec/command")
                        .add("/opt/bitnami/scripts/etcd/healthcheck.sh"));
        cluster.etcd.silence(EndpointView.Silence.REFUSED, "etcd-2");

        assertThat(cluster.diagnose().causesIn(MIDDLE)).containsExactly(CONSEQUENCE);
    }

    @Test
    void blamesTheQuorumAfterwardsIfTheOtherPodsHaveRestartedMeanwhile() {
        var cluster = probing("/health");
        assertThat(cluster.diagnose().finding(OWN_FAULT).meaning()).contains(SLOW);

        var now = cluster.api.recordedAt().toString();
        for (var other : List.of("etcd-0", "etcd-2")) {
            cluster.editPod(
                    other,
                    pod -> pod.withObject("/status/containerStatuses/0/state/running")
                            .put("startedAt", now));
        }
        assertThat(cluster.diagnose().causesIn(MIDDLE)).containsExactly(CONSEQUENCE);
    }

    @Test
    void callsNoEtcdSlowThatHasAnsweredItsProbe() {
        var cluster = probing("/health");
        cluster.api.replace(
                "events",
                cluster.api
                        .read("events")
                        .replaceAll(
                                "(Liveness probe failed: ).*?headers\\)", "$1HTTP probe failed with statuscode: 503"));

        var answer = cluster.diagnose();
        assertThat(answer.finding(OWN_FAULT).meaning()).contains("did answer").doesNotContain(SLOW);
        assertThat(answer.script()).doesNotContain("failureThreshold");
    }

    @Test
    void keepsTheKillAmongManyFailuresOfAReadinessCommand() {
        var cluster = new RecordedCluster("liveness");
        cluster.api.edit("events", events -> {
            var items = events.withArray("/items");
            var model = items.valueStream()
                    .filter(event -> event.path("message").asText().startsWith("Readiness"))
                    .findFirst()
                    .orElseThrow();
            for (var number = 0; number < 30; number++) {
                items.add(model.<ObjectNode>deepCopy()
                        .put("message", "Readiness probe failed: attempt " + number)
                        .put("lastTimestamp", cluster.api.recordedAt().toString()));
            }
        });

        assertThat(cluster.diagnose().causesIn(MIDDLE)).containsExactly(OWN_FAULT);
    }

    @Test
    void callsItAnOutageOnlyWhenNoPodIsReady() {
        var cluster = new RecordedCluster("healthy");
        failReadiness(cluster, "etcd-0", "etcd-1");
        assertThat(cluster.diagnose().text()).startsWith("store is healthy");

        failReadiness(cluster, "etcd-2");
        var answer = cluster.diagnose();
        assertThat(answer.text()).startsWith("store is down for clients of its Service");
        assertThat(answer.finding("pods-not-ready").severity()).isEqualTo(Severity.CRITICAL);
    }

    @Test
    void promisesNoReadsWhileAFullDatabaseLeavesNoPodReady() {
        var cluster = new RecordedCluster("healthy");
        cluster.etcd.raise(Alarm.Kind.NOSPACE);
        assertThat(cluster.diagnose().text()).contains("Reads and deletions work");

        failReadiness(cluster, "etcd-0", "etcd-1", "etcd-2");
        assertThat(cluster.diagnose().text())
                .contains("no pod is ready", "NOSPACE")
                .doesNotContainPattern("Reads and \\w+ (still )?work");
    }

    private static void failReadiness(RecordedCluster cluster, String... pods) {
        for (var name : pods) {
            cluster.editPod(
                    name,
                    pod -> pod.at("/status/conditions")
                            .valueStream()
                            .filter(condition -> condition.path("type").asText().matches("(Containers)?Ready"))
                            .forEach(condition -> ((ObjectNode) condition).put("status", "False")));
        }
    }

    /// The other pods have run for a day.
    private static RecordedCluster probing(String path) {
        var cluster = new RecordedCluster("liveness");
        var yesterday = cluster.api.recordedAt().minus(Duration.ofDays(1)).toString();
        for (var other : List.of("etcd-0", "etcd-2")) {
            cluster.editPod(
                    other,
                    pod -> pod.withObject("/status/containerStatuses/0/state/running")
                            .put("startedAt", yesterday));
        }
        return cluster.editContainers(
                container -> container.withObject("/livenessProbe/httpGet").put("path", path));
    }
}
