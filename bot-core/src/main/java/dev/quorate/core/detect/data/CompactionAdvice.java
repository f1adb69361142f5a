package dev.quorate.core.detect.data;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.MemberDatabase;
import dev.quorate.core.detect.facts.Formats;
import dev.quorate.core.detect.facts.ObservedMember;
import java.util.Comparator;
import java.util.Optional;

/// Names the settings that keep a database from filling up again, and where a member has them.
public final class CompactionAdvice {
    private static final String RETENTION = "ETCD_AUTO_COMPACTION_RETENTION";

    private CompactionAdvice() {}

    /// Returns whole sentences. The observation must have an endpoint.
    public static String describe(ClusterState seen) {
        var member = pickMemberWithUnit(seen);
        if (MemberDatabase.servesKubernetes(seen).orElse(false)) {
            return "kube-apiserver compacts every 5 minutes, unless its --etcd-compaction-interval is 0. If the"
                    + " database fills again, raise " + locateQuotaSetting(seen) + " on every member.";
        }
        return findRetention(seen)
                .map(kept -> "etcd compacts by itself, with a retention of " + Formats.sanitizeName(kept)
                        + ". If the database fills again, lower " + member.locateSetting("auto-compaction-retention")
                        + ", or raise --quota-backend-bytes.")
                .orElseGet(() -> (member.unit().isPresent() ? "" : "I cannot see whether auto-compaction is on. ")
                        + adviseAutoCompaction(member));
    }

    public static String locateQuotaSetting(ClusterState seen) {
        return pickMemberWithUnit(seen).locateSetting("quota-backend-bytes");
    }

    private static ObservedMember pickMemberWithUnit(ClusterState seen) {
        return ObservedMember.all(seen).stream()
                .max(Comparator.comparing(one -> one.unit().isPresent()))
                .orElseThrow();
    }

    static String adviseAutoCompaction(ObservedMember member) {
        return "To keep the database small, set " + member.locateSetting("auto-compaction-retention")
                + " to 1h on every member, and restart the members one at a time. etcd then keeps one hour"
                + " of key history.";
    }

    public static Optional<String> findRetention(ClusterState seen) {
        return seen.hosts().stream()
                .flatMap(host -> host
                        .unit()
                        .flatMap(unit -> unit.setting(RETENTION))
                        .or(() -> host.pod().flatMap(pod -> pod.template().setting(RETENTION)))
                        .stream())
                .filter(retention -> retention.matches(".*[1-9].*"))
                .findFirst();
    }
}
