package dev.quorate.core.observe;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Fingerprint;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.port.HostReader;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.Resolver;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Translates between the names in a cluster's configuration and those that its members advertise. Observations,
/// plans and notices know a host only as the members call it, so they compare addresses with `equals`. Connections
/// are made only to the configured names, which the pinned keys and the certificates are for.
public final class HostNames {
    private static final Duration RESOLVING = Duration.ofSeconds(1);

    private final Inventory configured;
    private final HostReader hosts;
    private final Optional<Resolver> resolver;
    /// The plan of each thread that executes a run. One may begin before the other has quite ended.
    private final Map<Thread, Fingerprint> planned = new ConcurrentHashMap<>();

    /// Who last answered at each configured endpoint.
    private final Map<Url, MemberId> answered = new ConcurrentHashMap<>();

    private volatile Table table;

    /// - `names`: what the members call a configured host, where that differs
    /// - `endpoints`: the configured endpoint behind each endpoint of `inventory`
    /// - `logins`: the configured name that is dialed for each host of `inventory`
    private record Table(
            Map<Address, Address> names, Inventory inventory, Map<Url, Url> endpoints, Map<Address, Address> logins) {}

    /// Without a resolver, the configured names are taken for those of the members.
    HostNames(Inventory configured, HostReader hosts, Optional<Resolver> resolver) {
        this.configured = configured;
        this.hosts = hosts;
        this.resolver = resolver;
        table = new Table(Map.of(), configured, Map.of(), Map.of());
    }

    /// Whether people wrote the inventory, so that its names may be other names for anything.
    public boolean isConfigured() {
        return resolver.isPresent();
    }

    public Inventory configured() {
        return configured;
    }

    /// The inventory under the members' names. A machine that is configured under two names is in it once.
    Inventory inventory() {
        return table.inventory();
    }

    /// Returns the URL to dial for an endpoint of `inventory()`, or for a member on one of its other hosts.
    public Url dialed(Url endpoint) {
        var now = table;
        return now.endpoints()
                .getOrDefault(
                        endpoint, at(now.logins().getOrDefault(endpoint.address(), endpoint.address()), endpoint));
    }

    /// Returns the member that last answered at an endpoint of `inventory()`, since the bot started.
    public Optional<MemberId> lastAt(Url endpoint) {
        return Optional.ofNullable(answered.get(dialed(endpoint)));
    }

    /// Keeps the names that a plan has, until this thread releases them.
    public void hold(Fingerprint plan) {
        planned.put(Thread.currentThread(), plan);
    }

    public void release() {
        planned.remove(Thread.currentThread());
    }

    /// Learns from an observation of all hosts that was taken with `asked`. Returns whether that observation has
    /// outdated names.
    boolean learn(Inventory asked, ClusterState seen) throws InterruptedException {
        var old = table;
        if (resolver.isEmpty() || !old.inventory().equals(asked)) {
            return !old.inventory().equals(asked);
        }
        seen.answered()
                .forEach(view ->
                        answered.put(dialed(view.endpoint()), view.status().memberId()));
        var plan = Optional.ofNullable(planned.get(Thread.currentThread()))
                .or(() -> planned.values().stream().findAny());
        var naming = new Naming(configured, old.names(), seen, plan, Resolved.NOTHING);
        var names = new HashMap<>(naming.names());
        if (!names.equals(withAll(old.names()))) {
            names = new HashMap<>(
                    new Naming(configured, old.names(), seen, plan, resolve(naming.candidates())).names());
        }
        names.entrySet().removeIf(entry -> entry.getKey().equals(entry.getValue()));
        return !names.equals(old.names()) && replace(old, table(names, old, seen));
    }

    /// Returns the host that a typed word means, if the word is another name of it: the configured one, its IP
    /// address, or either name without its domain.
    public Optional<Address> meant(Address word) throws InterruptedException {
        var now = table;
        if (resolver.isEmpty() || now.inventory().hosts().contains(word)) {
            return Optional.empty();
        }
        var dns = word.isIpAddress()
                ? resolve(Stream.concat(Stream.of(word), configured.hosts().stream())
                        .toList())
                : Resolved.NOTHING;
        return withName(now, name -> dns.areOne(word, name))
                .or(() -> withName(now, name -> dns.isShortFor(word, name)));
    }

    public Resolved resolve(Collection<Address> names) throws InterruptedException {
        return new Resolved(resolver.orElse(Resolver.NONE).resolve(names, RESOLVING));
    }

    private Optional<Address> withName(Table now, Predicate<Address> fits) {
        return Naming.only(withAll(now.names()).entrySet().stream()
                .filter(host -> fits.test(host.getKey()) || fits.test(host.getValue()))
                .map(Map.Entry::getValue));
    }

    private Map<Address, Address> withAll(Map<Address, Address> names) {
        var all = new HashMap<>(names);
        configured.hosts().forEach(host -> all.putIfAbsent(host, host));
        return all;
    }

    private synchronized boolean replace(Table old, Table next) {
        if (table.equals(old)) {
            next.logins().forEach(hosts::reachAs);
            table = next;
        }
        return true;
    }

    /// Of two names for one machine, dials the one that worked, and then the one that needs no DNS.
    private Table table(Map<Address, Address> names, Table old, ClusterState seen) {
        var logins = new HashMap<Address, Address>();
        configured.hosts().stream()
                .sorted(Comparator.comparing((Address host) -> !wasReached(host, old, seen))
                        .thenComparing(host -> !host.isIpAddress()))
                .forEach(host -> logins.putIfAbsent(names.getOrDefault(host, host), host));
        var endpoints = new HashMap<Url, Url>();
        configured.endpoints().stream()
                .sorted(Comparator.comparing((Url url) -> seen.answered().stream()
                                .noneMatch(view -> dialed(view.endpoint()).equals(url)))
                        .thenComparing(url -> !url.address().isIpAddress()))
                .forEach(url -> endpoints.putIfAbsent(renamed(names, url), url));
        var inventory = new Inventory(
                configured.name(),
                configured.endpoints().stream()
                        .map(url -> renamed(names, url))
                        .distinct()
                        .toList(),
                configured.moreHosts().stream()
                        .map(host -> names.getOrDefault(host, host))
                        .distinct()
                        .toList(),
                configured.rooms(),
                configured.id(),
                configured.manager(),
                configured.renewalCommand());
        return new Table(Map.copyOf(names), inventory, endpoints, logins);
    }

    private static boolean wasReached(Address host, Table old, ClusterState seen) {
        var name = old.names().getOrDefault(host, host);
        return old.logins().getOrDefault(name, name).equals(host)
                && seen.facts(name).isPresent();
    }

    private static Url renamed(Map<Address, Address> names, Url url) {
        return at(names.getOrDefault(url.address(), url.address()), url);
    }

    private static Url at(Address host, Url like) {
        return new Url(like.scheme(), host.value(), like.port());
    }
}
