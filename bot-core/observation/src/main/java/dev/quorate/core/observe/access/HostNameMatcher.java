package dev.quorate.core.observe.access;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.UnitUrls;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.fingerprint.FingerprintReader;
import dev.quorate.core.port.Inventory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides what the members call each configured host: the host in its peer URL. No single source always tells: a dead
/// member does not answer, a masked unit shows no settings, and DNS may be down or not know the members' names. Pure.
///
/// - `before`: the names under which `seen` was taken
/// - `planned`: the fingerprint of the plan that is running. Its names stay, or its steps would lose their hosts
public record HostNameMatcher(
        Inventory configured,
        Map<Address, Address> before,
        ClusterState seen,
        Optional<Fingerprint> planned,
        DnsAnswers dns) {

    /// Returns the name of each host for which there is evidence. Stronger evidence goes first, and a name goes to one
    /// machine only: a clone that kept the settings of a member must not be taken for that member.
    Map<Address, Address> matchNames() {
        var names = new TreeMap<Address, Address>();
        for (var evidence : List.<Function<Address, Stream<Address>>>of(
                this::matchByPlan,
                this::matchBySpelling,
                this::matchByMemberId,
                this::matchByDns,
                this::matchBySettings,
                this::matchByPreviousName,
                this::matchByShortName,
                host -> matchByMachine(host, names))) {
            var claims = new TreeMap<Address, Address>();
            configured.hosts().stream()
                    .filter(host -> !names.containsKey(host))
                    .forEach(host -> findUnique(evidence.apply(host)).ifPresent(name -> claims.put(host, name)));
            var rivals = new TreeMap<>(names);
            rivals.putAll(claims);
            claims.forEach((host, name) -> {
                if (isUncontested(host, name, rivals)) {
                    names.put(host, name);
                }
            });
        }
        return names;
    }

    /// The names that are worth resolving.
    Set<Address> namesToResolve() {
        return Stream.of(
                        configured.hosts().stream(),
                        knownNames(),
                        configured.hosts().stream().flatMap(host -> advertisedHost(host).stream()))
                .flatMap(names -> names)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean isUncontested(Address host, Address name, Map<Address, Address> rivals) {
        return host.equals(name)
                || configured.hosts().stream()
                        .filter(other -> name.equals(rivals.getOrDefault(other, other)))
                        .allMatch(other -> isSameMachine(host, other));
    }

    /// Clones share a machine id, and containers a boot id.
    private boolean isSameMachine(Address host, Address other) {
        if (hostFacts(host).isPresent() && hostFacts(other).isPresent()) {
            return MachineIdentity.of(hostFacts(host).get())
                    .equals(MachineIdentity.of(hostFacts(other).get()));
        }
        return dns.areSameHost(host, other)
                || currentName(host).equals(currentName(other))
                || listedMembers().anyMatch(member -> member.isAt(host) && member.isAt(other));
    }

    private Stream<Address> matchByPlan(Address host) {
        return Stream.of(host, currentName(host))
                .filter(name -> plannedNames().anyMatch(name::equals))
                .findFirst()
                .or(() -> hostFacts(host).flatMap(facts -> findUnique(findPlannedHosts(facts.bootId()))))
                .stream();
    }

    /// A member may have its clients on another network than its peers. But a host whose settings advertise its
    /// configured name keeps that, also if the member list has an older one.
    private Stream<Address> matchBySpelling(Address host) {
        if (advertisedHost(host).filter(host::equals).isPresent()
                || listedMembers().map(HostNameMatcher::peerHost).anyMatch(host::equals)) {
            return Stream.of(host);
        }
        return listedMembers()
                .filter(member -> member.isAt(host) && !host.isLocal())
                .map(HostNameMatcher::peerHost)
                .filter(name -> !name.isLocal());
    }

    /// A proxy or a tunnel answers as a member too, so a host that was seen must hold that member's log.
    private Stream<Address> matchByMemberId(Address host) {
        return seen.answered().stream()
                .filter(view -> view.endpoint().address().equals(currentName(host)))
                .map(view -> view.status().memberId())
                .filter(id -> hostFacts(host).isPresent() ? holdsWalOf(host, id) : !host.isLocal())
                .flatMap(id -> listedMembers().filter(member -> member.id().equals(id)))
                .map(HostNameMatcher::peerHost)
                .filter(name -> !name.isLocal());
    }

    private Stream<Address> matchByDns(Address host) {
        return findUnique(knownNames().filter(name -> dns.areSameHost(host, name)))
                .or(() -> advertisedHost(host).filter(name -> dns.areSameHost(host, name)))
                .stream();
    }

    /// Settings can be stale or copied, so something else must speak for them.
    private Stream<Address> matchBySettings(Address host) {
        return advertisedHost(host)
                .filter(name -> name.equals(currentName(host))
                        || listedMembers().anyMatch(member -> member.isAt(name) && holdsWalOf(host, member.id()))
                        || (isEndpoint(host) && knownNames().anyMatch(name::equals))
                        || (!dns.resolveDifferently(host, name)
                                && (hasHostName(host, name)
                                        || (isEndpoint(host)
                                                && listedMembers().findAny().isEmpty()))))
                .stream();
    }

    /// A host that shows no settings now keeps the name that it had.
    private Stream<Address> matchByPreviousName(Address host) {
        var isMute = hostFacts(host).isEmpty()
                || seen.unit(currentName(host))
                        .filter(HostView.UnitFacts::masked)
                        .isPresent();
        return Stream.of(currentName(host)).filter(name -> isMute && !name.equals(host));
    }

    private Stream<Address> matchByShortName(Address host) {
        return knownNames()
                .filter(name -> dns.isShortNameOf(host, name)
                        || (!dns.resolveDifferently(host, name) && hasHostName(host, name)));
    }

    /// A machine that is configured twice goes by the name that it has been given, or else by its first.
    private Stream<Address> matchByMachine(Address host, Map<Address, Address> names) {
        var same = configured.hosts().stream()
                .filter(other -> isSameMachine(host, other))
                .toList();
        return same.size() < 2
                ? Stream.empty()
                : Stream.concat(same.stream().flatMap(other -> Stream.ofNullable(names.get(other))), same.stream())
                        .limit(1);
    }

    private boolean hasHostName(Address host, Address name) {
        return hostFacts(host)
                .map(HostView.Facts::hostName)
                .filter(Address::isValid)
                .map(Address::new)
                .filter(own -> DnsAnswers.NONE.areSameHost(own, name) || DnsAnswers.NONE.isShortNameOf(own, name))
                .isPresent();
    }

    /// The names that the member list or the running plan has.
    private Stream<Address> knownNames() {
        return Stream.concat(listedMembers().map(HostNameMatcher::peerHost), plannedNames());
    }

    private Stream<Address> plannedNames() {
        return planned.stream().flatMap(fingerprint -> fingerprint.hosts().stream());
    }

    private Stream<Address> findPlannedHosts(String bootId) {
        return planned.stream()
                .flatMap(fingerprint -> new FingerprintReader(fingerprint).bootIds().entrySet().stream())
                .filter(boot -> boot.getValue().equals(bootId))
                .map(Map.Entry::getKey);
    }

    /// Also the stale lists of members without a quorum.
    Stream<Member> listedMembers() {
        return seen.answered().stream()
                .flatMap(view -> view.listedMembers().stream())
                .filter(member -> !member.peerUrls().isEmpty());
    }

    private static Address peerHost(Member member) {
        return member.peerUrls().getFirst().address();
    }

    private Optional<Address> advertisedHost(Address host) {
        return seen.unit(currentName(host))
                .flatMap(unit -> UnitUrls.of(unit, "ETCD_INITIAL_ADVERTISE_PEER_URLS").stream()
                        .sorted()
                        .findFirst())
                .map(Url::address)
                .filter(name -> !name.isLocal());
    }

    private boolean holdsWalOf(Address host, MemberId member) {
        return seen.wal(currentName(host))
                .filter(log -> log.member().equals(member))
                .isPresent();
    }

    private boolean isEndpoint(Address host) {
        return configured.endpoints().stream().anyMatch(url -> url.address().equals(host));
    }

    private Optional<HostView.Facts> hostFacts(Address host) {
        return seen.facts(currentName(host));
    }

    private Address currentName(Address host) {
        return before.getOrDefault(host, host);
    }

    static Optional<Address> findUnique(Stream<Address> names) {
        var distinct = names.distinct().toList();
        return distinct.size() == 1 ? Optional.of(distinct.getFirst()) : Optional.empty();
    }
}
