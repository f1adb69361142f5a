package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.OldHistory;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import java.util.Optional;

/// kubelet itself ends an etcd that has no complaint. Without a quorum that is only a consequence: a member that waits
/// for the others passes no probe.
public final class TerminatedPodCause implements HostCause {
    private static final Code CODE = new Code("pod-terminated", Layer.HOST, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var isRestarted = host.hasUnit(unit -> unit.crashLoops() && !unit.masked());
        return isRestarted && host.wouldHaveQuorum() ? explain(host) : Optional.empty();
    }

    /// Finds the cause in the host's last start, whether etcd is up again or not.
    static Optional<Finding> explain(ObservedHost host) {
        var signal = host.lastStart().findEvidence(StartLog.SHUTDOWN_LINE);
        if (signal.isEmpty() || !host.hasUnit(unit -> unit.supervisor() instanceof StaticPod)) {
            return Optional.empty();
        }
        var at = host.address();
        return Optional.of(CODE.on(at, "etcd on " + at + " did not crash: it was told to shut down.")
                        .shownBy(signal)
                        .meaning("Its data is not the cause. If this repeats, kubelet is stopping the pod: either a"
                                + " probe fails, or kubelet and containerd use different cgroup drivers.")
                        .curedBy(new Cure.ByHand(
                                "On " + at
                                        + ", look for failed probes. If there are some, raise their failureThreshold"
                                        + " in "
                                        + Container.MANIFEST + ".",
                                "journalctl -u kubelet --since -1h | grep -i 'probe.*etcd' | tail"))
                        .curedBy(new Cure.ByHand(
                                "If there are none, compare the cgroup drivers. If kubelet uses the systemd driver,"
                                        + " containerd needs SystemdCgroup = true.",
                                "grep cgroupDriver /var/lib/kubelet/config.yaml",
                                "containerd config dump | grep SystemdCgroup")))
                .map(finding -> OldHistory.addTo(finding, host.seen()));
    }
}
