package dev.quorate.deploy.check;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.EndpointView.Answered;
import dev.quorate.core.cluster.endpoints.EndpointView.Current;
import dev.quorate.core.cluster.endpoints.EndpointView.Status;
import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.WalResult;
import dev.quorate.deploy.wiring.ConnectedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// A cluster of three healthy members on three hosts, for tests to spoil. It refuses every change.
final class ScriptedPorts implements ForwardingEtcd, ForwardingHosts {
    private static final Instant AT = Instant.parse("2026-11-22T02:11:42Z");

    private final Map<Url, EndpointView> endpoints = new HashMap<>();
    private final Map<Address, HostView> hosts = new HashMap<>();
    private final List<Url> order = new ArrayList<>();

    /// Looks wait for each other here, so a checkup that makes them one by one never gets past this latch.
    private final CountDownLatch together;

    ScriptedPorts(int looksAtOnce) {
        together = new CountDownLatch(looksAtOnce);
        for (var number = 1; number <= 3; number++) {
            var endpoint = endpoint(number);
            order.add(endpoint);
            endpoints.put(endpoint, answered(endpoint, number));
            hosts.put(endpoint.address(), reached(endpoint.address()));
        }
    }

    static Url endpoint(int number) {
        return new Url("http", "10.0.1." + number, 2379);
    }

    ConnectedCluster watch() {
        return ConnectedCluster.of(
                Inventory.of(new ClusterName("prod-eu"), order, List.of(), List.of("console:ops")), this, this);
    }

    void put(EndpointView view) {
        endpoints.put(view.endpoint(), view);
    }

    void put(HostView view) {
        hosts.put(view.address(), view);
    }

    private static Answered answered(Url endpoint, int number) {
        return answered(endpoint, new ClusterId(0xcdf8), new MemberId(number), 3);
    }

    static Answered running(int number, Version version) {
        return answered(endpoint(number), new ClusterId(0xcdf8), new MemberId(number), 3, version);
    }

    static Answered answered(Url endpoint, ClusterId cluster, MemberId member, int members) {
        return answered(endpoint, cluster, member, members, new Version(3, 4, 23));
    }

    private static Answered answered(Url endpoint, ClusterId cluster, MemberId member, int members, Version version) {
        var status =
                new Status(cluster, member, version, new MemberId(1), 7, 100, 100, 20480, 20480, false, 0, V2Store.OFF);
        return new Answered(
                endpoint, evidence(endpoint.toString()), status, new Current(100, members(members), List.of()));
    }

    private static List<Member> members(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> Member.of(
                        new MemberId(number),
                        "node" + number,
                        List.of(new Url("http", "10.0.1." + number, 2380)),
                        List.of(endpoint(number)),
                        false))
                .toList();
    }

    static Evidence evidence(String source) {
        return new Evidence(AT, source, Duration.ofMillis(12));
    }

    static HostView reached(Address host) {
        return reached(host, Duration.ofMillis(12), unit(UnaryOperator.identity(), List.of(), false));
    }

    static HostView reached(Address host, Duration skew, HostView.Owner owner) {
        return reached(host, skew, owner, List.of("/usr/bin/etcdctl"));
    }

    static HostView reached(Address host, Duration skew, HostView.Owner owner, List<String> tools) {
        var data =
                HostView.DataDirectory.of("/var/lib/etcd2", true, "0700", "etcd", List.of("member"), Optional.empty());
        return new HostView.Reached(
                host,
                evidence(host.value()),
                new HostView.Facts(
                        "m" + host,
                        "b" + host,
                        "node",
                        skew,
                        owner,
                        Optional.of(data),
                        9L << 30,
                        0,
                        Optional.empty(),
                        tools,
                        Symptoms.NONE,
                        Map.of(),
                        DependentUnits.NONE));
    }

    /// `state` turns the unit's sub-state `running` into another.
    static HostView.Owner unit(UnaryOperator<String> state, List<HostView.DropIn> dropIns, boolean needsReload) {
        SortedMap<String, String> environment = new TreeMap<>();
        return new HostView.Unit(new HostView.UnitFacts(
                "etcd2.service",
                "/usr/lib/systemd/system/etcd2.service",
                "etcd",
                "loaded",
                "active",
                state.apply("running"),
                "always",
                4,
                needsReload,
                dropIns,
                List.of(),
                environment,
                List.of(),
                List.of("/usr/bin/etcd2"),
                17,
                "enabled",
                Optional.empty(),
                List.of(),
                Optional.empty()));
    }

    @Override
    public EndpointView observe(Url endpoint, Duration deadline) {
        meet();
        return Objects.requireNonNull(endpoints.get(endpoint), endpoint.toString());
    }

    @Override
    public HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
        meet();
        return Objects.requireNonNull(hosts.get(host), host.toString());
    }

    /// Counts as one look, without waiting for the others, which may not have begun.
    void countLook() {
        together.countDown();
    }

    private void meet() {
        together.countDown();
        try {
            together.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException("a look was called off", e);
        }
    }

    @Override
    public DataHash readHash(Url endpoint, long revision, Duration deadline) {
        return new DataHash.Unable("nobody asks for it here");
    }

    @Override
    public <T> Optional<T> readKeys(Url endpoint, Duration deadline, Function<KeySpace, T> reading) {
        return Optional.empty();
    }

    @Override
    public Optional<StoredChange> readLastChange(Snapshot snapshot) {
        return Optional.empty();
    }

    @Override
    public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        throw new IllegalStateException("a checkup changes nothing");
    }

    @Override
    public CallOutcome execute(Action.OnHost action, Duration deadline) {
        throw new IllegalStateException("a checkup changes nothing");
    }

    @Override
    public List<Snapshot> listSnapshots() {
        return List.of();
    }

    @Override
    public WalResult readWal(Address host, String dataDirectory, Duration deadline) {
        throw new IllegalStateException("a checkup reads no log");
    }

    @Override
    public JournalTail followJournal(Address host, String unit, Consumer<String> line) {
        throw new IllegalStateException("a checkup follows nothing");
    }

    @Override
    public EtcdPort etcd() {
        throw new UnsupportedOperationException("nothing else is asked here");
    }

    @Override
    public HostPort hosts() {
        throw new UnsupportedOperationException("nothing else is asked here");
    }
}
