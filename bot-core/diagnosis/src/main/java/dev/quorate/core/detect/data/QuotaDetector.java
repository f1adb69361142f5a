package dev.quorate.core.detect.data;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.ClientAccess;
import dev.quorate.core.assessment.members.MemberDatabase;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.detect.facts.AdvisedSetting;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A database at or near its quota, and what fills it.
public final class QuotaDetector implements Detector {
    public static final Code QUOTA_EXCEEDED = new Code("quota-exceeded", Layer.CLUSTER, Severity.CRITICAL);
    static final Code QUOTA_NEAR = new Code("quota-near", Layer.CLUSTER, Severity.WARNING);
    static final Code UNCOMPACTED = new Code("never-compacted", Layer.CLUSTER, Severity.NOTE);
    static final Code FREE_PAGES = new Code("mostly-free-pages", Layer.CLUSTER, Severity.NOTE);

    private static final Cure FREE_SPACE = new Cure.Command(
            "Free up space. The plan compacts the history, defragments one member at a time, and"
                    + " disarms the NOSPACE alarm if it is raised.",
            BotCommand.FREE_SPACE);
    private static final Cure DEFRAGMENT = new Cure.Command("Defragment one member at a time.", BotCommand.DEFRAGMENT);

    private static final double NEAR_QUOTA_RATIO = 0.8;
    /// Writes stop at the quota, so a database this far beyond it has not grown there.
    private static final double LOWERED_QUOTA_RATIO = 1.5;

    /// A write that would pass the quota raises the alarm, so a database may be somewhat below it and still be full.
    private static final double SHRUNK_RATIO = 0.5;

    private static final long MIN_FREE_BYTES = 100L << 20;

    /// With this many revisions for each key, the history takes more room than the data.
    private static final int MANY_REVISIONS_PER_KEY = 10;

    @Override
    public List<Finding> in(ClusterState seen) {
        return ObservedMember.all(seen).stream()
                .flatMap(member -> member.status().map(status -> new Database(member, status)).stream())
                .max(Comparator.comparingDouble(Database::shareOfQuota).thenComparingLong(Database::bytes))
                .map(fullest -> switch (ClusterHealth.of(seen)) {
                    case ClusterHealth.Clear health ->
                        health.healthyVoters().isEmpty() ? List.<Finding>of() : detectWithQuorum(fullest, health);
                    case ClusterHealth.NoQuorum _ -> detectWithoutQuorum(fullest);
                    case ClusterHealth.Blind _ -> List.<Finding>of();
                })
                .orElse(List.of());
    }

    /// A full database costs no quorum, and nothing can be freed without one.
    private static List<Finding> detectWithoutQuorum(Database fullest) {
        return detectNearQuota(fullest, FREE_SPACE).stream()
                .map(found -> found.as(Severity.NOTE)
                        .keeping(_ -> false)
                        .meaning(found.meaning() + " When the quorum is back, ask " + BotCommand.FREE_SPACE + "."))
                .toList();
    }

    private static List<Finding> detectWithQuorum(Database fullest, ClusterHealth.Clear health) {
        // `defragment cluster` declines where no member can be spared.
        var shrinkCure = health.quorum().failureTolerance() > 0 ? DEFRAGMENT : FREE_SPACE;
        var size = health.isFull()
                ? Optional.of(quotaExceededFinding(fullest, health))
                : detectNearQuota(fullest, shrinkCure).or(() -> detectFreePages(fullest, shrinkCure));
        var isUrgent = size.filter(Finding::matters).isPresent();
        var history = detectNoCompaction(fullest, isUrgent);
        // Freed space fills up again unless the cause goes too, and people follow the cures of the first finding.
        var lasting = history.map(Finding::cures).orElseGet(() -> List.of(adviseLargerQuota(fullest)));
        var cured = size.map(
                found -> isUrgent && fullest.shareOfQuota() <= LOWERED_QUOTA_RATIO ? found.curedBy(lasting) : found);
        return Stream.concat(cured.stream(), history.stream()).toList();
    }

    private record Database(ObservedMember member, EndpointView.Status status) {
        long bytes() {
            return status.dbBytes();
        }

        /// etcd before 3.4 does not say how much is in use.
        long freeBytes() {
            return status.dbInUseBytes() == 0 ? 0 : bytes() - status.dbInUseBytes();
        }

        /// The share of the quota; 0 if that is not known.
        double shareOfQuota() {
            return member.vitals()
                    .quota()
                    .map(quota -> bytes() / (double) quota)
                    .orElse(0.0);
        }

        Clue toEvidence() {
            var quota = member.vitals().quota().map(limit -> " The quota is " + Amounts.bytes(limit) + ".");
            return member.sampleEvidence("The database file on " + member.host() + " is " + Amounts.bytes(bytes())
                    + ", of which " + Amounts.bytes(bytes() - freeBytes()) + " is in use." + quota.orElse(""));
        }
    }

