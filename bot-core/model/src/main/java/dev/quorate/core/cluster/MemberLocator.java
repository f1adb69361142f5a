package dev.quorate.core.cluster;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Says which member is behind an endpoint, and what both are called. Usually the host answers both questions. On a
/// laptop the members share a host, and behind the published ports of containers the endpoints do.
///
/// It must not ask for the cluster's health, which depends on it.
public record MemberLocator(List<EndpointView> views, List<Member> members, Examination exam) {
    private static final Set<String> LOOPBACK_NAMES = Set.of("localhost", "127.0.0.1", "::1");

    /// Uses the list of a member that answers, and without one the members that have answered before.
    public static MemberLocator of(ClusterState seen) {
        var current = seen.answered().stream().map(EndpointView.Answered::currentMembers);
        var stale = seen.answered().stream().map(EndpointView.Answered::listedMembers);
        var members = Stream.concat(current, stale)
                .filter(list -> !list.isEmpty())
                .findFirst()
                .orElseGet(() -> seen.endpoints().stream()
                        .flatMap(view -> findRemembered(view).stream())
                        .distinct()
                        .toList());
        return new MemberLocator(seen.endpoints(), members, seen.exam());
    }

    /// Returns empty if several members fit.
    Optional<Member> findMember(EndpointView view) {
        return findByEvidence(view).or(() -> findByElimination(view));
    }

    boolean isGuessed(EndpointView view) {
        return findByEvidence(view).isEmpty() && findByElimination(view).isPresent();
    }

    private Optional<Member> findByEvidence(EndpointView view) {
        if (view instanceof EndpointView.Answered answered) {
            return findOnly(
                    members, member -> member.id().equals(answered.status().memberId()));
        }
        var url = view.endpoint();
        var absent = members.stream().filter(member -> !isAnswering(member)).toList();
        var remembered = findRemembered(view)
                .flatMap(last -> findOnly(absent, member -> member.id().equals(last.id())));
        var known = remembered.or(() -> findByClientUrl(url, absent));
        if (!isShared(url, views)) {
            return known.or(() -> findOnly(members, member -> member.isAt(url.address())));
        }
        return known.or(() -> findOnly(members, member -> member.hasPeerUrlAt(url.address()))
                .filter(member -> mayBePortOf(member, view)));
    }

    /// The only member on a host may have several ports. But a silent one may also be that of a former neighbor.
    private boolean mayBePortOf(Member member, EndpointView silent) {
        var url = silent.endpoint();
        return findRemembered(silent)
                .map(last -> last.id().equals(member.id()) || last.peerUrls().equals(member.peerUrls()))
                .orElseGet(() -> !isAnswering(member)
                        || findByClientUrl(url, List.of(member)).isPresent()
                        || Url.USUAL_PORTS.containsAll(listPortsOn(url.host())));
    }

    /// Pairs the only silent port with the only member that is missing, unless another member has answered there.
    private Optional<Member> findByElimination(EndpointView view) {
        var url = view.endpoint();
        var silent = views.stream().filter(EndpointView.Silent.class::isInstance);
        return silent.toList().equals(List.of(view))
                        && isShared(url, views)
                        && findRemembered(view).isEmpty()
                ? findOnly(members, member -> !isAnswering(member) && mayBeAt(url, member))
                        .filter(this::mayBeDown)
                : Optional.empty();
    }

    /// A member to which its peers are connected may just have no endpoint.
    private boolean mayBeDown(Member absent) {
        return !exam.hasActivePeers(absent).orElse(false);
    }

    /// Returns the silent endpoints that belong to the absent members, if it is only unknown which to which.
    public List<EndpointView> listUnpaired() {
        if (!isAnyShared(views)) {
            return List.of();
        }
        var paired = views.stream().flatMap(view -> findMember(view).stream()).toList();
        var absent = members.stream()
                .filter(member -> member.started() && !paired.contains(member))
                .toList();
        var unpaired = views.stream()
                .filter(view -> view instanceof EndpointView.Silent silent
                        && silent.lastMember().isEmpty()
                        && findMember(view).isEmpty())
                .toList();
        return absent.size() == unpaired.size() && absent.stream().allMatch(this::mayBeDown) ? unpaired : List.of();
    }

    /// A member that advertises another port of this host is not behind this one, unless all advertise that port.
    private boolean mayBeAt(Url url, Member absent) {
        var isOnOtherPort = absent.clientUrls().stream()
                .filter(own -> isSameHost(own.host(), url.host()))
                .anyMatch(own -> findByClientUrl(own, members).isPresent());
        return absent.started() && !isOnOtherPort;
    }

    private static Optional<Member> findByClientUrl(Url url, List<Member> candidates) {
        return findOnly(
                candidates,
                member -> member.clientUrls().stream()
                        .anyMatch(own -> own.port() == url.port() && isSameHost(own.host(), url.host())));
    }

