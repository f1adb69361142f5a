package dev.quorate.core.cluster.hosts;

import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.Optional;

/// What ends an etcd that answers nothing for too long, as during a defragmentation.
public enum PauseLimit {
    /// The probe allows 8 failures of 15 s.
    KUBEADM(120, "kubeadm's liveness probe kills etcd"),
    RKE2(120, "RKE2's liveness probe kills etcd"),
    /// Its controllers run in one process with etcd, and end it when they cannot renew their lease.
    K3S(10, "k3s may exit, and etcd with it,"),
    /// Their authorities look the same.
    K3S_OR_RKE2(10, "If this is k3s and not RKE2, it may exit, and etcd with it,"),
    /// Each StatefulSet has its own limit.
    POD_PROBE(0, "The liveness probe of its pod may kill etcd meanwhile");

    private final int seconds;
    private final String effect;

    PauseLimit(int seconds, String effect) {
        this.seconds = seconds;
        this.effect = effect;
    }

    public static Optional<PauseLimit> of(Distribution distribution) {
        return switch (distribution) {
            case K3S -> Optional.of(K3S);
            case RKE2 -> Optional.of(RKE2);
            case RANCHER -> Optional.of(K3S_OR_RKE2);
            case K0S, TALOS, OPENSHIFT -> Optional.empty();
        };
    }

    /// An estimated pause can be off by a factor of two.
    public boolean isReachedBy(Duration pause) {
        return pause.multipliedBy(2).compareTo(Duration.ofSeconds(seconds)) > 0;
    }

    /// A sentence without its period.
    public String describe() {
        return seconds == 0 ? effect : effect + " after " + Amounts.duration(Duration.ofSeconds(seconds));
    }
}
