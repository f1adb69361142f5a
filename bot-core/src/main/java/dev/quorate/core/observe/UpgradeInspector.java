package dev.quorate.core.observe;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.cluster.StoredMembers;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.upgrade.TargetRelease;
import dev.quorate.core.upgrade.UpgradeCheck;
import dev.quorate.core.upgrade.UpgradeVerdict;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Determines whether an upgrade will work. If the members' databases matter, they are requested
/// one at a time, because each member must read its whole database for that.
public record UpgradeInspector(EtcdReader etcd) {
    private static final Duration DEADLINE = Duration.ofSeconds(20);
    /// The transfer rate of a slow connection.
    private static final long BYTES_PER_SECOND = 4 << 20;

    /// Above this size people are told that reading takes a while.
    private static final long WAIT_NOTICE_BYTES = 512L << 20;

    /// - `waitNotice`: receives a sentence for the user if the answer will take a while
    public UpgradeVerdict checkUpgrade(ClusterState seen, TargetRelease to, Consumer<String> waitNotice) {
        var read = UpgradeCheck.membersToRead(seen, to).stream()
                .flatMap(member -> seen.answeringAs(member.id()).stream())
                .toList();
        var bytes = read.stream().mapToLong(view -> view.status().dbBytes()).sum();
        if (bytes > WAIT_NOTICE_BYTES) {
            waitNotice.accept("I am reading the member lists from " + read.size() + " databases ("
                    + Amounts.bytes(bytes) + "). That may take minutes.");
        }
        return new UpgradeCheck(seen, to, readStoredMembers(read)).judge();
    }

    static Duration readDeadline(EndpointView.Answered view) {
        return DEADLINE.plusSeconds(view.status().dbBytes() / BYTES_PER_SECOND);
    }

    private Map<MemberId, StoredMembers> readStoredMembers(List<EndpointView.Answered> views) {
        var stored = new HashMap<MemberId, StoredMembers>();
        views.forEach(view ->
                stored.put(view.status().memberId(), etcd.readStoredMembers(view.endpoint(), readDeadline(view))));
        return stored;
    }
}
