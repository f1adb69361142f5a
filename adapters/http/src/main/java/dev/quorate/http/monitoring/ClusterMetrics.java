package dev.quorate.http.monitoring;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Proof;
import dev.quorate.core.cluster.Quorum;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.SnapshotCatalog;
import dev.quorate.core.watch.ClusterStatus;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Metrics from the watch's last observations. An unknown figure has no sample. No label holds text from etcd or a
/// host, so the configuration bounds the number of series.
final class ClusterMetrics {

    private final MetricsBuilder out;
    private final List<ClusterData> rows;

    private record ClusterData(
            ClusterStatus view, ClusterStatus.State state, Optional<Quorum> quorum, Optional<SnapshotCatalog> catalog) {

        static ClusterData of(ClusterStatus view) {
            return new ClusterData(
                    view,
                    view.state(),
                    view.seen()
                            .flatMap(seen -> seen.health() instanceof ClusterHealth.Clear clear
                                    ? Optional.of(clear.quorum())
                                    : Optional.empty()),
                    view.seen().map(ClusterState::catalog));
        }

        Stream<Snapshot> snapshots() {
            return catalog.stream().flatMap(all -> all.undamaged().filter(one -> !all.isOfAnotherCluster(one)));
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
        observedGauge(
                "quorate_cluster_database_size_bytes",
                "The largest database file among the members.",
                (seen, to) -> seen.answered().stream()
                        .mapToDouble(view -> (double) view.status().dbBytes())
                        .max()
                        .ifPresent(to::add));
        observedGauge(
                "quorate_cluster_database_quota_bytes",
                "The smallest quota among the members.",
                (seen, to) -> seen.exam().endpoints().values().stream()
                        .flatMap(vitals -> vitals.quota().stream())
                        .mapToDouble(Long::doubleValue)
                        .min()
                        .ifPresent(to::add));
        observedGauge(
                "quorate_certificate_expiry_timestamp_seconds",
                "When the first certificate of this kind ends.",
                (seen, to) -> certificates
                        .earliestExpiries(seen)
                        .forEach((kind, end) ->
                                to.addTime(end, "kind", kind.name().toLowerCase(Locale.ROOT))));
    }

    private void addStateMetrics() {
        clusterGauge(
                "quorate_cluster_state",
                "1 for the state that the cluster is in, 0 for the others.",
                (clusterData, to) -> {
                    for (var state : ClusterStatus.State.values()) {
                        to.addFlag(state == clusterData.state(), "state", state.word());
                    }
                });
        clusterGauge(
                "quorate_cluster_quiet",
                "Whether somebody has said `quiet` for the cluster.",
                (clusterData, to) -> to.addFlag(clusterData.view().quietUntil().isPresent()));
        observedGauge(
                "quorate_cluster_last_look_timestamp_seconds",
                "When the last observation of the cluster began.",
                (seen, to) -> to.addTime(seen.at()));
    }

    private void addQuorumMetrics() {
        clusterGauge(
                "quorate_cluster_voters",
                "Voting members. Absent without a quorum.",
                (clusterData, to) -> clusterData.quorum().ifPresent(quorum -> to.add(quorum.voters())));
        clusterGauge(
                "quorate_cluster_healthy_voters",
                "Voting members that are proven healthy. Absent without a quorum.",
                (clusterData, to) -> clusterData.quorum().ifPresent(quorum -> to.add(quorum.healthy())));
        clusterGauge(
                "quorate_cluster_failure_tolerance",
                "How many more members may fail. -1 without a quorum; absent if the bot cannot see the cluster.",
                (clusterData, to) -> clusterData
                        .quorum()
                        .map(Quorum::failureTolerance)
                        .or(() -> Optional.of(-1).filter(_ -> clusterData.state() == ClusterStatus.State.DOWN))
                        .ifPresent(to::add));
    }

    private void addFindingMetrics() {
        clusterGauge(
                "quorate_findings",
                "Findings that hold now.",
                (clusterData, to) -> clusterData.view().findings().stream()
                        .collect(Collectors.groupingBy(
                                finding -> List.of(
                                        finding.code().id(), finding.severity().word()),
                                Collectors.counting()))
                        .forEach((kind, count) ->
                                to.add(count.doubleValue(), "code", kind.getFirst(), "severity", kind.getLast())));
    }

    private void addSnapshotMetrics() {
        clusterGauge(
                "quorate_last_snapshot_timestamp_seconds",
                "When the newest snapshot was taken that is not known to be damaged.",
                (clusterData, to) -> clusterData
                        .newestNotInFuture(clusterData.snapshots().map(Snapshot::at))
                        .ifPresent(to::addTime));
        clusterGauge(
                "quorate_last_offsite_snapshot_timestamp_seconds",
                "When the newest snapshot was taken that has an off-site copy.",
                (clusterData, to) -> clusterData
                        .newestNotInFuture(clusterData
                                .snapshots()
                                .filter(one -> one.copy().isPresent())
                                .map(Snapshot::at))
                        .ifPresent(to::addTime));
        clusterGauge(
                "quorate_last_proven_restore_timestamp_seconds",
                "When a restore test last restored a real etcd from a snapshot that is still kept.",
                (clusterData, to) -> clusterData
                        .newestNotInFuture(clusterData
                                .snapshots()
                                .filter(one -> one.is(Proof.Kind.RESTORED)
                                        && clusterData.catalog().orElseThrow().isOnDisk(one))
                                .flatMap(one -> one.proof().stream())
                                .map(Proof::at))
                        .ifPresent(to::addTime));
        clusterGauge(
                "quorate_latest_snapshot_keys",
                "The keys in the snapshot that `latest` means. Absent until they are counted.",
                (clusterData, to) -> clusterData
                        .catalog()
                        .flatMap(SnapshotCatalog::latest)
                        .flatMap(Snapshot::keyCount)
                        .ifPresent(count -> to.add((double) count.keys())));
        clusterGauge(
                "quorate_held_snapshots",
                "Snapshots that retention keeps because data was lost after them.",
                (clusterData, to) -> clusterData
                        .catalog()
                        .ifPresent(all -> to.add((double) all.undamaged()
                                .filter(one -> one.provenance().held().isPresent())
                                .count())));
    }

    private void observedGauge(String name, String help, BiConsumer<ClusterState, MetricsBuilder.Samples> measure) {
        clusterGauge(
                name, help, (clusterData, to) -> clusterData.view().seen().ifPresent(seen -> measure.accept(seen, to)));
    }

    /// Adds the label `cluster` to each sample.
    private void clusterGauge(String name, String help, BiConsumer<ClusterData, MetricsBuilder.Samples> measure) {
        out.addGauge(name, help, to -> {
            for (var clusterData : rows) {
                var cluster = clusterData.view().inventory().name().value();
                measure.accept(
                        clusterData,
                        (value, labels) -> to.add(
                                value,
                                Stream.concat(Stream.of("cluster", cluster), Stream.of(labels))
                                        .toArray(String[]::new)));
            }
        });
    }
}
