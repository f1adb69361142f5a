package dev.quorate.core.plan;

import dev.quorate.core.assessment.hosts.MemberQuota;
import dev.quorate.core.assessment.members.MemberDatabase;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.text.Amounts;
import java.util.Optional;
import java.util.Set;

/// A check of the plan that restores keys.
public sealed interface KeyCheck extends Check {

    /// Keys of this size leave each member's database below its quota.
    record KeysFitQuota(long bytes) implements KeyCheck {

        /// A value can leave nearly half of its pages empty.
        private static final int PAGE_OVERHEAD = 2;

        /// Any client may write this much at once, so an unknown quota is no reason to refuse it.
        private static final int ORDINARY_WRITE_BYTES = 1 << 20;

        @Override
        public String words() {
            return "each member's database has room for the keys below its quota";
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.DATABASES);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(
                    seen,
                    health -> VerdictFactory.requireAll(
                            MemberDatabase.ofVoters(seen, health).stream()
                                    .flatMap(database -> findShortage(database).stream()),
                            words()));
        }

        private Optional<Verdict> findShortage(MemberDatabase database) {
            var quota = MemberQuota.forHost(database.endpoint().address(), database.seen(), Set.of());
            var limit = database.quota().orElse(quota.bytes());
            var needed = PAGE_OVERHEAD * bytes;

            var isAssumed = database.quota().isEmpty() && quota.source() == MemberQuota.Source.DEFAULT;
            if (!MemberQuota.isNearlyFull(Math.max(database.fileBytes(), database.usedBytes() + needed), limit)) {
                return Optional.empty();
            }
            if (isAssumed && bytes <= ORDINARY_WRITE_BYTES) {
                return Optional.of(Verdict.unchecked("I cannot read the quota of " + database.where()));
            }
            return Optional.of(Verdict.never("the keys need up to " + Amounts.bytes(needed) + ", and the database of "
                    + database.where() + " has " + Amounts.bytes(database.fileBytes()) + " of its quota of "
                    + Amounts.bytes(limit)
                    + (isAssumed ? " (etcd's default, because I cannot read its metrics)" : "")));
        }
    }

    /// Each key was written, or was found to exist. Clients may have changed any of them since, so no observation
    /// shows that, and only the action's answer does. After a lost answer the action goes on from its journal.
    record KeysWritten() implements KeyCheck {

        @Override
        public String words() {
            return "etcd has written each key, or has answered that it exists";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return Verdict.not("some keys may still be missing");
        }

        @Override
        public Verdict onceConfirmed(ClusterState seen) {
            return Verdict.holds(words());
        }
    }

    /// The same for a plan that also overwrites or deletes keys, and for its undo.
    record KeysReverted() implements KeyCheck {

        @Override
        public String words() {
            return "etcd has changed each key, or has answered that a client was first";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return Verdict.not("some keys may not be changed yet");
        }

        @Override
        public Verdict onceConfirmed(ClusterState seen) {
            return Verdict.holds(words());
        }
    }

    /// The same for the undo of a restore.
    record KeysRemoved() implements KeyCheck {

        @Override
        public String words() {
            return "each key that this run wrote is gone, or was changed by a client";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return Verdict.not("some keys that this run wrote may still be there");
        }

        @Override
        public Verdict onceConfirmed(ClusterState seen) {
            return Verdict.holds(words());
        }
    }
}
