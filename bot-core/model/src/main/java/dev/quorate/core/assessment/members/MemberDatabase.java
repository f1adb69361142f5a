package dev.quorate.core.assessment.members;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.Distribution;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.PauseLimit;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.cluster.keys.Usage;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.cluster.versions.Version;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The database of a member that answers, and what a defragmentation of it takes.
public record MemberDatabase(ClusterState seen, Member member, EndpointView.Answered view) {
    /// The pace of a defragmentation on an ordinary SSD. `deploy/bench/defragment` compares the estimate with real
    /// pauses.
    private static final long BYTES_PER_SECOND = 150L << 20;

    private static final long REVISIONS_PER_SECOND = 400_000;
    private static final Duration BASE_PAUSE = Duration.ofMillis(100);

    /// An earlier defragmentation may have had far more to copy, so it counts only up to this factor.
    private static final int MAX_SLOWDOWN = 8;

    /// The log may need a new segment meanwhile, and the new file grows in steps of 16 MiB.
    private static final long SPARE_BYTES = 80L << 20;

    private static final long LARGE_WRITE_BYTES = 2L << 20;
    private static final long MIN_GAIN_BYTES = 16L << 20;
    private static final long LARGE_GAIN_BYTES = 1L << 30;

    /// Returns those of the healthy voters.
    public static List<MemberDatabase> ofVoters(ClusterState seen, ClusterHealth.Clear health) {
        return health.healthyVoters().stream()
                .flatMap(member -> of(seen, member).stream())
                .toList();
    }

    public static Optional<MemberDatabase> of(ClusterState seen, Member member) {
        return seen.answeringAs(member.id()).map(view -> new MemberDatabase(seen, member, view));
    }

    /// Whether Kubernetes keeps its data in this cluster; empty if nothing has told.
    public static Optional<Boolean> servesKubernetes(ClusterState seen) {
        return StaticPod.isOnAnyHost(seen.hosts())
                ? Optional.of(true)
                : seen.exam().endpoints().values().stream()
                        .flatMap(vitals -> vitals.contents().kubernetes().stream())
                        .reduce(Boolean::logicalOr);
    }

    public String where() {
        return member.where();
    }

    public Url endpoint() {
        return view.endpoint();
    }

    public Version version() {
        return view.status().version();
    }

    public long fileBytes() {
        return view.status().dbBytes();
    }

    /// etcd before 3.4 does not say how much is in use.
    public long usedBytes() {
        return view.status().dbInUseBytes() == 0 ? fileBytes() : view.status().dbInUseBytes();
    }

    public long freeBytes() {
        return Math.max(0, fileBytes() - usedBytes());
    }

    public Optional<Long> quota() {
        return vitals().quota();
    }

    /// Whether this many bytes are at least this percentage of the quota. False if the quota is not known.
    public boolean fills(long bytes, int percent) {
        return quota().filter(quota -> 100 * bytes >= percent * quota).isPresent();
    }

    /// Whether its file is known to be well below its quota, as after the quota was raised.
    public boolean hasRoom() {
        return quota().isPresent() && !fills(fileBytes() + LARGE_WRITE_BYTES, 80);
    }

    /// etcd uses free pages again, so a pause pays only for many of them, or near the quota.
    public boolean isWorthShrinkingTo(long bytes) {
        var freed = fileBytes() - bytes;
        return freed >= LARGE_GAIN_BYTES
                || (freed >= MIN_GAIN_BYTES && 4 * freed >= fileBytes())
                || (fills(fileBytes(), 80) && 10 * freed >= fileBytes());
    }

    public Optional<Usage> usage() {
        return vitals().contents().usage();
    }

    public Optional<Long> metric(Metric metric) {
        return vitals().latest().flatMap(sample -> sample.of(metric));
    }

    private Vitals vitals() {
        return seen.exam().of(endpoint()).orElse(Vitals.NONE);
    }

    /// A defragmentation keeps its member blocked until every such reader has finished.
    public boolean sendsSnapshot() {
        return metric(Metric.SNAPSHOTS_BEGUN).orElse(0L)
                > metric(Metric.SNAPSHOTS_ENDED).orElse(0L);
    }

    /// The free bytes on its data disk; empty if the disk cannot be seen.
    public Optional<Long> diskBytes() {
        return seen.facts(endpoint().address())
                .filter(facts ->
                        facts.data().filter(HostView.DataDirectory::hasMember).isPresent())
                .map(HostView.Facts::freeBytes);
    }

    /// The old file goes only when the new one is complete.
    public static long diskNeededFor(long usedBytes) {
        return usedBytes + usedBytes / 10 + SPARE_BYTES;
    }

    /// Estimates how long the member is blocked while it copies this much. Its own earlier defragmentations count
    /// where they were slower than an ordinary disk, and without any those of the others. So a run learns from its
    /// first member that the probe would kill the second.
    public Duration pauseFor(long bytes) {
        var keys = metric(Metric.KEYS).orElse(0L);
        var history =
                Math.max(0, view.status().revision() - metric(Metric.COMPACTED).orElse(Long.MAX_VALUE));
        var share = Math.min(1, bytes / (double) Math.max(1, usedBytes()));
        // A restore may let revisions jump, so their number alone proves no entries.
        var revisions = Math.min(bytes / 64, Math.max(keys, Math.round((keys + history) * share)));
        var usual = BASE_PAUSE.toMillis() + 1000 * bytes / BYTES_PER_SECOND + 1000 * revisions / REVISIONS_PER_SECOND;
        var own = vitals().latest().flatMap(MemberDatabase::meanDefragMillis);
        var others = seen.exam().latestSamples().flatMap(other -> meanDefragMillis(other).stream());
        var earlier = own.or(() -> others.max(Long::compare)).orElse(0L);
        return Duration.ofMillis(Math.clamp(earlier, usual, MAX_SLOWDOWN * usual));
    }

    private static Optional<Long> meanDefragMillis(Metrics sample) {
        return sample.of(Metric.DEFRAGS)
                .filter(count -> count > 0)
                .map(count -> 1000 * sample.of(Metric.DEFRAG_SECONDS).orElse(0L) / count);
    }

    /// Where the host cannot be seen, any etcd of Kubernetes may be a pod of kubeadm.
    public Optional<PauseLimit> findExceededLimit(Duration pause) {
        var pod = seen.pod(endpoint().address());
        if (pod.isPresent()) {
            return pod.get()
                    .template()
                    .liveness()
                    .filter(limit -> pause.multipliedBy(2).compareTo(limit) > 0)
                    .map(_ -> PauseLimit.POD_PROBE);
        }
        var hasKubelet = seen.facts(endpoint().address())
                .map(facts -> switch (facts.owner()) {
                    case HostView.Unit(var unit) -> unit.supervisor() instanceof StaticPod;
                    case HostView.Foreign(var name, _) -> name.contains("kubelet");
                    case HostView.Pod _, HostView.Nobody _ -> false;
                })
                .orElseGet(() -> servesKubernetes(seen).orElse(false));
        return Distribution.detect(seen.hosts())
                .or(() -> seen.exam().manager())
                .flatMap(PauseLimit::of)
                .or(() -> Optional.of(PauseLimit.KUBEADM).filter(_ -> hasKubelet))
                .filter(limit -> limit.isReachedBy(pause));
    }
}
