package dev.quorate.core.observe;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Fingerprint;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.cluster.UnitUrls;
import dev.quorate.core.cluster.Url;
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
public record Naming(
        Inventory configured,
        Map<Address, Address> before,
        ClusterState seen,
        Optional<Fingerprint> planned,
        Resolved dns) {

    /// Returns the name of each host for which there is evidence. Stronger evidence goes first, and a name goes to one
    /// machine only: a clone that kept the settings of a member must not be taken for that member.
    Map<Address, Address> names() {
        var names = new TreeMap<Address, Address>();
        for (var evidence : List.<Function<Address, Stream<Address>>>of(
                this::asPlanned,
                this::bySpelling,
                this::byItsAnswer,
                this::byDns,
                this::byItsSettings,
                this::byMemory,
                this::byShortName,
                host -> byItsOtherName(host, names))) {
            var claims = new TreeMap<Address, Address>();
            configured.hosts().stream()
                    .filter(host -> !names.containsKey(host))
                    .forEach(host -> only(evidence.apply(host)).ifPresent(name -> claims.put(host, name)));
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
    Set<Address> candidates() {
        return Stream.of(
                        configured.hosts().stream(),
                        known(),
                        configured.hosts().stream().flatMap(host -> advertised(host).stream()))
                .flatMap(names -> names)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean isUncontested(Address host, Address name, Map<Address, Address> rivals) {
        return host.equals(name)
                || configured.hosts().stream()
                        .filter(other -> name.equals(rivals.getOrDefault(other, other)))
                        .allMatch(other -> isOneMachine(host, other));
    }

    /// Clones share a machine id, and containers a boot id.
    private boolean isOneMachine(Address host, Address other) {
        if (facts(host).isPresent() && facts(other).isPresent()) {
            return Machine.of(facts(host).get()).equals(Machine.of(facts(other).get()));
        }
        return dns.areOne(host, other)
                || current(host).equals(current(other))
                || members().anyMatch(member -> member.isAt(host) && member.isAt(other));
    }

    private Stream<Address> asPlanned(Address host) {
        return Stream.of(host, current(host))
                .filter(name -> plannedNames().anyMatch(name::equals))
                .findFirst()
                .or(() -> facts(host).flatMap(facts -> only(plannedWith("boot", facts.bootId()))))
                .stream();
    }

    /// A member may have its clients on another network than its peers. But a host whose settings advertise its
    /// configured name keeps that, also if the member list has an older one.
    private Stream<Address> bySpelling(Address host) {
        if (advertised(host).filter(host::equals).isPresent()
                || members().map(Naming::name).anyMatch(host::equals)) {
            return Stream.of(host);
        }
        return members()
                .filter(member -> member.isAt(host) && !host.isLocal())
                .map(Naming::name)
                .filter(name -> !name.isLocal());
    }

    /// A proxy or a tunnel answers as a member too, so a host that was seen must hold that member's log.
    private Stream<Address> byItsAnswer(Address host) {
        return seen.answered().stream()
                .filter(view -> view.endpoint().address().equals(current(host)))
                .map(view -> view.status().memberId())
                .filter(id -> facts(host).isPresent() ? holdsLogOf(host, id) : !host.isLocal())
                .flatMap(id -> members().filter(member -> member.id().equals(id)))
                .map(Naming::name)
                .filter(name -> !name.isLocal());
    }

    private Stream<Address> byDns(Address host) {
        return only(known().filter(name -> dns.areOne(host, name)))
                .or(() -> advertised(host).filter(name -> dns.areOne(host, name)))
                .stream();
    }

    /// Settings can be stale or copied, so something else must speak for them.
    private Stream<Address> byItsSettings(Address host) {
        return advertised(host)
                .filter(name -> name.equals(current(host))
                        || members().anyMatch(member -> member.isAt(name) && holdsLogOf(host, member.id()))
                        || (isEndpoint(host) && known().anyMatch(name::equals))
                        || (!dns.differ(host, name)
                                && (callsItself(host, name)
                                        || (isEndpoint(host)
                                                && members().findAny().isEmpty()))))
                .stream();
    }

    /// A host that shows no settings now keeps the name that it had.
    private Stream<Address> byMemory(Address host) {
        var isMute = facts(host).isEmpty()
                || seen.unit(current(host)).filter(HostView.UnitFacts::masked).isPresent();
        return Stream.of(current(host)).filter(name -> isMute && !name.equals(host));
    }

    private Stream<Address> byShortName(Address host) {
        return known().filter(
                        name -> dns.isShortFor(host, name) || (!dns.differ(host, name) && callsItself(host, name)));
    }

    /// A machine that is configured twice goes by the name that it has been given, or else by its first.
    private Stream<Address> byItsOtherName(Address host, Map<Address, Address> names) {
        var same = configured.hosts().stream()
                .filter(other -> isOneMachine(host, other))
                .toList();
        return same.size() < 2
                ? Stream.empty()
                : Stream.concat(same.stream().flatMap(other -> Stream.ofNullable(names.get(other))), same.stream())
                        .limit(1);
    }

    private boolean callsItself(Address host, Address name) {
        return facts(host)
                .map(HostView.Facts::hostName)
                .filter(Address::isValid)
                .map(Address::new)
                .filter(own -> Resolved.NOTHING.areOne(own, name) || Resolved.NOTHING.isShortFor(own, name))
                .isPresent();
    }

    /// The names that the member list or the running plan has.
    private Stream<Address> known() {
        return Stream.concat(members().map(Naming::name), plannedNames());
    }

    private Stream<Address> plannedNames() {
        return plannedFacts("machine").map(Map.Entry::getKey);
    }

    private Stream<Address> plannedWith(String kind, String value) {
        return plannedFacts(kind).filter(fact -> fact.getValue().equals(value)).map(Map.Entry::getKey);
    }

    private Stream<Map.Entry<Address, String>> plannedFacts(String kind) {
        return planned.stream()
                .flatMap(fingerprint -> fingerprint.facts().entrySet().stream())
                .filter(fact -> fact.getKey().startsWith(kind + "/"))
                .map(fact -> Map.entry(new Address(fact.getKey().substring(kind.length() + 1)), fact.getValue()));
    }

    /// Also the stale lists of members without a quorum.
    Stream<Member> members() {
        return seen.answered().stream()
                .flatMap(view -> switch (view.reading()) {
                    case EndpointView.Current current -> current.members().stream();
                    case EndpointView.NotCurrent stale -> stale.members().stream();
                })
                .filter(member -> !member.peerUrls().isEmpty());
    }

    private static Address name(Member member) {
        return member.peerUrls().getFirst().address();
    }

    private Optional<Address> advertised(Address host) {
        return seen.unit(current(host))
                .flatMap(unit -> UnitUrls.of(unit, "ETCD_INITIAL_ADVERTISE_PEER_URLS").stream()
                        .sorted()
                        .findFirst())
                .map(Url::address)
                .filter(name -> !name.isLocal());
    }

    private boolean holdsLogOf(Address host, MemberId member) {
        return facts(host)
                .flatMap(HostView.Facts::data)
                .flatMap(HostView.DataDirectory::wal)
                .filter(log -> log.member().equals(member))
                .isPresent();
    }

    private boolean isEndpoint(Address host) {
        return configured.endpoints().stream().anyMatch(url -> url.address().equals(host));
    }

    private Optional<HostView.Facts> facts(Address host) {
        return seen.facts(current(host));
    }

    private Address current(Address host) {
        return before.getOrDefault(host, host);
    }

    static Optional<Address> only(Stream<Address> names) {
        var distinct = names.distinct().toList();
        return distinct.size() == 1 ? Optional.of(distinct.getFirst()) : Optional.empty();
    }
}
