package dev.quorate.core.cluster;

import java.util.List;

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

    /// Leaves out the client URLs that lead to another member's host, as after a copy of its settings. With them, two
    /// members would seem to be on that host.
    List<Member> dropForeignUrls(List<Member> members) {
        return members.stream().map(member -> dropForeignUrls(member, members)).toList();
    }

    private Member dropForeignUrls(Member member, List<Member> members) {
        var own = member.clientUrls().stream()
                .filter(url -> !isHostOfAnother(url.address(), member, members))
                .toList();
        return own.equals(member.clientUrls())
                ? member
                : new Member(member.id(), member.name(), member.peerUrls(), own, member.learner());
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
