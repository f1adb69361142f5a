package dev.quorate.deploy.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.hosts.Distribution;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.DnsResolver;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.WalResult;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.upgrade.ReleaseReport;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.deploy.wiring.ConnectedCluster;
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
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ClusterDiagnosisCheckTest {
    private static final Address SECOND = new Address("10.0.1.2");

    @TempDir
    Path temporary;

    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
    private final Queue<Probe> tried = new ConcurrentLinkedQueue<>();
    private SimulatedCluster cluster = simulated(3, new Version(3, 4, 23));
    private Predicate<Probe> unmet = _ -> false;
    private boolean hasLogin = true;
    private UnaryOperator<HostView.Reached> change = UnaryOperator.identity();
    private Configuration configuration;
    private ClusterDiagnosisCheck diagnosisCheck;

    @BeforeEach
    void a_configuration_with_two_entries() {
        var folder = ConfigurationFolder.in(temporary);
        folder.write(ConfigurationFolder.CONSOLE_ONLY.replace(
                "people:", "  other: {endpoints: [\"http://127.0.0.1:2\"], rooms: [\"console:ops\"]}\npeople:"));
        configuration = ConfigurationFile.read(folder.file());
        diagnosisCheck = new ClusterDiagnosisCheck(configuration, DnsResolver.NONE, clock);
    }

    private SimulatedCluster simulated(int members, Version version) {
        return new SimulatedCluster(new ClusterName("lab"), new SimulatedCluster.Size(members, 0, 0), version, clock);
    }

    private List<String> lines() throws InterruptedException {
        return lines("lab", Optional.empty());
    }

    private List<String> lines(String name, Optional<Distribution> manager) throws InterruptedException {
        var own = cluster.inventory(List.of());
        var inventory = new Inventory(
                new ClusterName(name),
                own.endpoints(),
                List.of(),
                List.of(),
                own.id(),
                manager,
                Optional.empty(),
                false);
        return diagnosisCheck.run(ConnectedCluster.of(inventory, cluster, new Hosts())).stream()
                .map(CheckLine::format)
                .toList();
    }

    @Test
    void a_healthy_cluster_passes_with_each_need_tried_once_and_nothing_changed() throws InterruptedException {
        var from = cluster.inventory(List.of()).endpoints().getFirst();
        var _ = cluster.call(new EtcdCall.Save("lab-1.db"), from, Duration.ofSeconds(1));
        var before = cluster.acts();

        assertThat(lines())
                .containsExactly(
                        "ok    preflight of lab: `replace member` would work for 10.0.1.1, 10.0.1.2, 10.0.1.3",
                        "ok    preflight of lab: `recover cluster` would work from 10.0.1.1, 10.0.1.2, 10.0.1.3",
                        "ok    preflight of lab: `restore cluster` would work from lab-1.db");
        assertThat(tried).doesNotHaveDuplicates().hasAtLeastOneElementOfType(Probe.RestoreTool.class);
        assertThat(cluster.acts()).isEqualTo(before);
        assertThat(temporary.resolve("quorate.db")).doesNotExist();
    }

    @Test
    void without_a_snapshot_the_hosts_are_tried_all_the_same() throws InterruptedException {
        assertThat(lines().getLast()).startsWith("warn  preflight of lab: `restore cluster` has no snapshot");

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
        cluster.wipeMemberData(2);

        assertThat(lines())
                .contains("ok    preflight of lab: `replace member` would work for 10.0.1.2")
                .anyMatch(line -> line.startsWith("warn  preflight of lab: the preflight checks are not complete"));
    }

    @Test
    void what_a_set_up_leaves_to_people_is_no_failure() throws InterruptedException {
        assertThat(lines("lab", Optional.of(Distribution.K3S)))
                .singleElement()
                .asString()
                .matches("warn.*k3s manages.*");

        cluster = simulated(1, new Version(3, 4, 23));
        assertThat(lines())
                .noneMatch(line -> line.startsWith("fail"))
                .anyMatch(line -> line.contains("at least three members"));

        cluster = simulated(3, new Version(2, 3, 8));
        assertThat(lines()).hasSize(2).allMatch(line -> line.startsWith("ok"));

        hasLogin = false;
        assertThat(lines()).singleElement().asString().matches("warn.*has no `ssh`.*");
    }

    /// The lines of the whole check that are about the cluster and not ok, apart from the missing snapshot.
    private List<CheckLine> checkAll(Inventory inventory) throws InterruptedException {
        var connected = ConnectedCluster.of(inventory, cluster, new Hosts());
        return new CheckRunner(configuration, List.of(connected), Await.DEADLINE, clock)
                .run(_ -> {}, Optional.of(diagnosisCheck));
    }

    @Test
    void a_vulnerable_release_without_support_is_one_warning_and_no_failure() throws InterruptedException {
        assertThat(checkAll(cluster.inventory(List.of())))
                .filteredOn(line -> line.what().contains("CVE-"))
                .singleElement()
                .extracting(CheckLine::format)
                .asString()
                .startsWith("warn  cluster lab: etcd 3.4.23 lacks the security fixes")
                .contains("Support for 3.4 ended", ReleaseReport.KNOWLEDGE);
    }

    private List<CheckLine> complaints(Inventory inventory) throws InterruptedException {
        return checkAll(inventory).stream()
                .filter(line -> !line.what().contains(ReleaseReport.KNOWLEDGE))
                .filter(line ->
                        line.level() != CheckLine.Level.OK && line.what().contains(" lab:"))
                .filter(line -> !line.what().contains("has no snapshot to restore"))
                .toList();
    }

    /// Returns the codes of each warning's findings, or its text if it has none.
    private List<String> warnings() throws InterruptedException {
        return complaints(cluster.inventory(List.of())).stream()
                .filter(line -> !line.isFailure() && !line.what().startsWith("preflight of"))
                .map(line -> line.causes().isEmpty()
                        ? line.what()
                        : line.causes().getFirst().code().id())
                .toList();
    }

    private void on(Predicate<Address> hosts, UnaryOperator<HostView.Facts> changed) {
        change = host -> hosts.test(host.address())
                ? new HostView.Reached(host.address(), host.evidence(), changed.apply(host.facts()))
                : host;
    }

    private static HostView.Facts skewed(HostView.Facts was) {
        return was.withSkew(Duration.ofMillis(-2500));
    }

    private static UnaryOperator<HostView.Facts> withUnit(String loadState, String subState, boolean needsReload) {
        return facts -> {
            var was = ((HostView.Unit) facts.owner()).facts();
            return facts.withOwner(new HostView.Unit(
                    was.withLoadState(loadState).withSubState(subState).withNeedsReload(needsReload)));
        };
    }

    @Test
    void one_fault_on_a_host_gives_one_warning_and_that_of_its_detector() throws InterruptedException {
        assertThat(warnings()).isEmpty();

        on(SECOND::equals, ClusterDiagnosisCheckTest::skewed);
        assertThat(warnings()).containsExactly("clock-skew");

        on(SECOND::equals, withUnit("loaded", "running", true));
        assertThat(warnings()).containsExactly("unit-not-reloaded");

        on(SECOND::equals, withUnit("masked", "running", false));
        assertThat(warnings()).containsExactly("restart-bad-setting");

        change = UnaryOperator.identity();
        cluster.leaveFree(2, 100L << 20);
        assertThat(warnings()).containsExactly("disk-almost-full");

        cluster.leaveFree(2, 500L << 20);
        assertThat(warnings()).isEmpty();

        cluster.leave(2, "/etc/systemd/system/etcd2.service.d/99-restore.conf", "");
        assertThat(warnings()).containsExactly("repair-files-left");
    }

    @Test
    void a_crash_loop_gives_one_warning() throws InterruptedException {
        cluster.kill(2);
        on(SECOND::equals, withUnit("loaded", "auto-restart", false));

        assertThat(warnings()).hasSize(1);
    }

    @Test
    void the_clock_of_the_bot_gives_one_warning_for_all_hosts() throws InterruptedException {
        on(_ -> true, ClusterDiagnosisCheckTest::skewed);

        assertThat(warnings())
                .containsExactly(
                        "cluster lab: the clock on 10.0.1.1, 10.0.1.2 and 10.0.1.3 differs from this machine's");
    }

    @Test
    void a_spare_host_that_a_plan_would_refuse_is_a_warning() throws InterruptedException {
        cluster = new SimulatedCluster(
                new ClusterName("lab"), new SimulatedCluster.Size(3, 0, 1), new Version(3, 4, 23), clock);
        var spare = new Address("10.0.1.4");
        assertThat(warnings()).isEmpty();

        on(spare::equals, withUnit("masked", "dead", false));
        assertThat(warnings()).singleElement().asString().endsWith("on the spare host 10.0.1.4 is masked");

        on(spare::equals, withUnit("loaded", "auto-restart", false));
        assertThat(warnings()).singleElement().asString().endsWith("is in a crash loop");

        on(spare::equals, withUnit("loaded", "dead", true));
        assertThat(warnings()).singleElement().asString().endsWith("systemd has not reloaded it");
    }

    @Test
    void a_host_on_which_no_snapshot_could_be_restored_is_named_once() throws InterruptedException {
        on(SECOND::equals, facts -> facts.without(facts.tools()));

        assertThat(complaints(cluster.inventory(List.of())))
                .singleElement()
                .extracting(CheckLine::format)
                .asString()
                .startsWith("fail")
                .contains("10.0.1.2 has no `etcdutl`");
    }

    @Test
    void what_the_release_of_a_member_does_is_a_warning() throws InterruptedException {
        cluster = simulated(3, new Version(3, 5, 16));

        assertThat(warnings())
                .containsOnlyOnce(
                        "cluster lab: etcd 3.5.16 leaves a promoted member marked as a learner in its database, and"
                                + " 3.6 may refuse to start with that (etcd-io/etcd#19557)");
    }

    @Test
    void a_member_that_no_endpoint_names_is_one_warning() throws InterruptedException {
        var own = cluster.inventory(List.of());
        var two = new Inventory(
                own.name(),
                own.endpoints().subList(0, 2),
                List.of(),
                List.of(),
                own.id(),
                Optional.empty(),
                Optional.empty(),
                false);

        assertThat(complaints(two))
                .filteredOn(line -> line.what().startsWith("cluster"))
                .singleElement()
                .extracting(CheckLine::format)
                .asString()
                .contains("10.0.1.3")
                .endsWith("add its client URL to clusters.lab.endpoints; without it the member counts as down");
    }

    @Test
    void one_etcd_under_two_entries_fails() throws InterruptedException {
        lines();
        lines("other", Optional.empty());

        assertThat(diagnosisCheck.findDuplicates())
                .singleElement()
                .extracting(CheckLine::format)
                .asString()
                .startsWith("fail  cluster other: it is the same etcd as lab; both have the etcd on 10.0.1.1");
    }

    @Test
    void twins_from_one_template_pass() throws InterruptedException {
        lines();
        cluster = simulated(3, new Version(3, 4, 23));
        List.of(1, 2, 3).forEach(cluster::reboot);
        lines("other", Optional.empty());

        assertThat(diagnosisCheck.findDuplicates()).isEmpty();
    }

    @Test
    void twins_without_a_login_pass_with_a_warning_until_they_differ() throws InterruptedException {
        hasLogin = false;
        lines();
        cluster = simulated(3, new Version(3, 4, 23));
        lines("other", Optional.empty());

        assertThat(diagnosisCheck.findDuplicates()).extracting(CheckLine::level).containsExactly(CheckLine.Level.WARN);

        var from = cluster.inventory(List.of()).endpoints().getFirst();
        var _ = cluster.call(new EtcdCall.MoveLeader(cluster.memberOn(2)), from, Duration.ofSeconds(1));

        assertThat(diagnosisCheck.findDuplicates()).isEmpty();
    }

    private final class Hosts implements ForwardingHosts {
        @Override
        public HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
            var view = cluster.observe(host, focus, deadline);
            if (view instanceof HostView.Reached reached) {
                view = change.apply(reached);
            }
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
        public CallOutcome execute(Action.OnHost action, Duration deadline) {
            throw new IllegalStateException("a drill changes nothing");
        }

        @Override
        public WalResult readWal(Address host, String dataDirectory, Duration deadline) {
            return cluster.readWal(host, dataDirectory, deadline);
        }

        @Override
        public JournalTail followJournal(Address host, String unit, Consumer<String> line) {
            throw new IllegalStateException("a drill follows nothing");
        }

        @Override
        public HostPort hosts() {
            return cluster;
        }
    }
}
