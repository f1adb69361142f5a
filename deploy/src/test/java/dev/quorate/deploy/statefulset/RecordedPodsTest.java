package dev.quorate.deploy.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.kubernetes.StatefulSetLayout;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Checks that the answers of a real Kubernetes are read as they were meant.
final class RecordedPodsTest {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    private record Seen(PodFacts pod, List<LogLine> log) {
        PodFacts.Status status() {
            return pod.status().orElseThrow();
        }

        String waitingReason() {
            return status().state() instanceof PodFacts.Waiting waiting ? waiting.reason() : "not waiting";
        }

        List<String> eventReasons() {
            return pod.events().stream().map(PodFacts.Event::reason).toList();
        }

        List<String> lines() {
            return log.stream().map(LogLine::message).toList();
        }
    }

    @Test
    void readsAHealthyStatefulSet() throws KubernetesException {
        var layout = StatefulSetLayout.read(
                new RecordedKubernetes("healthy"), RecordedKubernetes.SET, Optional.empty(), DEADLINE);
        assertThat(layout.endpoints())
                .hasSize(3)
                .contains(new Url("https", "etcd-1.etcd.store.svc.cluster.local", 2379));
        assertThat(layout.wantsClientCertificate()).isTrue();

        var seen = read("healthy");
        assertThat(seen.status().isReady()).isTrue();
        assertThat(seen.pod().unread()).isEmpty();
        assertThat(seen.pod().set().publishesUnready()).contains(true);
        assertThat(seen.pod().claim().flatMap(PodFacts.Claim::volume)).contains("disk-2");
        assertThat(seen.pod().template().command())
                .contains("--name=etcd-1")
                .noneMatch(word -> word.contains("redacted"));
    }

    @Test
    void findsTheReasonForEachCrashLoopOnceInTheLog() {
        var reasons = Map.of(
                "wiped", "has already been bootstrapped",
                "removed", "has been permanently removed",
                "damaged", "panic: assertion failed",
                "damaged-wal", "proto: integer overflow");

        assertThat(reasons).allSatisfy((fault, reason) -> {
            var seen = read(fault);
            assertThat(seen.waitingReason()).isEqualTo("CrashLoopBackOff");
            assertThat(seen.eventReasons()).contains("BackOff");
            assertThat(seen.lines())
                    .anyMatch(line -> line.contains(reason))
                    .noneMatch(line -> line.startsWith("goroutine"));
            assertThat(seen.lines()).containsOnlyOnce("Running:");
        });
    }

    @Test
    void readsAClaimThatCannotBeBound() {
        var seen = read("unbound-claim");

        assertThat(seen.pod().claim().map(PodFacts.Claim::phase)).contains("Pending");
        assertThat(seen.status().unschedulable().orElseThrow()).contains("didn't find available persistent volumes");
        assertThat(seen.eventReasons()).contains("FailedScheduling", "WaitForPodScheduled");
    }

    @Test
    void readsAVolumeThatCannotBeMounted() {
        var seen = read("unmountable-volume");

        assertThat(seen.waitingReason()).isEqualTo("ContainerCreating");
        assertThat(seen.eventReasons()).containsExactly("FailedMount");
    }

    @Test
    void readsALostNodeBeforeAndAfterTheEviction() {
        assertThat(List.of("lost-node", "lost-node-evicted")).allSatisfy(fault -> {
            var seen = read(fault);
            assertThat(seen.status().isReady()).isFalse();
            assertThat(seen.status().areContainersReady()).isTrue();
            assertThat(seen.status().deleted().isPresent()).isEqualTo(fault.endsWith("evicted"));
            assertThat(seen.eventReasons()).endsWith("NodeNotReady");
            assertThat(seen.log()).extracting(LogLine::source).containsOnly(LogLine.Source.KUBELET);
        });
    }

    @Test
    void tellsAKillForAFailedProbeFromAnotherByTheEvents() {
        var probed = read("liveness");
        var killed = read("killed");

        assertThat(List.of(probed, killed))
                .allSatisfy(seen -> assertThat(seen.status().lastExit().map(PodFacts.Exited::code))
                        .contains(137));
        assertThat(probed.pod().template().liveness()).contains(Duration.ofSeconds(15));
        assertThat(probed.eventReasons()).contains("Killing");
        assertThat(killed.eventReasons()).doesNotContain("Killing");
    }

    @Test
    void readsAnImageThatCannotBePulled() {
        var seen = read("image");

        assertThat(seen.waitingReason()).isEqualTo("ImagePullBackOff");
        assertThat(seen.eventReasons()).contains("Failed").doesNotContain("Killing", "Pulling");
    }

    @Test
    void readsTheRevisionsOfARollout() {
        var stuck = read(new RecordedKubernetes("stuck-rollout"), "etcd-2");
        assertThat(stuck.status().revision())
                .isEqualTo(stuck.pod().set().updateRevision())
                .isNotEqualTo(stuck.pod().set().currentRevision());
        assertThat(stuck.lines()).contains("flag provided but not defined: -no-such-flag");

        var leaving = read(new RecordedKubernetes("mid-rollout"), "etcd-2");
        assertThat(leaving.status().deleted()).isPresent();
        assertThat(leaving.status().revision())
                .isNotEmpty()
                .isNotEqualTo(leaving.pod().set().updateRevision());

        var arriving = read("mid-rollout-2");
        assertThat(arriving.status().state()).isInstanceOf(PodFacts.Waiting.class);
        assertThat(arriving.status().revision()).isEqualTo(arriving.pod().set().updateRevision());
    }

    @Test
    void describesADeletedPodByTheEditedStatefulSet() {
        var api = new RecordedKubernetes("healthy")
                .edit(
                        "statefulset",
                        set -> set.withObject("/spec/template/spec/containers/0")
                                .put("image", "etcd:v3.7.0"))
                .fail("pod-etcd-1", Kind.NOT_FOUND);

        var pod = read(api, "etcd-1").pod();

        assertThat(pod.status()).isEmpty();
        assertThat(pod.template().image()).isEqualTo("etcd:v3.7.0");
    }

    private static Seen read(String fault) {
        return read(new RecordedKubernetes(fault), "etcd-1");
    }

    private static Seen read(RecordedKubernetes api, String pod) {
        var hosts = api.hosts(new SettableClock(api.recordedAt()));
        var view = (HostView.Reached) hosts.observe(RecordedKubernetes.addressOf(pod), Optional.empty(), DEADLINE);
        return new Seen(
                view.pod().orElseThrow(),
                hosts.readDiagnostics(view, DEADLINE).orElseThrow().log());
    }
}
