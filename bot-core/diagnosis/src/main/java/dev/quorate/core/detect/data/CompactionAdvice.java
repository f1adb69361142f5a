package dev.quorate.core.detect.data;

import dev.quorate.core.assessment.members.MemberDatabase;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.detect.facts.AdvisedSetting;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.text.TextEscaper;
import java.util.Comparator;
import java.util.Optional;

/// Names the settings that keep a database from filling up again, and where a member has them.
public final class CompactionAdvice {
    private static final String RETENTION = "auto-compaction-retention";

    private static final String QUOTA = "quota-backend-bytes";

    private CompactionAdvice() {}

    /// Returns whole sentences, which may stand in a plan. The observation must have an endpoint.
    public static String describe(ClusterState seen) {
        var member = pickMemberWithUnit(seen);
        var settings = member.settings().withoutLines();
        if (MemberDatabase.servesKubernetes(seen).orElse(false)) {
            return "kube-apiserver compacts every 5 minutes, unless its --etcd-compaction-interval is 0. If the"
                    + " database fills again, raise " + settings.locate(QUOTA).describe() + " on every member.";
        }
        return findRetention(seen)
                .map(kept -> "etcd compacts by itself, with a retention of " + TextEscaper.sanitizeName(kept)
                        + ". If the database fills again, lower "
                        + settings.locate(RETENTION).describe() + ", or raise the quota.")
                .orElseGet(() -> (member.unit().isPresent() ? "" : "I cannot see whether auto-compaction is on. ")
                        + adviseAutoCompaction(settings));
    }

    public static String locateQuotaSetting(ClusterState seen) {
        return pickMemberWithUnit(seen).settings().locate(QUOTA).withoutLines().describe();
    }

    private static ObservedMember pickMemberWithUnit(ClusterState seen) {
        return ObservedMember.all(seen).stream()
                .max(Comparator.comparing(one -> one.unit().isPresent()))
                .orElseThrow();
    }

    static String adviseAutoCompaction(HostSettings settings) {
        return "To keep the database small, on every member "
                + settings.setEverywhere(AdvisedSetting.AUTO_COMPACTION_RETENTION, "1h")
                        .toClause()
                + ". Restart the members one at a time. etcd then keeps one hour"
                + " of key history.";
    }

    public static Optional<String> findRetention(ClusterState seen) {
        return seen.hosts().stream()
                .flatMap(host -> HostSettings.of(host.address(), seen).writer().findValueInForce(RETENTION).stream())
                .filter(retention -> retention.matches(".*[1-9].*"))
                .findFirst();
    }
}
