package dev.quorate.host;

import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.members.Genesis;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// Computes in advance the member and cluster ids that a restore must write into its log. The host compares them
/// before the restored data gets its final name.
final class RestoredIdCalculator {
    private RestoredIdCalculator() {}

    /// Returns the ids. Empty if etcd would refuse the list, or if the member is not in it with its peer URL.
    static Optional<WalIdentity> computeIds(Action.RestoreData restore) {
        return parseFounders(restore.initialCluster())
                .filter(founders -> founders.stream()
                        .anyMatch(one -> one.name().equals(restore.memberName())
                                && one.peerUrls().contains(restore.peerUrl())))
                .flatMap(founders -> Genesis.of(restore.token(), founders))
                .flatMap(genesis -> Optional.ofNullable(genesis.memberIds().get(restore.memberName()))
                        .map(member -> new WalIdentity(member, genesis.clusterId())));
    }

    /// Parses `NAME=URL,...`, where a name with several URLs appears several times.
    private static Optional<List<Genesis.Founder>> parseFounders(String list) {
        var byName = new LinkedHashMap<String, List<Url>>();
        for (var entry : list.split(",", -1)) {
            var sign = entry.indexOf('=');
            var url = sign < 1 ? Optional.<Url>empty() : Url.parse(entry.substring(sign + 1));
            if (url.isEmpty()) {
                return Optional.empty();
            }
            byName.computeIfAbsent(entry.substring(0, sign), _ -> new ArrayList<>())
                    .add(url.get());
        }
        return Optional.of(byName.entrySet().stream()
                .map(one -> new Genesis.Founder(one.getKey(), one.getValue()))
                .toList());
    }
}
