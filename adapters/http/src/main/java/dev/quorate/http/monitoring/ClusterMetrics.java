package dev.quorate.http.monitoring;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.watch.ClusterStatus;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// Metrics from the watch's last observations. An unknown figure has no sample. No label holds text from etcd or a
/// host, so the configuration bounds the number of series.
final class ClusterMetrics {

    private final MetricsBuilder out;
    private final List<ClusterData> rows;

    private record ClusterData(
            ClusterStatus view, ClusterStatus.State state, Optional<Quorum> quorum, Optional<SnapshotCatalog> catalog) {

        static ClusterData of(ClusterStatus view) {
            Optional<Quorum> quorum = view.seen()
                    .map(ClusterHealth::of)
                    .flatMap(health -> health instanceof ClusterHealth.Clear clear
                            ? Optional.of(clear.quorum())
                            : Optional.empty());
            return new ClusterData(view, view.state(), quorum, view.seen().map(SnapshotCatalog::of));
        }

        Stream<Snapshot> snapshots() {
            return catalog.stream()
                    .flatMap(all -> all.undamaged().filter(one -> !all.isOfAnotherCluster(one) && !one.isReplayed()));
        }

        /// A date in the future would silence every alert on the age. So would no sample, so it is 0 if all dates are.
        Optional<Instant> newestNotInFuture(Stream<Instant> newestFirst) {
            var times = newestFirst.toList();
            return view.seen()
                    .filter(_ -> !times.isEmpty())
                    .map(seen -> times.stream()
                            .filter(time -> !Snapshot.isInFuture(time, seen.at()))
                            .findFirst()
                            .orElse(Instant.EPOCH));
        }
    }

    ClusterMetrics(MetricsBuilder out, List<ClusterStatus> clusters) {
        this.out = out;
        rows = clusters.stream().map(ClusterData::of).toList();
    }

    void addAll(CertificateExpiryCache certificates) {
        addStateMetrics();
        addQuorumMetrics();
        addFindingMetrics();
        addSnapshotMetrics();
        addObservedGauge(
                "quorate_cluster_database_size_bytes",
                "The largest database file among the members.",
                (seen, to) -> seen.answered().stream()
                        .mapToDouble(view -> (double) view.status().dbBytes())
                        .max()
                        .ifPresent(to::add));
        addObservedGauge(
                "quorate_cluster_database_quota_bytes",
                "The smallest quota among the members.",
                (seen, to) -> seen.exam().endpoints().values().stream()
                        .flatMap(vitals -> vitals.quota().stream())
                        .mapToDouble(Long::doubleValue)
                        .min()
                        .ifPresent(to::add));
        addObservedGauge(
                "quorate_certificate_expiry_timestamp_seconds",
                "When the first certificate of this kind expires.",
                (seen, to) -> certificates
                        .earliestExpiries(seen)
                        .forEach((kind, end) ->
                                to.addTime(end, "kind", kind.name().toLowerCase(Locale.ROOT))));
    }

    private void addStateMetrics() {
        addClusterGauge(
                "quorate_cluster_state", "1 for the state that the cluster is in, 0 for the others.", (cluster, to) -> {
                    for (var state : ClusterStatus.State.values()) {
                        to.addFlag(state == cluster.state(), "state", state.word());
                    }
                });
        addClusterGauge(
                "quorate_cluster_quiet",
                "Whether somebody has said `quiet` for the cluster.",
                (cluster, to) -> to.addFlag(cluster.view().quietUntil().isPresent()));
        addObservedGauge(
                "quorate_cluster_last_look_timestamp_seconds",
                "When the last observation of the cluster began.",
                (seen, to) -> to.addTime(seen.at()));
    }

