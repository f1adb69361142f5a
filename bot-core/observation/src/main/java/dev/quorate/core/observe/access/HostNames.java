package dev.quorate.core.observe.access;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.notice.MemberNames;
import dev.quorate.core.port.DnsResolver;
import dev.quorate.core.port.HostReader;
import dev.quorate.core.port.Inventory;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Translates between the names in a cluster's configuration and those that its members advertise. Observations,
/// plans and notices know a host only as the members call it, so they compare addresses with `equals`. Connections
/// are made only to the configured names, which the pinned keys and the certificates are for.
public final class HostNames {
    private static final Duration DNS_DEADLINE = Duration.ofSeconds(1);

    private final Inventory configured;
    private final HostReader hosts;
    private final Optional<DnsResolver> resolver;
    /// The plan of each thread that executes a run. One may begin before the other has quite ended.
    private final Map<Thread, Fingerprint> pinnedPlans = new ConcurrentHashMap<>();

    /// Who last answered at each configured endpoint.
    private final Map<Url, Member> lastMemberByUrl = new ConcurrentHashMap<>();

    private final MemberEndpoints members;
    private volatile NameTable table;
    private final AtomicReference<MemberNames> memberNames = new AtomicReference<>(MemberNames.NONE);

    /// - `names`: what the members call a configured host, where that differs
    /// - `endpoints`: the configured endpoint behind each endpoint of `inventory`
    /// - `logins`: the configured name that is dialed for each host of `inventory`
    private record NameTable(
            Map<Address, Address> names, Inventory inventory, Map<Url, Url> endpoints, Map<Address, Address> logins) {}

    /// Without a resolver, the configured names are taken for those of the members.
    HostNames(Inventory configured, HostReader hosts, Optional<DnsResolver> resolver) {
        this.configured = configured;
        this.hosts = hosts;
        this.resolver = resolver;
        table = new NameTable(Map.of(), configured, Map.of(), Map.of());
        members = new MemberEndpoints(this, configured);
    }

    /// Whether people wrote the inventory, so that its names may be other names for anything.
    public boolean isConfigured() {
        return resolver.isPresent();
    }

    public Inventory configured() {
        return configured;
    }

    public MemberEndpoints members() {
        return members;
    }

    /// The configuration under the members' names. A machine that is configured under two names is in it once.
    public Inventory renamedInventory() {
        return table.inventory();
    }

    /// Returns these configured endpoints under the members' names.
    List<Url> rename(List<Url> endpoints) {
        var names = table.names();
        return endpoints.stream().map(url -> renameHost(names, url)).distinct().toList();
    }

    /// Returns the URL to dial for an endpoint of `renamedInventory()`, or for a member on one of its other hosts.
    public Url urlToDial(Url endpoint) {
        return table.endpoints().getOrDefault(endpoint, withHost(hostToDial(endpoint.address()), endpoint));
    }

    Address hostToDial(Address host) {
        return table.logins().getOrDefault(host, host);
    }

    /// Returns the member that last answered at an endpoint of `renamedInventory()`, since the bot started.
    Optional<Member> lastMemberAt(Url endpoint) {
        return Optional.ofNullable(lastMemberByUrl.get(urlToDial(endpoint)));
    }

    void rememberMember(EndpointView.Answered view) {
        view.listedMembers().stream()
                .filter(member -> member.id().equals(view.status().memberId()))
                .forEach(member -> lastMemberByUrl.put(urlToDial(view.endpoint()), member));
    }

    /// Returns the members' own names as they were last seen, so that an outage does not lose them.
    public MemberNames memberNames() {
        return memberNames.get();
    }

    public void learnMemberNames(ClusterState seen) {
        memberNames.updateAndGet(known -> known.updatedBy(seen));
    }

    /// Keeps the names that a plan has, until this thread releases them.
    public void pinNames(Fingerprint plan) {
        pinnedPlans.put(Thread.currentThread(), plan);
    }

    public void unpinNames() {
        pinnedPlans.remove(Thread.currentThread());
    }

