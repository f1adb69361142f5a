package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.ChangeQuery;
import dev.quorate.core.changelog.ChangeSummary;
import dev.quorate.core.changelog.Interval;
import dev.quorate.core.changelog.SnapshotComparer;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.gate.keys.PastKeys;
import dev.quorate.core.keys.KeyStager;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.port.KeyValueReader;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/// Brings the snapshot that somebody names into the bot's folder, before a plan is made from it.
public interface SnapshotProvider {
    SnapshotProvider NONE = (_, _, _) -> new Ready(List.of(), Optional.empty());

    /// `word` is a file name, `latest`, or a moment in the change log. `progress` is told if this may take long.
    Result obtain(ClusterName cluster, String word, Consumer<String> progress) throws InterruptedException;

    /// Never waits.
    default SnapshotScheduleState scheduleState(ClusterName cluster) {
        return SnapshotScheduleState.UNKNOWN;
    }

    /// Deletes old scheduled snapshots that the cluster can do without, if that frees so many bytes.
    default void makeRoom(ClusterName cluster, long missingBytes) {}

    /// The name of a file that somebody has copied into the cluster's folder, for `obtain`.
    default Optional<String> findHandedOver(ClusterName cluster) {
        return Optional.empty();
    }

    /// Reads the change log, which may take long. The message of an IOException is a clause for people.
    default ChangeSummary summarizeChanges(ClusterName cluster, ChangeQuery query, Instant from, Instant to)
            throws IOException {
        throw new IOException("I keep no change log of " + cluster);
    }

    /// Like `summarizeChanges`, from the history that etcd has not compacted yet.
    default ChangeSummary.OfHistory summarizeHistory(ClusterName cluster, ChangeQuery query, Interval part)
            throws IOException {
        throw new IOException("this cluster does not send its changes");
    }

    /// Like `summarizeChanges`, from the differences between the snapshots on the bot's disk, the ends of the
    /// change log's spans, and the present.
    default SnapshotComparer.Result compareSnapshots(
            ClusterName cluster, ChangeQuery query, Predicate<Interval> isNeeded) throws IOException {
        return SnapshotComparer.Result.NONE;
    }

    /// Reads the keys of a moment from the change log alone. Empty if that does not reach it.
    default <T> Optional<T> readLoggedKeys(ClusterName cluster, RestorePoint point, PastKeys.Reading<T> reading)
            throws IOException {
        return Optional.empty();
    }

    /// Copies the keys that a request would write or replace, which may take long.
    default KeyStager.Staged stageKeys(ClusterName cluster, KeyRequest request, Staging work) throws IOException {
        throw new IOException("I have no folder for the snapshots of " + cluster);
    }

    interface Staging {
        KeyStager.Staged stage(KeyStager stager) throws IOException;
    }

    /// - `words`: a text that is equal for equal requests
    /// - `isExact`: no older snapshot may stand in for a moment, because other changes would be undone too
    /// - `cluster`: the id of the cluster that `etcd` is connected to
    /// - `revisionAt`: the last revision that the watch has noted by a time
    /// - `progress`: is told if the work may take long
    record KeyRequest(
            KeyPattern keys,
            String words,
            boolean isExact,
            ClusterId cluster,
            KeyValueReader etcd,
            Function<Instant, Optional<ChangeLogState.Position>> revisionAt,
            Consumer<String> progress) {}

    sealed interface Result {}

    /// Planning may go on, also if there is no such snapshot. `remarks` belong on the card. `fileName` is the
    /// snapshot that the change log has made of the word.
    record Ready(List<Remark> remarks, Optional<String> fileName) implements Result {

        public Plan addTo(Plan plan) {
            return plan.withMoreRemarks(remarks);
        }

        /// A refusal gets the remarks too, because without a login it carries the steps that somebody then types.
        public Refusal addTo(Refusal refusal) {
            var why = remarks.stream().map(Remark::text).reduce(refusal.why(), (text, one) -> text + " " + one);
            return refusal.withWhy(why);
        }
    }

    record Failed(Refusal refusal) implements Result {}
}