    /// Returns the name of its member. If that is unknown, the endpoint stands for it.
    Address nameOf(EndpointView view) {
        var url = view.endpoint();
        var member = findMember(view).map(this::addLabel);
        if (isShared(url, views)) {
            return member.map(Member::address).orElseGet(() -> withPort(url));
        }
        return member.flatMap(Member::label).orElse(url.address());
    }

    /// Returns the member with a label, if its host does not tell it from the others.
    Member addLabel(Member member) {
        if (!sharesHost(member)) {
            return member;
        }
        var endpoint = views.stream()
                .filter(view -> findByEvidence(view).map(Member::id).equals(Optional.of(member.id())))
                .map(EndpointView::endpoint);
        var advertised = member.clientUrls().stream()
                .filter(url -> findByClientUrl(url, members).isPresent());
        var isNameUsable = Address.isValid(member.name())
                && findOnly(members, other -> other.name().equalsIgnoreCase(member.name()))
                        .isPresent();
        return member.labeledAs(Stream.concat(endpoint, advertised)
                .findFirst()
                .filter(this::canBeTyped)
                .map(MemberLocator::withPort)
                .orElseGet(() ->
                        new Address(isNameUsable ? member.name() : member.id().hex())));
    }

    /// Ports such as 2379 and 2380 are the same word in a command.
    private boolean canBeTyped(Url url) {
        return !url.isMeantBy(url.host())
                || views.stream()
                        .map(EndpointView::endpoint)
                        .noneMatch(other -> other.port() != url.port() && other.isMeantBy(url.host()));
    }

    /// A host counts under the name that its members have for it, and under that of their endpoints.
    List<Address> listSharedHosts() {
        var listed = members.stream().filter(this::sharesHost).map(Member::host);
        var dialed = views.stream()
                .filter(view -> views.stream()
                        .anyMatch(other -> isSameHost(
                                        view.endpoint().host(), other.endpoint().host())
                                && !nameOf(view).equals(nameOf(other))))
                .map(view -> view.endpoint().address())
                .filter(host -> !isOrdinaryHost(host));
        return Stream.concat(listed, dialed).distinct().toList();
    }

    /// Whether one member runs there and the others elsewhere. A further port is then that of a gateway.
    private boolean isOrdinaryHost(Address host) {
        return members.size() > 1 && listMembersOn(host).size() == 1;
    }

    /// On a host with one endpoint, a second entry is a leftover or a typo, and no neighbor. A host without any may be
    /// behind forwarded ports.
    private boolean sharesHost(Member member) {
        var onHost = listMembersOn(member.host());
        if (onHost.size() < 2) {
            return false;
        }
        var dialed = listPortsOn(member.host().value());
        var advertised = onHost.stream()
                .flatMap(one -> one.clientUrls().stream().limit(1))
                .map(Url::port);
        return (dialed.isEmpty() ? isAnyShared(views) : dialed.size() > 1)
                || (member.host().isLocal() && advertised.distinct().count() > 1);
    }

    private List<Member> listMembersOn(Address host) {
        return members.stream()
                .filter(member -> isSameHost(member.host().value(), host.value()))
                .toList();
    }

    private List<Integer> listPortsOn(String host) {
        return views.stream()
                .map(EndpointView::endpoint)
                .filter(url -> isSameHost(url.host(), host))
                .map(Url::port)
                .distinct()
                .toList();
    }

    /// Returns the shared hosts on which the member of this name runs, or has its endpoint.
    List<Address> listSharedHostsOf(Address name) {
        var listed = members.stream()
                .map(this::addLabel)
                .filter(member -> member.isCalled(name))
                .map(Member::host);
        var dialed = views.stream()
                .filter(view -> nameOf(view).equals(name))
                .map(view -> view.endpoint().address());
        return Stream.concat(listed, dialed).filter(listSharedHosts()::contains).toList();
    }

    static boolean isAnyShared(List<EndpointView> views) {
        return views.stream().anyMatch(view -> isShared(view.endpoint(), views));
    }

    /// Whether another endpoint has another port of its host.
    public static boolean isShared(Url url, List<EndpointView> views) {
        for (var other : views) {
            if (other.endpoint().port() != url.port()
                    && isSameHost(other.endpoint().host(), url.host())) {
                return true;
            }
        }
        return false;
    }

    private boolean isAnswering(Member member) {
        return views.stream()
                .anyMatch(view -> view instanceof EndpointView.Answered answered
                        && answered.status().memberId().equals(member.id()));
    }

    private static Optional<Member> findRemembered(EndpointView view) {
        return view instanceof EndpointView.Silent silent ? silent.lastMember() : Optional.empty();
    }

    private static boolean isSameHost(String host, String other) {
        return host.equalsIgnoreCase(other) || (isLoopbackName(host) && isLoopbackName(other));
    }

    private static boolean isLoopbackName(String host) {
        return LOOPBACK_NAMES.contains(host.toLowerCase(Locale.ROOT));
    }

    private static Address withPort(Url url) {
        return new Address(url.host() + ":" + url.port());
    }

    private static Optional<Member> findOnly(List<Member> candidates, Predicate<Member> fits) {
        var found = candidates.stream().filter(fits).toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }
}
