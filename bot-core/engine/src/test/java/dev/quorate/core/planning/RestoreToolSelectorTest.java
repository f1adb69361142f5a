package dev.quorate.core.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Plans;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.rehearsal.RehearsalCluster;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class RestoreToolSelectorTest {
    private static final String IN_IMAGE = "ctr:etcd:3.5.16#etcdctl";
    private static final String ON_HOST = "/usr/bin/etcdutl";

    @Test
    void the_first_tool_that_runs_is_named() throws Exception {
        assertThat(named()).isEqualTo(IN_IMAGE);
        assertThat(named(IN_IMAGE)).isEqualTo(ON_HOST);
        assertThat(named(IN_IMAGE, ON_HOST)).isEqualTo("/usr/bin/etcdctl");
    }

    @Test
    void if_none_runs_the_first_is_left_for_the_trial_to_refuse() throws Exception {
        assertThat(named(IN_IMAGE, ON_HOST, "/usr/bin/etcdctl")).isEqualTo(IN_IMAGE);
    }

    private static String named(String... failing) throws InterruptedException {
        var seen = Scene.of(1)
                .host(1, host -> {
                    host.installed = Version.parse("3.5.16");
                    host.tools = List.of(IN_IMAGE, ON_HOST, "/usr/bin/etcdctl");
                })
                .state();
        var simulated = new RehearsalCluster(Scene.NAME, 1, new SettableClock(Scene.AT));
        var cluster = new ReadOnlyCluster(
                simulated.inventory(List.of("console:ops")), simulated, new Hosts(List.of(failing)));
        var access = Optional.of(new PlanJob.Access(cluster, Disk.UNLIMITED));
        var job = new PlanJob(new Restore(), Plans.replace().ask(), seen, seen, access, Optional.empty());
        var plan = (Plan) PlanPass.plan(PlanPass.CHECK, job);
        return ((Action.RestoreData) plan.step(1).action()).program();
    }

    private static Plan restoring(ClusterState seen) {
        var at = Scene.address(1);
        var tool = seen.facts(at).orElseThrow().restorer().orElseThrow();
        var action = new Action.RestoreData(at, "/var/lib/etcd", "a.db", tool, "etcd", "a", "", "", Scene.peer(1), 0);
        var anything = new Check.Anything();
        return Plans.replace()
                .withSteps(List.of(new Step(
                        "Restore",
                        Risk.DISASTER,
                        "",
                        anything,
                        action,
                        new HostCheck.DataEntry(at, "/var/lib/etcd", "restored"),
                        new Undo.NotNeeded(),
                        1)));
    }

    private record Restore() implements Runbook {
        @Override
        public String name() {
            return "restore";
        }

        @Override
        public Phrase phrase() {
            throw new UnsupportedOperationException("nobody types it");
        }

        @Override
        public String summary() {
            return "restore";
        }

        @Override
        public Planned plan(Ask ask, ClusterState seen) {
            return restoring(seen);
        }
    }

    private record Hosts(List<String> failing) implements ForwardingHosts {
        @Override
        public Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
            return probes.stream()
                    .collect(Collectors.toMap(
                            probe -> probe,
                            probe -> failing.contains(((Probe.RestoreTool) probe).program())
                                    ? new Probe.Result.Unmet("it does not run")
                                    : new Probe.Result.Met()));
        }

        @Override
        public HostPort hosts() {
            throw new UnsupportedOperationException("nothing else is asked here");
        }
    }
}
