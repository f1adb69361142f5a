package dev.quorate.core.detect;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.MemberDatabase;
import java.util.Comparator;
import java.util.Optional;

/// Names the settings that keep a database from filling up again, and where a member has them.
public final class Refilling {
    private Refilling() {}

    /// Returns whole sentences. The observation must have an endpoint.
    public static String advice(ClusterState seen) {
        var member = example(seen);
        if (MemberDatabase.servesKubernetes(seen).orElse(false)) {
            return "kube-apiserver compacts every 5 minutes, unless its --etcd-compaction-interval is 0. If the"
                    + " database fills again, raise " + quota(seen) + " on every member.";
        }
        return retention(seen)
                .map(kept -> "etcd compacts by itself, with a retention of " + Figures.foreign(kept)
                        + ". If the database fills again, lower " + member.setting("auto-compaction-retention")
                        + ", or raise --quota-backend-bytes.")
                .orElseGet(() -> (member.unit().isPresent() ? "" : "I cannot see whether auto-compaction is on. ")
                        + autoCompaction(member));
    }

    public static String quota(ClusterState seen) {
        return example(seen).setting("quota-backend-bytes");
    }

    private static Patient example(ClusterState seen) {
        return Patient.all(seen).stream()
                .max(Comparator.comparing(one -> one.unit().isPresent()))
                .orElseThrow();
    }

    static String autoCompaction(Patient member) {
        return "To keep the database small, set " + member.setting("auto-compaction-retention")
                + " to 1h on every member, and restart one after the other. Clients can then read and watch one hour"
                + " back.";
    }

    static Optional<String> retention(ClusterState seen) {
        return seen.hosts().stream()
                .flatMap(host -> host.unit().stream())
                .flatMap(unit -> unit.setting("ETCD_AUTO_COMPACTION_RETENTION").stream())
                .filter(retention -> retention.matches(".*[1-9].*"))
                .findFirst();
    }
}
