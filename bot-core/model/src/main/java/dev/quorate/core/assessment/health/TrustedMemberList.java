package dev.quorate.core.assessment.health;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.MemberLocator;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.UnitUrls;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/// The one answer to "who are the members?". Without a quorum the list of the furthest copy counts, whether its member
/// answers or only its database can be read. If that copy has no usable list, the next one's counts.
///
/// - `members`: empty if no list is known
/// - `source`: the copy that the list is from; empty with a quorum
public record TrustedMemberList(List<Member> members, Optional<Copy> source) {
    public static TrustedMemberList of(ClusterState seen) {
        return ignoringHosts(Set.of(), seen);
    }

    /// Leaves out the lists on these hosts.
    public static TrustedMemberList ignoringHosts(Set<Address> givenUp, ClusterState seen) {
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear) {
            return new TrustedMemberList(clear.members(), Optional.empty());
        }
        var hosts = seen.addresses().stream()
                .filter(host -> !givenUp.contains(host)
                        && !new RetiredHosts(seen).seemsRetired(host)
                        && !new RetiredHosts(seen).isRetiredByPlan(host)
                        && isOfThisCluster(host, seen))
                .toList();
        return Copy.furthestFirst(hosts, host -> Copy.on(host, seen)).stream()
                .map(host -> new TrustedMemberList(
                        readReportedList(host, seen).orElseGet(() -> readStoredList(host, seen)), Copy.on(host, seen)))
                .filter(known -> !known.members().isEmpty())
                .findFirst()
                .orElse(new TrustedMemberList(List.of(), Optional.empty()));
    }

    /// A disk of another cluster has another list. If its past ids are unknown, the cluster that answers counts.
    private static boolean isOfThisCluster(Address host, ClusterState seen) {
        var id = Copy.on(host, seen).flatMap(Copy::cluster);
        if (seen.lineage().current().isPresent()) {
            return id.filter(seen.lineage()::knows).isPresent();
        }
        var answering = seen.answered().stream().map(view -> view.status().clusterId());
        return seen.answered().isEmpty() || answering.map(Optional::of).anyMatch(id::equals);
    }

    /// Whether the list proves that this member was removed. A list that is behind the member's data, or that of a
    /// stranger, proves nothing.
    public boolean provesRemoval(MemberId member, Optional<Copy> data) {
        return !members.isEmpty()
                && members.stream().noneMatch(listed -> listed.id().equals(member))
                && source.filter(list -> data.filter(own -> list.lacksCommittedOf(own)
                                        || !(own.cluster().equals(list.cluster()) || own.isOutdatedBy(list)))
                                .isPresent())
                        .isEmpty();
    }

    private static Optional<List<Member>> readReportedList(Address host, ClusterState seen) {
        return seen.answered().stream()
                .filter(view -> seen.nameOf(view).equals(host))
                .map(view -> view.reading() instanceof EndpointView.NotCurrent(_, var listed)
                        ? listed
                        : List.<Member>of())
                .filter(listed -> !listed.isEmpty())
                .map(new AdvertisedClientUrls(seen)::locate)
                .findFirst();
    }

    /// A list without its own member is that of a snapshot if no election has followed. Otherwise the member was
    /// removed.
    private static List<Member> readStoredList(Address host, ClusterState seen) {
        var entries = seen.database(host).map(DatabaseEnd::members).orElse(List.of());
        var hasRun = seen.data(host)
                .flatMap(HostView.DataDirectory::end)
                .filter(end -> end.term() > 1)
                .isPresent();
        return hasRun || entries.stream().anyMatch(entry -> holdsWalOf(host, entry, seen))
                ? assignToHosts(entries, seen)
                : List.of();
    }

    /// Up to etcd 3.5 a database may keep removed members, so each host gets one entry at most: that of its log, or
    /// else one with its peer URL. An entry that fits no host counts only while a host is unobserved that it may
    /// belong to.
    private static List<Member> assignToHosts(List<StoredMembers.One> entries, ClusterState seen) {
        var configured = seen.endpoints().stream().map(view -> view.endpoint().address());
        var hosts =
                Stream.concat(seen.addresses().stream(), configured).distinct().toList();
        var left = new ArrayList<>(entries);
        var placed = new LinkedHashMap<Address, Member>();
        List<BiPredicate<Address, StoredMembers.One>> rules = List.of(
                (host, entry) -> holdsWalOf(host, entry, seen),
                (host, entry) -> advertisesPeerUrl(host, entry, seen),
                (host, entry) -> seen.facts(host).isEmpty()
                        && hosts.stream().noneMatch(other -> advertisesPeerUrl(other, entry, seen)));
        for (var rule : rules) {
            for (var host : hosts) {
                left.stream()
                        .filter(entry -> !placed.containsKey(host) && rule.test(host, entry))
                        .findFirst()
                        .ifPresent(entry -> {
                            left.remove(entry);
                            placed.put(host, toMember(entry, host, seen));
                        });
            }
        }
        return placed.values().stream().sorted().toList();
    }

    private static boolean holdsWalOf(Address host, StoredMembers.One entry, ClusterState seen) {
        return seen.wal(host).filter(log -> log.member().equals(entry.id())).isPresent();
    }

    private static boolean advertisesPeerUrl(Address host, StoredMembers.One entry, ClusterState seen) {
        var url = Url.parse(entry.peerUrl());
        var advertised = seen.unit(host).stream()
                .flatMap(unit -> UnitUrls.of(unit, "ETCD_INITIAL_ADVERTISE_PEER_URLS").stream());
        return url.isPresent()
                && (url.get().host().equalsIgnoreCase(host.value()) || advertised.anyMatch(url.get()::equals));
    }

    /// The entry has no name, so its id stands for that. The client URL says on which host the member was found.
    private static Member toMember(StoredMembers.One entry, Address host, ClusterState seen) {
        var like = seen.endpoints().getFirst().endpoint();
        var client = new Url(like.scheme(), host.value(), like.port());
        var peer = Url.parse(entry.peerUrl()).orElse(client);
        return Member.of(entry.id(), entry.id().hex(), List.of(peer), List.of(client), entry.learner());
    }

    /// Returns the hosts of the voters. If no list is known, the endpoints stand for them, except those that answer as
    /// learners.
    public static List<Address> voterHosts(ClusterState seen) {
        var hosts = seen.endpoints().stream().map(seen::nameOf).toList();
        var unpaired = MemberLocator.of(seen).listUnpaired().iterator();
        var voters = new ArrayList<Address>();
        for (var member : of(seen).members()) {
            if (member.voter()) {
                voters.add(Stream.concat(hosts.stream(), seen.addresses().stream())
                        .filter(member::isCalled)
                        .findFirst()
                        .orElseGet(() -> unpaired.hasNext() ? seen.nameOf(unpaired.next()) : member.address()));
            }
        }
        if (!voters.isEmpty()) {
            return List.copyOf(voters);
        }
        var possible = hosts.stream()
                .filter(host -> seen.findAnswerAt(host)
                        .filter(view -> view.status().learner())
                        .isEmpty())
                .toList();
        return possible.isEmpty() ? hosts : possible;
    }
}
