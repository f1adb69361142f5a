package dev.quorate.core.observe;

import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.upgrade.TargetRelease;
import dev.quorate.core.upgrade.UpgradeCheck;
import dev.quorate.core.upgrade.UpgradeVerdict;
import dev.quorate.core.upgrade.V2Use;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// Determines whether an upgrade will work. If the members' databases matter, they are requested
/// one at a time, because each member must read its whole database for that.
public record UpgradeInspector(ClusterReader cluster) {
    private static final Duration DEADLINE = Duration.ofSeconds(20);
    /// The transfer rate of a slow connection.
    private static final long BYTES_PER_SECOND = 4 << 20;

    /// Above this size people are told that reading takes a while.
    private static final long WAIT_NOTICE_BYTES = 512L << 20;

    /// - `waitNotice`: receives a sentence for the user if the answer will take a while
    public UpgradeVerdict checkUpgrade(ClusterState seen, TargetRelease to, Consumer<String> waitNotice)
            throws InterruptedException {
        var read = UpgradeCheck.membersToRead(seen, to).stream()
                .flatMap(member -> seen.answeringAs(member.id()).stream())
                .toList();
        var bytes = read.stream().mapToLong(view -> view.status().dbBytes()).sum();
        if (bytes > WAIT_NOTICE_BYTES) {
            waitNotice.accept("I am reading the member lists from " + read.size() + " databases ("
                    + Amounts.bytes(bytes) + "). That may take minutes.");
        }
        var v2 = UpgradeCheck.dropsV2Store(seen, to) ? readV2Use(seen) : V2Use.UNREAD;
        return new UpgradeCheck(seen, to, readStoredMembers(read), v2).judge();
    }

    /// Where the v2 API is off, only the members' files show keys that are left.
    private V2Use readV2Use(ClusterState seen) throws InterruptedException {
        var serving = seen.answered().stream()
                .filter(view -> !view.status().v2().equals(V2Store.OFF))
                .map(EndpointView::endpoint)
                .toList();
        var metrics = new HashMap<Address, Metrics>();
        for (var endpoint : serving) {
            cluster.etcd()
                    .readVitals(endpoint, Set.of(Vitals.Part.METRICS), DEADLINE)
                    .latest()
                    .ifPresent(sample -> metrics.put(seen.nameOf(endpoint), sample));
        }
        var probes = TrustedMemberList.voterHosts(seen).stream()
                .filter(host -> serving.isEmpty() && seen.unit(host).isPresent())
                .<Probe>flatMap(host -> seen.data(host).stream().map(data -> new Probe.WithoutV2(host, data.path())))
                .toList();
        var leftovers = new HashMap<Address, Probe.Result>();
        new PreflightRunner(cluster.etcd(), cluster.hosts())
                .probe(probes)
                .forEach((probe, result) -> leftovers.put(probe.host(), result));
        return new V2Use(metrics, leftovers);
    }

    static Duration readDeadline(EndpointView.Answered view) {
        return DEADLINE.plusSeconds(view.status().dbBytes() / BYTES_PER_SECOND);
    }

    private Map<MemberId, StoredMembers> readStoredMembers(List<EndpointView.Answered> views) {
        var stored = new HashMap<MemberId, StoredMembers>();
        views.forEach(view -> stored.put(
                view.status().memberId(), cluster.etcd().readStoredMembers(view.endpoint(), readDeadline(view))));
        return stored;
    }
}
