package dev.quorate.deploy.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.Distribution;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.LogRead;
import dev.quorate.core.port.Outcome;
import dev.quorate.core.port.Resolver;
import dev.quorate.core.rehearsal.SettableClock;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DrillsTest {
    private static final Address SECOND = new Address("10.0.1.2");

    @TempDir
    Path temporary;

    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
    private final Queue<Probe> tried = new ConcurrentLinkedQueue<>();
    private SimulatedCluster cluster = simulated(3, new Version(3, 4, 23));
    private Predicate<Probe> unmet = _ -> false;
    private boolean hasLogin = true;
    private Drills drills;

    @BeforeEach
    void a_configuration_with_two_entries() {
        var folder = ConfigurationFolder.in(temporary);
        folder.write(ConfigurationFolder.CONSOLE_ONLY.replace(
                "people:", "  other: {endpoints: [\"http://127.0.0.1:2\"], rooms: [\"console:ops\"]}\npeople:"));
        drills = new Drills(ConfigurationFile.read(folder.file()), Resolver.NONE, clock);
    }

    private SimulatedCluster simulated(int members, Version version) {
        return new SimulatedCluster(new ClusterName("lab"), new SimulatedCluster.Size(members, 0, 0), version, clock);
    }

    private List<String> lines() throws InterruptedException {
        return lines("lab", Optional.empty());
    }

    private List<String> lines(String name, Optional<Distribution> manager) throws InterruptedException {
        var own = cluster.inventory(List.of());
        var inventory = new Inventory(new ClusterName(name), own.endpoints(), List.of(), List.of(), own.id(), manager);
        return drills.of(new ConnectedCluster(inventory, cluster, new Hosts())).stream()
                .map(CheckLine::line)
                .toList();
    }

    @Test
    void a_healthy_cluster_passes_with_each_need_tried_once_and_nothing_changed() throws InterruptedException {
        var from = cluster.inventory(List.of()).endpoints().getFirst();
        var _ = cluster.call(new EtcdCall.Save("lab-1.db"), from, Duration.ofSeconds(1));
        var before = cluster.acts();

        assertThat(lines())
                .containsExactly(
                        "ok    drill of lab: `replace member` would work for 10.0.1.1, 10.0.1.2, 10.0.1.3",
                        "ok    drill of lab: `recover cluster` would work from 10.0.1.1, 10.0.1.2, 10.0.1.3",
                        "ok    drill of lab: `restore cluster` would work from lab-1.db");
        assertThat(tried).doesNotHaveDuplicates().hasAtLeastOneElementOfType(Probe.RestoreTool.class);
        assertThat(cluster.acts()).isEqualTo(before);
        assertThat(temporary.resolve("quorate.db")).doesNotExist();
    }

    @Test
    void without_a_snapshot_the_hosts_are_tried_all_the_same() throws InterruptedException {
        assertThat(lines().getLast()).startsWith("warn  drill of lab: `restore cluster` has no snapshot");

        unmet = probe -> probe instanceof Probe.RestoreTool && probe.host().equals(SECOND);

        assertThat(lines())
                .filteredOn(line -> line.startsWith("fail"))
                .singleElement()
                .asString()
                .contains("`restore cluster` would not work", "10.0.1.2", "it is broken");
    }

    @Test
    void a_closed_peer_port_is_named() throws InterruptedException {
        unmet = probe ->
                probe instanceof Probe.Connection(_, var to) && to.address().equals(SECOND);

        assertThat(lines().get(1)).containsOnlyOnce("cannot connect");
        assertThat(lines().subList(0, 2))
                .allMatch(line ->
                        line.startsWith("fail") && line.contains("cannot connect to peer port 2380 on 10.0.1.2"));
    }

    @Test
    void what_a_runbook_would_refuse_fails() throws InterruptedException {
        cluster.leave(
                3, "/etc/systemd/system/etcd2.service.d/50.conf", "Environment=\"ETCD_FORCE_NEW_CLUSTER=true\"\n");

        assertThat(lines())
                .allMatch(line -> line.contains("force-new-cluster is still set on 10.0.1.3"))
                .extracting(line -> line.substring(0, 4))
                .containsExactly("warn", "fail", "fail", "fail");
    }

    @Test
    void while_a_voter_is_down_only_it_is_replaced() throws InterruptedException {
        cluster.wipe(2);

        assertThat(lines())
                .contains("ok    drill of lab: `replace member` would work for 10.0.1.2")
                .anyMatch(line -> line.startsWith("warn  drill of lab: the drill is not complete"));
    }

    @Test
    void what_a_set_up_leaves_to_people_is_no_failure() throws InterruptedException {
        assertThat(lines("lab", Optional.of(Distribution.K3S)))
                .singleElement()
                .asString()
                .matches("warn.*k3s manages.*");

        cluster = simulated(1, new Version(3, 4, 23));
        assertThat(lines()).noneMatch(line -> line.startsWith("fail")).anyMatch(line -> line.contains("three voters"));

        cluster = simulated(3, new Version(2, 3, 8));
        assertThat(lines()).hasSize(2).allMatch(line -> line.startsWith("ok"));

        hasLogin = false;
        assertThat(lines()).singleElement().asString().matches("warn.*has no `ssh`.*");
    }

    @Test
    void one_etcd_under_two_entries_fails() throws InterruptedException {
        lines();
        lines("other", Optional.empty());

        assertThat(drills.doubles())
                .singleElement()
                .extracting(CheckLine::line)
                .asString()
                .startsWith("fail  cluster other: it is the same etcd as lab; both have the etcd on 10.0.1.1");
    }

    @Test
    void twins_from_one_template_pass() throws InterruptedException {
        lines();
        cluster = simulated(3, new Version(3, 4, 23));
        List.of(1, 2, 3).forEach(cluster::reboot);
        lines("other", Optional.empty());

        assertThat(drills.doubles()).isEmpty();
    }

    @Test
    void twins_without_a_login_pass_with_a_warning_until_they_differ() throws InterruptedException {
        hasLogin = false;
        lines();
        cluster = simulated(3, new Version(3, 4, 23));
        lines("other", Optional.empty());

        assertThat(drills.doubles()).extracting(CheckLine::level).containsExactly(CheckLine.Level.WARN);

        var from = cluster.inventory(List.of()).endpoints().getFirst();
        var _ = cluster.call(new EtcdCall.MoveLeader(cluster.memberOn(2)), from, Duration.ofSeconds(1));

        assertThat(drills.doubles()).isEmpty();
    }

    private final class Hosts implements ForwardingHosts {
        @Override
        public HostView look(Address host, Optional<HostFocus> focus, Duration deadline) {
            var view = cluster.look(host, focus, deadline);
            return hasLogin
                    ? view
                    : new HostView.Unreached(host, view.evidence(), HostView.Obstacle.NOT_CONFIGURED, "no ssh", "");
        }

        @Override
        public Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
            tried.addAll(probes);
            return probes.stream()
                    .collect(Collectors.toMap(
                            probe -> probe,
                            probe -> unmet.test(probe)
                                    ? new Probe.Result.Unmet("it is broken")
                                    : new Probe.Result.Met()));
        }

        @Override
        public Outcome act(Action.OnHost action, Duration deadline) {
            throw new IllegalStateException("a drill changes nothing");
        }

        @Override
        public LogRead readLog(Address host, String dataDirectory, Duration deadline) {
            throw new IllegalStateException("a drill reads no log");
        }

        @Override
        public Following follow(Address host, String unit, Consumer<String> line) {
            throw new IllegalStateException("a drill follows nothing");
        }

        @Override
        public HostPort hosts() {
            return cluster;
        }
    }
}
