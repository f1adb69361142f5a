package dev.quorate.core.observe;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.cluster.StoredMembers;
import dev.quorate.core.port.Clock;
import dev.quorate.core.upgrade.Answer;
import dev.quorate.core.upgrade.Release;
import dev.quorate.core.upgrade.UpgradeCheck;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Looks at a cluster to determine whether an upgrade will work. If the members' databases matter, they are requested
/// one at a time, because each member must read its whole database for that.
public record UpgradeLook(ClusterReader cluster, Clock clock) {
    private static final Duration DEADLINE = Duration.ofSeconds(20);
    /// The transfer rate of a slow connection.
    private static final long BYTES_A_SECOND = 4 << 20;

    /// Above this size people are told that reading takes a while.
    private static final long MUCH = 512L << 20;

    /// What was seen, and what comes of it.
    public record Seen(ClusterState state, Answer answer) {}

    /// - `waitNotice`: receives a sentence for the user if the answer will take a while
    public Seen at(Release to, Consumer<String> waitNotice) throws InterruptedException {
        var seen = new Observer(cluster, clock).look(List.of());
        var read = UpgradeCheck.toRead(seen, to).stream()
                .flatMap(member -> seen.answeringAs(member.id()).stream())
                .toList();
        var bytes = read.stream().mapToLong(view -> view.status().dbBytes()).sum();
        if (bytes > MUCH) {
            waitNotice.accept("I am reading the member lists from " + read.size() + " databases (" + (bytes >> 20)
                    + " MiB). That may take minutes.");
        }
        return new Seen(seen, new UpgradeCheck(seen, to, stored(read)).answer());
    }

    static Duration deadline(EndpointView.Answered view) {
        return DEADLINE.plusSeconds(view.status().dbBytes() / BYTES_A_SECOND);
    }

    private Map<MemberId, StoredMembers> stored(List<EndpointView.Answered> views) {
        var stored = new HashMap<MemberId, StoredMembers>();
        views.forEach(
                view -> stored.put(view.status().memberId(), cluster.etcd().members(view.endpoint(), deadline(view))));
        return stored;
    }
}
