package dev.quorate.core.runner;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.health.MemberData;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.history.LastSeen;
import dev.quorate.core.history.RunEvidence;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.run.MeasuredLoss;
import dev.quorate.core.run.RunProgress;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Measures what a recovery or a restore has lost, at the first step after which its source serves.
///
/// Until the first start, it notes the bot's last mark, and the highest revision that any copy of that history has.
/// Only the mark's keys prove that the cluster has that history, because a restore raises the revision and other
/// data can have the same one. A bot that restarts in between has no notes, and measures nothing.
final class LossMeter {
    private final Plan plan;
    private final SourceReader source;
    private final RunContext context;
    private final Inventory cluster;

    private @Nullable LastSeen before;
    private long highest;

    /// The id and the time of the source, if it is a snapshot or the files of one member.
    private Optional<Sighting> origin = Optional.empty();

    LossMeter(SourceReader source, RunContext context, Inventory cluster) {
        this.plan = source.plan();
        this.source = source;
        this.context = context;
        this.cluster = cluster;
    }

    /// A member's files are the source from the step that reads their evidence, so `hasEvidence` fixes the origin.
    void noteEarlierData(RunProgress progress, ClusterState observed, boolean hasEvidence) throws InterruptedException {
        var isDue = replacesData()
                && !SourceReader.hasBegunStart(progress)
                && progress.passedPointsOfNoReturn().isEmpty();
        var last = isDue ? context.revisionTracker().findLastSeen(cluster).orElse(null) : null;
        if (last == null) {
            return;
        }
        var own = last.mark().sighting();
        var snapshot = source.findSnapshot();
        // No step of a restore reads the data of stopped members, which the card has shown.
        var seen = before == null && snapshot.isPresent() ? source.observer().withAllData(observed) : observed;
        if (!hasEvidence) {
            origin = snapshot.isPresent()
                    ? sight(snapshot.get(), own)
                    : plan.survivor().flatMap(host -> sight(host, seen));
        }
        var logged = context.schedules().apply(cluster.name()).changeLog().spans().stream()
                .map(span -> new Sighting(
                        span.cluster(), span.last().revision(), 0, span.last().at()));
        var stored = Stream.concat(
                seen.addresses().stream().map(host -> sight(host, seen)),
                seen.snapshots().stream().map(one -> sight(one, own)));
        before = last;
        highest = Stream.concat(logged, stored.flatMap(Optional::stream))
                .filter(last::isOfSameHistory)
                .map(Sighting::revision)
                .reduce(Math.max(highest, own.revision()), Math::max);
    }

    /// `kept` is the evidence of the source. Empty for any other step, and if not even a time is known.
    Optional<MeasuredLoss> measure(RunProgress progress, ClusterState seen, RunEvidence kept)
            throws InterruptedException {
        var isDue = replacesData()
                && SourceReader.hasBegunStart(progress)
                && !progress.mark().isUndo();
        if (!isDue
                || progress.measuredLoss().isPresent()
                || !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)
                || !health.id().equals(plan.clusterId())) {
            return Optional.empty();
        }
        // No revision counts v2 keys, and the time of another tool's snapshot is only that of its file.
        var compared = before == null || plan.hasV2Keys() || before.mark().v2().hasKeys()
                ? Optional.<MeasuredLoss>empty()
                : compare(before, kept.mark().sighting().revision(), seen, health);
        return compared.or(() -> source.findSnapshot()
                .filter(snapshot -> !snapshot.isOfAnotherTool())
                .map(snapshot -> new MeasuredLoss.MaybeAfter(snapshot.at())));
    }

    private boolean replacesData() {
        return plan.risk() == Risk.DISASTER && !source.keepsWhatServes();
    }

    /// Each side of a split has revisions of its own, and the bot may have seen only one.
    private Optional<MeasuredLoss> compare(LastSeen last, long kept, ClusterState seen, ClusterHealth.Clear health)
            throws InterruptedException {
        var end = last.mark().sighting();
        var isOneHistory = plan.hostsBySplitSide().isEmpty();
        var keys = source.checker().compareKeys(last.mark(), MemberData.of(seen, health), Set.of());
        // A restore keeps only a database. After any other start, the write-ahead log may add to it.
        var isExact = plan.makesItAnew() || health.revision() == kept;
        var lacksWrites = isExact ? kept < highest : keys instanceof Verdict.Not && kept < end.revision();
        if (lacksWrites && isOneHistory && origin.filter(last::isOfSameHistory).isPresent()) {
            return Optional.of(new MeasuredLoss.Revisions(kept + 1, highest, isExact));
        }
        var proven = Math.max(kept, last.mark().evidence().revision());
        if (!(keys instanceof Verdict.Holds) || proven < end.revision()) {
            return Optional.empty();
        }
        return Optional.of(
                last.isAll() && isOneHistory && proven >= highest
                        ? new MeasuredLoss.NothingSeen(end.revision(), end.at())
                        : new MeasuredLoss.MaybeAfter(end.at()));
    }

    /// The revision is 0 if the data was not read.
    private static Optional<Sighting> sight(Address host, ClusterState seen) {
        var copy = Copy.on(host, seen);
        var written = seen.data(host).flatMap(HostView.DataDirectory::times).map(DataTimes::written);
        return copy.flatMap(Copy::cluster)
                .or(() -> seen.wal(host).map(WalIdentity::cluster))
                .map(id -> new Sighting(
                        id, copy.map(one -> one.extent().revision()).orElse(0L), 0, written.orElse(seen.at())));
    }

    /// One of the bot's own snapshots that names no cluster is placed by its time alone.
    private static Optional<Sighting> sight(Snapshot snapshot, Sighting own) {
        var id = snapshot.provenance().cluster().orElse(own.cluster());
        return snapshot.isOfAnotherTool()
                ? Optional.empty()
                : Optional.of(new Sighting(id, snapshot.revision(), 0, snapshot.at()));
    }
}
