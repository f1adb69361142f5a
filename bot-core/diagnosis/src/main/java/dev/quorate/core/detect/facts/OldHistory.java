package dev.quorate.core.detect.facts;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.Optional;

/// A database that is mostly old revisions. etcd reads them all at each start. The members hold the same history, so
/// any that answers can tell for one that is down.
public record OldHistory(ObservedMember member, long revisions, long keys) {
    /// Fewer are read in a moment.
    private static final long MIN_REVISIONS = 5_000;

    private static final int MIN_REVISIONS_PER_KEY = 10;

    /// Returns the finding about a slow start with the share of old history and its cure, if that share was read and
    /// is large.
    public static Finding addTo(Finding slowStart, ClusterState seen) {
        return ObservedMember.all(seen).stream()
                .flatMap(member -> read(member).stream())
                .findFirst()
                .filter(history -> history.revisions >= Math.max(MIN_REVISIONS, MIN_REVISIONS_PER_KEY * history.keys))
                .map(history -> history.explain(slowStart))
                .orElse(slowStart);
    }

    private static Optional<OldHistory> read(ObservedMember member) {
        var revision = member.latestValue(Metric.REVISION);
        var compacted = member.latestValue(Metric.COMPACTED);
        var keys = member.latestValue(Metric.KEYS);
        if (revision.isEmpty() || compacted.isEmpty() || keys.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new OldHistory(member, revision.get() - Math.max(1, compacted.get()), keys.get()));
    }

    /// Only one revision of each key is current.
    private Finding explain(Finding slowStart) {
        return slowStart
                .shownBy(member.sampleEvidence(member.host() + " keeps " + Amounts.groupThousands(revisions)
                        + " revisions of " + Amounts.groupThousands(keys) + Amounts.plural(keys, " key.", " keys.")))
                .meaning(slowStart.meaning() + " etcd reads every revision when it starts, and at least "
                        + 100 * (revisions - keys) / revisions + "% of them are old history.")
                .curedBy(new Cure.Command(
                        "Once all members are up, compact that history, so that etcd has less to read.",
                        BotCommand.FREE_SPACE,
                        Cure.Turn.AFTERWARDS));
    }
}
