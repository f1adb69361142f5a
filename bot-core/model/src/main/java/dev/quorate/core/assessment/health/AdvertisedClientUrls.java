package dev.quorate.core.assessment.health;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.MemberLocator;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What members advertise to clients. etcd checks none of it, and the bot never dials it.
public record AdvertisedClientUrls(ClusterState seen) {

    /// Returns all that etcd lists for this member.
    public List<Url> advertisedBy(Member member) {
        return seen.answered().stream()
                .flatMap(view -> view.currentMembers().stream())
                .filter(listed -> listed.id().equals(member.id()))
                .findFirst()
                .orElse(member)
                .clientUrls();
    }

    /// Whether the cluster has never heard from this member. A founder has a name before its first start, and only
    /// lacks client URLs. That shows nothing where members advertise none that Quorate can parse.
    public boolean isNeverStarted(Member member) {
        var areAdvertised = seen.servingEndpoints().stream()
                .flatMap(view -> view.currentMembers().stream()
                        .filter(one -> one.id().equals(view.status().memberId())))
                .noneMatch(own -> own.clientUrls().isEmpty());
        return !member.started()
                || (areAdvertised
                        && seen.answeringAs(member.id()).isEmpty()
                        && advertisedBy(member).isEmpty());
    }

    /// Returns the members with the client URLs that tell on which host each of them is, and with a label if they
    /// share it.
    List<Member> locate(List<Member> members) {
        var located = members.stream()
                .map(member -> {
                    var own = findOwnUrls(member, members);
                    return own.equals(member.clientUrls())
                            ? member
                            : member.withClientUrls(own).withLabel(Optional.empty());
                })
                .toList();
        return seen.addLabels(located);
    }

    /// A member with etcd's default peer URL, which is on localhost, is where it answers. URLs that lead to another
    /// member's host, as after a copy of its settings, are left out: two members would seem to be on that host.
    private List<Url> findOwnUrls(Member member, List<Member> members) {
        var isPeerLocal = member.peerUrls().stream()
                .limit(1)
                .anyMatch(url -> url.address().isLocal());
        var endpoint = seen.answeringAs(member.id())
                .map(EndpointView.Answered::endpoint)
                .orElse(null);
        if (isPeerLocal
                && endpoint != null
                && !MemberLocator.isShared(endpoint, seen.endpoints())
                && Stream.concat(Stream.of(endpoint), member.clientUrls().stream())
                        .anyMatch(url -> !url.address().isLocal())) {
            return List.of(endpoint);
        }
        return member.clientUrls().stream()
                .filter(url -> !isHostOfAnother(url.address(), member, members))
                .toList();
    }

    private boolean isHostOfAnother(Address host, Member member, List<Member> members) {
        return !member.hasPeerUrlAt(host)
                && members.stream().anyMatch(other -> other.hasPeerUrlAt(host))
                && !host.isLocal()
                && seen.answeringAs(member.id())
                        .filter(view -> view.endpoint().address().equals(host))
                        .isEmpty();
    }
}
