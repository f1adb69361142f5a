package dev.quorate.core.detect.pod;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodTemplate.KubeletProbe;
import dev.quorate.core.detect.facts.OldHistory;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.PodWork;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/// kubelet has killed etcd for a probe. Many charts ask for the health of the whole cluster, so the member itself may
/// be sound. What the probe asks, how it has failed, and what the other pods did meanwhile tell which it is.
record ProbeKill(ObservedPod pod, PodFacts.Event kill) {
    static final Code OWN_FAULT = new Code("pod-killed-by-probe", Layer.HOST, Severity.WARNING);
    static final Code CONSEQUENCE = new Code("pod-killed-with-cluster", Layer.PROCESS, Severity.WARNING);

    private static final LogPattern FULL_LINE = LogPattern.from(
                    "etcd v3.6.17 etcdhttp/health.go", "serving /health false due to an alarm.*NOSPACE")
            .reading("alarm");

    /// If the probe's own settings are not known, it is taken to have failed for so long.
    private static final Duration USUAL_PATIENCE = Duration.ofMinutes(1);

    /// An event from before the last run explains an older restart. Its time is in whole seconds.
    static Optional<ProbeKill> find(ObservedPod pod) {
        var since = pod.lastExit().map(PodFacts.Exited::started).orElse(Instant.MIN);
        var prefix = "Container " + pod.template().container() + " failed ";
        return pod.facts().events().reversed().stream()
                .filter(event ->
                        event.reason().equals("Killing") && event.message().startsWith(prefix))
                .filter(event -> !event.at().isBefore(since))
                .findFirst()
                .map(event -> new ProbeKill(pod, event));
    }

    Finding toFinding() {
        var hasQuorum = pod.host().quorum().isPresent();
        if (pod.isLeftOutOfLoss()) {
            return describe(CONSEQUENCE, "kubelet has killed etcd in " + pod.name() + " for its " + name() + " probe.")
                    .meaning("The others seem to have lost data, and a member that still has it cannot follow them."
                            + " Keep its volume.");
        }
        if (wasDatabaseFull()) {
            return blameCluster("the database is full");
        }
        if (findProbe().filter(KubeletProbe::needsQuorum).isPresent() && (!hasQuorum || wereOthersDown())) {
            return blameCluster("the cluster has no quorum");
        }
        var finding = describe(OWN_FAULT, "kubelet kills etcd in " + pod.name() + " for its " + name() + " probe.");
        if (!hasQuorum) {
            return finding.meaning("There is no quorum, so the kills may be only a consequence.");
        }
        if (hasAnswered()) {
            return finding.meaning("etcd did answer the probe, and called itself unhealthy. It does so while it cannot"
                            + " reach a leader, or while an alarm is raised.")
                    .curedBy(pod.kubectl(
                            PodWork.LOOK,
                            "Check that it reaches the other pods. Its log says why the probe has failed:",
                            "logs " + pod.name() + " -c " + pod.template().container() + " --previous"));
        }
        var slow = finding.meaning("etcd did not answer the probe in time. Each restart makes a slow member slower, so"
                        + " check its disk and its CPU limit too.")
                .curedBy(KubectlScript.changeTemplate(
                        pod,
                        "Give the probe ten minutes.",
                        "patch statefulset " + pod.set().name().name()
                                + " -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\""
                                + pod.template().container() + "\",\"" + name()
                                + "Probe\":{\"periodSeconds\":10,\"timeoutSeconds\":10,"
                                + "\"failureThreshold\":60}}]}}}}'"));
        return OldHistory.addTo(slow, pod.seen());
    }

    /// While the cluster's fault lasts, its own finding has the cure.
    private Finding blameCluster(String condition) {
        var finding = describe(
                        CONSEQUENCE,
                        "kubelet has killed etcd in " + pod.name() + ", because its " + name() + " probe fails while "
                                + condition + ".")
                .meaning("That says nothing against the member or its data.");
        var isOver =
                pod.host().quorum().filter(health -> health.alarms().isEmpty()).isPresent();
        if (isOver && !pod.host().isUp()) {
            return finding.curedBy(PodWork.LOOK.advise("Wait. kubelet starts it again within five minutes."));
        }
        return finding;
    }

    private Finding describe(Code code, String summary) {
        return pod.toFinding(code, summary)
                .shownBy(findFailure().map(ObservedPod::quote).stream().toList())
                .shownBy(ObservedPod.quote(kill), pod.host().evidence(pod.describeRestarts()));
    }

    /// The alarm cannot be read without a quorum, and may have been disarmed since. But etcd names it in its log when
    /// it fails a probe, and etcdctl does in its output.
    private boolean wasDatabaseFull() {
        var isLogged = pod.host().logLines().stream()
                .filter(line -> line.at().isAfter(failingSince()))
                .anyMatch(FULL_LINE::matches);
        var isInOutput = findFailure()
                .filter(event -> event.message().contains(Alarm.Kind.NOSPACE.name()))
                .isPresent();
        var isRaised = pod.host().quorum().filter(ClusterHealth.Clear::isFull).isPresent();
        return findProbe().filter(KubeletProbe::failsWhenFull).isPresent() && (isRaised || isLogged || isInOutput);
    }

    /// Whether the pods that ran all the while that the probe failed were too few for a quorum.
    private boolean wereOthersDown() {
        var since = failingSince();
        var steady = ObservedPod.all(pod.seen())
                .filter(other -> other.name().equals(pod.name())
                        || other.hasStatus(status ->
                                status.state() instanceof PodFacts.Running(var started) && started.isBefore(since)))
                .count();
        return 2 * steady <= pod.set().replicas();
    }

    private Instant failingSince() {
        return kill.at().minus(pod.template().liveness().orElse(USUAL_PATIENCE));
    }

    private boolean hasAnswered() {
        return findFailure()
                .filter(event -> event.message().contains("statuscode: 5"))
                .isPresent();
    }

    private Optional<PodFacts.Event> findFailure() {
        return pod.facts().events().reversed().stream()
                .filter(event -> event.reason().equals("Unhealthy"))
                .filter(event -> event.message().toLowerCase(Locale.ROOT).contains(name() + " probe"))
                .findFirst();
    }

    private Optional<KubeletProbe> findProbe() {
        return pod.template().findProbe(kind());
    }

    private KubeletProbe.Kind kind() {
        return kill.message().contains("startup") ? KubeletProbe.Kind.STARTUP : KubeletProbe.Kind.LIVENESS;
    }

    private String name() {
        return kind().name().toLowerCase(Locale.ROOT);
    }
}
