package dev.quorate.core.plan;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/// A condition on an observation, as a value. The same check is evaluated before a step, after it, and after a
/// crash.
public sealed interface Check
        permits Check.Anything,
                CertificateCheck,
                ClusterCheck,
                CureCheck,
                DataCheck,
                HostCheck,
                KeyCheck,
                PodCheck,
                RecoveryCheck,
                RestartCheck,
                SpaceCheck,
                VolumeCheck {
    /// What must hold, as a clause for people: `etcd.service on 10.0.1.2 is running`. It is not stored, and may be
    /// reworded at any time.
    String words();

    Verdict on(ClusterState seen);

    /// The verdict once etcd has confirmed the step's action. It is milder than `on` for an action whose effect an
    /// observation cannot always show.
    default Verdict onceConfirmed(ClusterState seen) {
        return on(seen);
    }

    /// Returns the details that this check needs in addition to those in every observation.
    default Set<Detail> details() {
        return Set.of();
    }

    /// Returns the part of this check that is the reason for the plan, if any. A run that sees it gone takes itself
    /// back.
    default Optional<Check> reason() {
        return Optional.empty();
    }

    /// How long a step that changes nothing must see this hold without a break.
    default Duration lasting() {
        return Duration.ZERO;
    }

    /// Always holds. Guards and drift are still checked.
    record Anything() implements Check {
        @Override
        public String words() {
            return "nothing else has changed";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return Verdict.holds("checked " + Amounts.count(seen.endpoints().size(), "endpoint"));
        }
    }
}
