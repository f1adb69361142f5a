package dev.quorate.deploy.page;

import static dev.quorate.deploy.page.PageStage.OPS;

import dev.quorate.core.advice.Advice;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.remedy.OpenRun;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.watch.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/// A bad night in a small fleet, for the browser and for the manual's pictures. The members' figures are made up.
record Night(PageStage stage, RunId done, RunId running, RunId waiting, RunId quiet, IncidentId incident) {

    private static final List<String> CALM = List.of("prod-us", "staging-eu", "k8s-build", "patroni-billing", "vault");

    static Night begun() {
        var stage = new PageStage(Map.of("prod-eu", OPS, "patroni-search", OPS, "k8s-lab", OPS, "registry", OPS));
        stage.cluster("registry").wipeMemberData(3);
        var broken = stage.look("registry");
        var incident = stage.openIncident(
                "registry", OPS, broken.headline(), broken.findings().getFirst().summary());
        stage.clock.advance(Duration.ofSeconds(50));
        stage.record(incident, new IncidentEvent.Acknowledged("alice", "unix:alice", ""));
        var done = replaced(stage, "registry", "10.0.1.3", "the VM was rebuilt (INC-2041)");
        stage.recordPlan(incident, done);
        stage.held("registry").replaceSlowly(stage.clock::advance, () -> {});
        stage.await(done, RunState.DONE);
        stage.record(
                incident,
                new IncidentEvent.Closed(
                        stage.clock.now(), stage.look("registry").headline()));
        var denied = stage.ask("prod-eu", "restart member 10.0.1.1", "it feels slow");
        stage.decide("bob", denied, "deny %s because its disk is fine");
        stage.await(denied, RunState.DENIED);
        var backup = stage.ask("prod-eu", "save snapshot", "the kernel is upgraded tonight");
        stage.decide("bob", backup, "approve %s");
        stage.await(backup, RunState.DONE);
        var quiet = stage.ask("k8s-lab", "quiet 2m", "the rack is moved");
        stage.clock.advance(Duration.ofMinutes(7));

        stage.cluster("patroni-search").wipeMemberData(2);
        var running = replaced(stage, "patroni-search", "10.0.1.2", "its disk was wiped");
        for (var acts : List.of(1, 3, 5)) {
            stage.held("patroni-search").heldFrom().set(acts);
            stage.await(() -> stage.cluster("patroni-search").acts().size() >= acts
                    && stage.progress(running).phase() == RunProgress.StepPhase.INTENDED);
            stage.clock.advance(Duration.ofSeconds(4));
        }
        stage.cluster("prod-eu").wipeMemberData(2);
        var waiting = stage.ask("prod-eu", "replace member 10.0.1.2", "its disk failed");
        stage.cluster("k8s-lab").unmount(1);
        stage.cluster("k8s-lab").unmount(3);
        var down = stage.showWithPast(stage.look("k8s-lab"), outage(stage.clock.now()));
        stage.openIncident(
                "k8s-lab", OPS, down.headline(), down.findings().getFirst().summary());
        stage.show(repairing(stage.look("patroni-search"), stage.progress(running)));
        var healthy = stage.look("registry");
        CALM.forEach(name -> stage.twin(healthy, name));
        stage.showWithPast(stage.look("prod-eu"), past(stage.clock.now()));
        stage.configure(PageStage.people("alice", "bob"), Optional.empty());
        return new Night(stage, done, running, waiting, quiet, incident);
    }

    private static RunId replaced(PageStage stage, String cluster, String host, String reason) {
        stage.held(cluster).holdAfterFirstChange();
        var run = stage.ask(cluster, "replace member " + host, reason);
        stage.clock.advance(Duration.ofSeconds(40));
        stage.decide("bob", run, "approve %s");
        return run;
    }

    private static ClusterStatus repairing(ClusterStatus view, RunProgress run) {
        var open = new OpenRun(
                run.digest().brief(),
                "replace member 10.0.1.2",
                OpenRun.State.RUNNING,
                "step " + run.mark().step() + " of " + run.stepCount(),
                run.permitted(),
                Set.of(),
                "",
                Set.of(),
                "",
                false);
        var seen = view.seen().orElseThrow();
        return new ClusterStatus(
                view.inventory(),
                true,
                Optional.of(seen.withExam(seen.exam().withRuns(List.of(open)))),
                view.headline(),
                new Advice(List.of(), Optional.empty(), Optional.empty()),
                view.past(),
                Optional.empty(),
                Map.of());
    }

    /// Two members die five minutes ago, and the second one is left without a quorum.
    static Past outage(Instant now) {
        var none = Past.Point.NOT_READ;
        var members = new HashMap<Address, Past.Course>();
        for (var member = 1; member <= 3; member++) {
            var recent = new ArrayList<Past.Point>();
            for (var ago = 3600; ago >= 0; ago -= 30) {
                var serves = ago > 300;
                recent.add(new Past.Point(
                        now.getEpochSecond() - ago,
                        serves || member == 2,
                        serves && member == 1,
                        serves ? 3 + member : none,
                        serves ? 6 + member : none,
                        1_400_000,
                        none));
            }
            members.put(new Address("10.0.1." + member), new Past.Course(recent, List.of(), Optional.empty()));
        }
        return Past.NONE
                .withMembers(members)
                .withEvents(List.of(new Past.Event(now.minusSeconds(300), "The quorum was lost.")));
    }

    /// The second member's disk gets slow, it loses leadership, and then it dies.
    private static Past past(Instant now) {
        var noise = new Random(7);
        var members = new HashMap<Address, Past.Course>();
        for (var member = 1; member <= 3; member++) {
            var recent = new ArrayList<Past.Point>();
            for (var ago = 3600; ago >= 0; ago -= 30) {
                var slow = member == 2 ? Math.max(0, 1300 - ago) / 14 : 0;
                var leads = member == (ago > 600 ? 2 : 1);
                recent.add(new Past.Point(
                        now.getEpochSecond() - ago,
                        member != 2 || ago > 300,
                        leads,
                        4 + member + noise.nextInt(3) + (ago > 600 ? Math.max(0, 1300 - ago) / 40 : 0),
                        5 + 2 * member + noise.nextInt(4) + slow + noise.nextInt(slow / 3 + 1),
                        (400L + 14L * member) << 20,
                        300L << 20));
            }
            var sizes = new ArrayList<Past.Point>();
            for (var hours = 72; hours > 1; hours--) {
                sizes.add(new Past.Point(
                        now.getEpochSecond() - hours * 3600L,
                        true,
                        false,
                        5,
                        5,
                        (400L + 14L * member - (hours < 40 ? hours * 5L : hours * 5L - 260)) << 20,
                        0));
            }
            members.put(new Address("10.0.1." + member), new Past.Course(recent, sizes, Optional.empty()));
        }
        return Past.NONE
                .withMembers(members)
                .withEvents(List.of(
                        new Past.Event(now.minusSeconds(900), "fsync rose on 10.0.1.2."),
                        new Past.Event(now.minusSeconds(600), "The leader changed to 10.0.1.1."),
                        new Past.Event(now.minusSeconds(300), "10.0.1.2 went down.")));
    }
}