    /// Learns from an observation of all hosts that was taken with `asked`. Returns whether that observation has
    /// outdated names.
    public boolean learnNames(Inventory asked, ClusterState seen) throws InterruptedException {
        var old = table;
        if (resolver.isEmpty() || !old.inventory().equals(asked)) {
            return !old.inventory().equals(asked);
        }
        var plan = Optional.ofNullable(pinnedPlans.get(Thread.currentThread()))
                .or(() -> pinnedPlans.values().stream().findAny());
        var nameMatcher = new HostNameMatcher(configured, old.names(), seen, plan, DnsAnswers.NONE);
        var names = new HashMap<>(nameMatcher.matchNames());
        if (!names.equals(withUnrenamedHosts(old.names()))) {
            var dns = resolve(nameMatcher.namesToResolve());
            names = new HashMap<>(new HostNameMatcher(configured, old.names(), seen, plan, dns).matchNames());
        }
        names.entrySet().removeIf(entry -> entry.getKey().equals(entry.getValue()));
        return !names.equals(old.names()) && replaceTable(old, buildTable(names, old, seen));
    }

    /// Returns the host that a typed word means, if the word is another name of it: the configured one, its IP
    /// address, or either name without its domain.
    public Optional<Address> resolveAlias(Address word) throws InterruptedException {
        var now = table;
        if (resolver.isEmpty() || now.inventory().hosts().contains(word)) {
            return Optional.empty();
        }
        var dns = word.isIpAddress()
                ? resolve(Stream.concat(Stream.of(word), configured.hosts().stream())
                        .toList())
                : DnsAnswers.NONE;
        return findHost(now, name -> dns.areSameHost(word, name))
                .or(() -> findHost(now, name -> dns.isShortNameOf(word, name)));
    }

    public DnsAnswers resolve(Collection<Address> names) throws InterruptedException {
        return new DnsAnswers(resolver.orElse(DnsResolver.NONE).resolve(names, DNS_DEADLINE));
    }

    private Optional<Address> findHost(NameTable now, Predicate<Address> fits) {
        return HostNameMatcher.findUnique(withUnrenamedHosts(now.names()).entrySet().stream()
                .filter(host -> fits.test(host.getKey()) || fits.test(host.getValue()))
                .map(Map.Entry::getValue));
    }

    private Map<Address, Address> withUnrenamedHosts(Map<Address, Address> names) {
        var all = new HashMap<>(names);
        configured.hosts().forEach(host -> all.putIfAbsent(host, host));
        return all;
    }

    private synchronized boolean replaceTable(NameTable old, NameTable next) {
        if (table.equals(old)) {
            next.logins().forEach(hosts::addAlias);
            table = next;
        }
        return true;
    }

    /// Of two names for one machine, dials the one that worked, and then the one that needs no DNS.
    private NameTable buildTable(Map<Address, Address> names, NameTable old, ClusterState seen) {
        var logins = new HashMap<Address, Address>();
        configured.hosts().stream()
                .sorted(Comparator.comparing((Address host) -> !wasReached(host, old, seen))
                        .thenComparing(host -> !host.isIpAddress()))
                .forEach(host -> logins.putIfAbsent(names.getOrDefault(host, host), host));
        var endpoints = new HashMap<Url, Url>();
        configured.endpoints().stream()
                .sorted(Comparator.comparing((Url url) -> seen.answered().stream()
                                .noneMatch(view -> urlToDial(view.endpoint()).equals(url)))
                        .thenComparing(url -> !url.address().isIpAddress()))
                .forEach(url -> endpoints.putIfAbsent(renameHost(names, url), url));
        var inventory = new Inventory(
                configured.name(),
                configured.endpoints().stream()
                        .map(url -> renameHost(names, url))
                        .distinct()
                        .toList(),
                configured.moreHosts().stream()
                        .map(host -> names.getOrDefault(host, host))
                        .distinct()
                        .toList(),
                configured.rooms(),
                configured.id(),
                configured.manager(),
                configured.renewalCommand(),
                configured.isStatefulSet());
        return new NameTable(Map.copyOf(names), inventory, endpoints, logins);
    }

    private static boolean wasReached(Address host, NameTable old, ClusterState seen) {
        var name = old.names().getOrDefault(host, host);
        return old.logins().getOrDefault(name, name).equals(host)
                && seen.facts(name).isPresent();
    }

    private static Url renameHost(Map<Address, Address> names, Url url) {
        return withHost(names.getOrDefault(url.address(), url.address()), url);
    }

    private static Url withHost(Address host, Url like) {
        return new Url(like.scheme(), host.value(), like.port());
    }
}