    private static Finding quotaExceededFinding(Database fullest, ClusterHealth.Clear health) {
        var hasShrunk = fullest.shareOfQuota() > 0 && fullest.shareOfQuota() < SHRUNK_RATIO;
        var found = QUOTA_EXCEEDED
                .inCluster(
                        hasShrunk
                                ? "The alarm NOSPACE is still raised, although the databases that I can see are below"
                                        + " their quota. etcd keeps that alarm until it is disarmed."
                                : "A database has reached its quota (alarm NOSPACE).")
                .shownBy(fullest.toEvidence())
                .meaning("etcd refuses writes. "
                        + describeReads(fullest.member().seen()) + " Replacing a member would not help.");
        if (fullest.shareOfQuota() <= LOWERED_QUOTA_RATIO) {
            return found.curedBy(FREE_SPACE);
        }
        // Without a cure of its own, the advice turns to the members that are down.
        return health.blocksRestarts()
                ? found.meaning(
                        found.meaning() + " The quota of " + fullest.member().host()
                                + " was lowered below the size of its database. A larger quota takes a restart, which"
                                + " has to wait for the members that are down.")
                : found.curedBy(adviseRaisingQuota(fullest));
    }

    private static String describeReads(ClusterState seen) {
        return new ClientAccess(seen).hasNoReadyPod()
                ? "The pods fail their probes until the alarm is disarmed."
                : "Reads and deletes still work.";
    }

    /// The member reads its quota at its start.
    private static List<Cure> adviseRaisingQuota(Database fullest) {
        var member = fullest.member();
        var at = member.host();
        var cures = new ArrayList<Cure>();
        if (member.unit().filter(unit -> unit.quota() > fullest.bytes()).isEmpty()) {
            var edit = member.settings().set(AdvisedSetting.QUOTA_BACKEND_BYTES, 2 * fullest.bytes());
            cures.add(edit.withPrefix("raise quota-backend-bytes: ")
                    .toCure(at)
                    .withPrefix("The quota of " + at + " was lowered below the size of its database. "));
        }
        cures.add(new Cure.Command("Restart the member, so that it reads the larger quota.", BotCommand.restart(at)));
        return cures;
    }

    private static Optional<Finding> detectNearQuota(Database fullest, Cure shrinkCure) {
        if (fullest.shareOfQuota() < NEAR_QUOTA_RATIO) {
            return Optional.empty();
        }
        return Optional.of(QUOTA_NEAR
                .inCluster("The database of " + fullest.member().host() + " has reached "
                        + (int) (100 * fullest.shareOfQuota()) + "% of its quota.")
                .shownBy(fullest.toEvidence())
                .meaning("At 100% etcd refuses all writes.")
                .curedBy(4 * fullest.freeBytes() > fullest.bytes() ? shrinkCure : FREE_SPACE));
    }

    private static Optional<Finding> detectFreePages(Database fullest, Cure shrinkCure) {
        if (fullest.freeBytes() < MIN_FREE_BYTES || 2 * fullest.freeBytes() < fullest.bytes()) {
            return Optional.empty();
        }
        return Optional.of(FREE_PAGES
                .inCluster("The database file on " + fullest.member().host()
                        + " is mostly unused space, which is harmless.")
                .shownBy(fullest.toEvidence())
                .meaning("etcd reuses that space. Defragment only if you need the disk space.")
                .curedBy(shrinkCure));
    }

    private static Optional<Finding> detectNoCompaction(Database fullest, boolean isUrgent) {
        var member = fullest.member();
        var compacted = member.latestValue(Metric.COMPACTED);
        var keys = member.latestValue(Metric.KEYS);
        if (compacted.isEmpty()
                || keys.isEmpty()
                || (!isUrgent && fullest.shareOfQuota() < 0.25)
                || CompactionAdvice.findRetention(member.seen()).isPresent()) {
            return Optional.empty();
        }
        var never = compacted.get() <= 0;
        var kept = member.latestValue(Metric.REVISION).orElse(0L) - Math.max(1, compacted.get());
        // Kubernetes compacts from outside, and no setting of etcd shows that.
        var kubernetes = MemberDatabase.servesKubernetes(member.seen()).orElse(false);
        if (never ? kept <= keys.get() : kubernetes || kept < MANY_REVISIONS_PER_KEY * keys.get()) {
            return Optional.empty();
        }
        var summary = never
                ? "The key history was never compacted."
                : "The key history was last compacted " + Amounts.groupThousands(kept) + " revisions ago.";
        var advice = kubernetes
                ? "kube-apiserver should compact every 5 minutes. Check that its"
                        + " --etcd-compaction-interval is not 0."
                : CompactionAdvice.adviseAutoCompaction(member.settings());
        return Optional.of(UNCOMPACTED
                .inCluster(summary)
                .as(isUrgent ? Severity.WARNING : Severity.NOTE)
                .shownBy(member.sampleEvidence("etcd keeps " + Amounts.groupThousands(kept) + " revisions of "
                        + Amounts.groupThousands(keys.get()) + Amounts.plural(keys.get(), " key.", " keys.")))
                .meaning("Without auto-compaction every write stays in the database, until it reaches its quota.")
                .curedBy(new Cure.ByHand(advice)));
    }

    private static Cure adviseLargerQuota(Database fullest) {
        return new Cure.ByHand("If that frees too little, ask `space` to see what fills the database. Then delete keys"
                + " that you do not need, or raise "
                + fullest.member()
                        .settings()
                        .locate("quota-backend-bytes")
                        .withoutLines()
                        .describe()
                + " on every member, and restart the members one at a time.");
    }
}