    private void addQuorumMetrics() {
        addClusterGauge(
                "quorate_cluster_voters",
                "Voting members. Absent without a quorum.",
                (cluster, to) -> cluster.quorum().ifPresent(quorum -> to.add(quorum.voters())));
        addClusterGauge(
                "quorate_cluster_healthy_voters",
                "Voting members that are proven healthy. Absent without a quorum.",
                (cluster, to) -> cluster.quorum().ifPresent(quorum -> to.add(quorum.healthy())));
        addClusterGauge(
                "quorate_cluster_failure_tolerance",
                "How many more members may fail. -1 without a quorum; absent if the bot cannot see the cluster.",
                (cluster, to) -> cluster.quorum()
                        .map(Quorum::failureTolerance)
                        .or(() -> Optional.of(-1).filter(_ -> cluster.state() == ClusterStatus.State.DOWN))
                        .ifPresent(to::add));
    }

    private void addFindingMetrics() {
        addClusterGauge("quorate_findings", "Current findings.", (cluster, to) -> {
            var kinds = cluster.view().findings().stream()
                    .map(one -> List.of(one.code().id(), one.severity().word()));
            to.addCounts(kinds, "code", "severity");
        });
    }

    private void addSnapshotMetrics() {
        addNewestTimeGauge(
                "quorate_last_snapshot_timestamp_seconds",
                "When the newest snapshot was taken that is not known to be damaged.",
                cluster -> cluster.snapshots().map(Snapshot::at));
        addNewestTimeGauge(
                "quorate_last_offsite_snapshot_timestamp_seconds",
                "When the newest snapshot was taken that has an off-site copy.",
                cluster -> cluster.snapshots()
                        .filter(one -> one.copy().isPresent())
                        .map(Snapshot::at));
        addNewestTimeGauge(
                "quorate_last_proven_restore_timestamp_seconds",
                "When a restore test last restored a real etcd from a snapshot that is still kept.",
                cluster -> cluster.snapshots()
                        .filter(one -> one.is(Proof.Kind.RESTORED))
                        .filter(one -> cluster.catalog().orElseThrow().isOnDisk(one))
                        .flatMap(one -> one.proof().stream())
                        .map(Proof::at));
        addNewestTimeGauge(
                "quorate_change_log_end_timestamp_seconds",
                "The newest moment that the change log can restore. Absent without a change log.",
                cluster -> cluster.view().seen().stream()
                        .flatMap(seen -> seen.schedule().changeLog().spans().reversed().stream())
                        .map(span -> span.last().at()));
        addClusterGauge(
                "quorate_latest_snapshot_keys",
                "The keys in the newest usable snapshot. Absent until they are counted.",
                (cluster, to) -> cluster.catalog()
                        .flatMap(SnapshotCatalog::latest)
                        .flatMap(Snapshot::keyCount)
                        .ifPresent(count -> to.add((double) count.keys())));
        addClusterGauge(
                "quorate_held_snapshots",
                "Snapshots that retention keeps because data was lost after them.",
                (cluster, to) -> cluster.catalog()
                        .map(all -> all.undamaged()
                                .filter(one -> one.provenance().held().isPresent()))
                        .ifPresent(held -> to.add((double) held.count())));
    }

    private void addNewestTimeGauge(String name, String help, Function<ClusterData, Stream<Instant>> times) {
        addClusterGauge(
                name,
                help,
                (cluster, to) -> cluster.newestNotInFuture(times.apply(cluster)).ifPresent(to::addTime));
    }

    private void addObservedGauge(String name, String help, BiConsumer<ClusterState, MetricsBuilder.Samples> measure) {
        addClusterGauge(name, help, (cluster, to) -> cluster.view().seen().ifPresent(seen -> measure.accept(seen, to)));
    }

    /// Adds the label `cluster` to each sample.
    private void addClusterGauge(String name, String help, BiConsumer<ClusterData, MetricsBuilder.Samples> measure) {
        out.addGauge(name, help, to -> {
            for (var cluster : rows) {
                var clusterName = cluster.view().inventory().name().value();
                measure.accept(cluster, (value, labels) -> {
                    var all = Stream.concat(Stream.of("cluster", clusterName), Stream.of(labels));
                    to.add(value, all.toArray(String[]::new));
                });
            }
        });
    }
}
