package dev.quorate.core.detect.facts;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.plan.Target;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the host that somebody means, also without a quorum, when there is no member list to look in.
public final class HostFinder {
    private HostFinder() {}

    /// `word` is an address, a host's own name, a member's name or its hex id.
    public static Optional<Address> find(ClusterState seen, Target target) {
        return findAll(seen, target).findFirst();
    }

    /// Returns every host that the word can mean, for an answer that must not guess. A host's address means only it.
    public static List<Address> findMeant(ClusterState seen, Target target) {
        var hosts = findAll(seen, target).distinct().toList();
        return !hosts.isEmpty() && hosts.getFirst().value().equalsIgnoreCase(target.word())
                ? List.of(hosts.getFirst())
                : hosts;
    }

    private static Stream<Address> findAll(ClusterState seen, Target target) {
        var word = target.word();
        var id = MemberId.parse(word.replaceFirst("^0x", ""));
        var listed = listedMembers(seen)
                .filter(member -> member.isCalled(new Address(word))
                        || member.name().equalsIgnoreCase(word)
                        || id.equals(Optional.of(member.id())))
                .map(member -> new Address(member.where()));
        var onHosts = seen.hosts().stream()
                .filter(host -> hasNameOrId(host, word, id))
                .map(HostView::address);
        var byAddress = knownHosts(seen).filter(host -> host.value().equalsIgnoreCase(word));
        var byEndpoint = seen.endpoints().stream()
                .filter(view -> view.endpoint().isMeantBy(word))
                .map(seen::nameOf);
        return Stream.of(byAddress, byEndpoint, listed, onHosts).flatMap(hosts -> hosts);
    }

    private static boolean hasNameOrId(HostView host, String word, Optional<MemberId> id) {
        var names = Stream.of(
                host.seen().map(HostView.Facts::hostName),
                host.unit().map(HostView.UnitFacts::memberName),
                host.pod().flatMap(PodFacts::status).flatMap(PodFacts.Status::node));
        var wal = host.wal();
        return names.flatMap(Optional::stream).anyMatch(word::equalsIgnoreCase)
                || (id.isPresent() && id.equals(wal.map(WalIdentity::member)));
    }

    public static Stream<Address> knownHosts(ClusterState seen) {
        return Stream.concat(
                seen.hosts().stream().map(HostView::address),
                seen.endpoints().stream().map(seen::nameOf));
    }

    /// Without a quorum, these are the lists of all members that answer.
    public static Stream<Member> listedMembers(ClusterState seen) {
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear) {
            return clear.members().stream();
        }
        return seen.answered().stream().flatMap(view -> seen.addLabels(view.listedMembers()).stream());
    }
}
