package dev.quorate.core.observe;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.MemberQuota;
import dev.quorate.core.assessment.members.BlockedMember;
import dev.quorate.core.assessment.members.MemberDatabase;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.MetricsUrls;
import dev.quorate.core.cluster.keys.Contents;
import dev.quorate.core.cluster.keys.Contents.Followers;
import dev.quorate.core.cluster.keys.Usage;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.port.KeyWorkQueue;
import dev.quorate.core.remedy.OpenRun;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Adds to an observation what compacting and defragmenting depend on. It needs no login on any host.
record DatabaseReader(ClusterReader cluster) {
    private static final Duration METRICS_DEADLINE = Duration.ofSeconds(2);

    private static final Duration KEY_HISTORY_DEADLINE = Duration.ofSeconds(3);

    /// Somebody who asks what fills the database waits for a snapshot of any size.
    private static final Duration ANSWER_DEADLINE = Duration.ofMinutes(20);

    /// A plan can do without. Writes may be refused while it is made, so it waits only for a database that is not far
    /// beyond etcd's default quota.
    private static final Duration PLAN_DEADLINE = Duration.ofSeconds(40);

    private static final long MAX_BYTES_FOR_PLAN = 2560L << 20;

    /// Adds the metrics, and what fills the database if that can be read while a plan is made.
    ClusterState withUsageIfQuick(ClusterState seen, KeyWorkQueue.Asker keyWork) throws InterruptedException {
        var sampled = withMetrics(seen);
        var source = chooseUsageSource(sampled).filter(one -> one.fileBytes() <= MAX_BYTES_FOR_PLAN);
        return source.isPresent() ? withUsage(source.get(), PLAN_DEADLINE, keyWork) : sampled;
    }

    /// Adds the metrics of the members that answer, if some unit does not show its quota.
    ClusterState withQuotaMetrics(ClusterState seen) {
        if (!MemberQuota.isAnyUnknown(seen)) {
            return seen;
        }
        var read = seen.answered().stream()
                .filter(view -> isV3(view) && !view.status().learner())
                .filter(view ->
                        seen.exam().of(view.endpoint()).flatMap(Vitals::latest).isEmpty())
                .map(view -> Map.entry(view.endpoint(), readVitals(view, seen)))
                .toList();
        return withVitals(seen, read);
    }

    /// While a member is down, only the cluster's version shows whether an upgrade is under way.
    ClusterState withClusterVersion(ClusterState seen) {
        return seen.answered().stream()
                .filter(view -> !isWhole(seen) && isV3(view))
                .max(Comparator.comparingLong(view -> view.status().appliedIndex()))
                .map(view -> withVitals(seen, List.of(Map.entry(view.endpoint(), readVitals(view, seen)))))
                .orElse(seen);
    }

    /// Adds what Raft on the leader says of the members, if one of them is not healthy. Beside a stray host, each of
    /// the two clusters has a leader.
    ClusterState withFollowers(ClusterState seen) {
        if (isWhole(seen)) {
            return seen;
        }
        var read = seen.answered().stream()
                .filter(view -> view.isServing() && view.status().isLeader())
                .map(EndpointView::endpoint)
                .filter(url -> knownContents(url, seen)
                        .followers()
                        .filter(Followers::isRead)
                        .isEmpty())
                .map(url -> {
                    var fresh = cluster.etcd().readVitals(url, Set.of(Vitals.Part.FOLLOWERS), METRICS_DEADLINE);
                    var contents = knownContents(url, seen)
                            .withFollowers(fresh.contents().followers().orElse(Followers.UNREAD));
                    return Map.entry(url, seen.exam().of(url).orElse(fresh).withContents(contents));
                })
                .toList();
        return withVitals(seen, read);
    }

    private static boolean isWhole(ClusterState seen) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && health.members().stream().allMatch(health::healthy);
    }

    /// Adds what fills the database, unless a snapshot would be in the way of a run or a defragmentation.
    ClusterState withUsage(ClusterState seen, KeyWorkQueue.Asker keyWork) throws InterruptedException {
        var sampled = withMetrics(seen);
        var source = chooseUsageSource(sampled);
        return source.isPresent() ? withUsage(source.get(), ANSWER_DEADLINE, keyWork) : sampled;
    }

    /// Adds what the history of one member shows of the number of keys. Prefers a follower, because counting is work.
    ClusterState withKeyHistory(ClusterState seen) {
        return seen.answered().stream()
                .filter(view -> view.isServing() && isV3(view))
                .min(Comparator.comparing(view -> view.status().isLeader()))
                .map(view -> withContents(seen, view.endpoint(), Vitals.Part.KEY_HISTORY, KEY_HISTORY_DEADLINE))
                .orElse(seen);
    }

    ClusterState withMetrics(ClusterState seen) throws InterruptedException {
        var read = BatchRunner.mapAllInParallel(
                seen.endpoints(), view -> Map.entry(view.endpoint(), readVitals(view, seen)));
        return withVitals(
                seen.withExam(seen.exam().withManager(cluster.inventory().manager())), read);
    }

    private Vitals readVitals(EndpointView view, ClusterState seen) {
        var url = view.endpoint();
        var other = view instanceof EndpointView.Answered ? Vitals.Part.KUBERNETES : Vitals.Part.CONNECTION;
        var fresh = cluster.etcd().readVitals(url, Set.of(Vitals.Part.METRICS, other), METRICS_DEADLINE);
        var samples = fresh.samples().isEmpty() ? readMetricsUrls(url, seen) : fresh.samples();
        return seen.exam()
                .of(url)
                .map(known -> known.clientPort() instanceof Contact.Untried ? known.completedBy(fresh) : known)
                .orElse(fresh)
                .withSamples(samples)
                .withContents(knownContents(url, seen).completedBy(fresh.contents()));
    }

    private List<Metrics> readMetricsUrls(Url endpoint, ClusterState seen) {
        return seen.unit(endpoint.address()).stream()
                .flatMap(unit -> MetricsUrls.of(unit).reachedAt(endpoint.host()).stream())
                .flatMap(url ->
                        cluster
                                .etcd()
                                .readVitals(url, Set.of(Vitals.Part.METRICS), METRICS_DEADLINE)
                                .samples()
                                .stream())
                .toList();
    }

    /// Prefers a follower, because sending a snapshot puts load on the member.
    private static Optional<MemberDatabase> chooseUsageSource(ClusterState seen) {
        var running = seen.exam().underWay().filter(run -> run.state() == OpenRun.State.RUNNING);
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                        && health.isAll(Generation.V3)
                        && BlockedMember.endpoints(seen).isEmpty()
                        && running.isEmpty()
                ? MemberDatabase.ofVoters(seen, health).stream()
                        .min(Comparator.comparing(one -> one.member().id().equals(health.leader())))
                : Optional.empty();
    }

    private ClusterState withUsage(MemberDatabase source, Duration deadline, KeyWorkQueue.Asker keyWork)
            throws InterruptedException {
        try {
            return keyWork.run(
                    deadline, () -> withContents(source.seen(), source.endpoint(), Vitals.Part.USAGE, deadline));
        } catch (IOException e) {
            var unread = Optional.<Usage>of(new Usage.Unread(IoErrorText.describe(e)));
            return withContents(source.seen(), source.endpoint(), Contents.UNKNOWN.withUsage(unread));
        }
    }

    private ClusterState withContents(ClusterState seen, Url endpoint, Vitals.Part part, Duration deadline) {
        return withContents(
                seen,
                endpoint,
                cluster.etcd().readVitals(endpoint, Set.of(part), deadline).contents());
    }

    private static ClusterState withContents(ClusterState seen, Url endpoint, Contents read) {
        var known = seen.exam().of(endpoint).orElse(Vitals.NONE);
        var completed = known.withContents(known.contents().completedBy(read));
        return read.equals(Contents.UNKNOWN) ? seen : withVitals(seen, List.of(Map.entry(endpoint, completed)));
    }

    private static boolean isV3(EndpointView.Answered view) {
        return view.status().version().generation() == Generation.V3;
    }

    private static Contents knownContents(Url endpoint, ClusterState seen) {
        return seen.exam().of(endpoint).map(Vitals::contents).orElse(Contents.UNKNOWN);
    }

    private static ClusterState withVitals(ClusterState seen, List<Map.Entry<Url, Vitals>> read) {
        var all = new HashMap<>(seen.exam().endpoints());
        read.forEach(one -> all.put(one.getKey(), one.getValue()));
        return seen.withExam(seen.exam().withEndpoints(all));
    }
}
