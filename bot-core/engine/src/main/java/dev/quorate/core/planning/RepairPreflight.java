package dev.quorate.core.planning;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.Distribution;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.bot.SlowBotDetector;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.pod.PodObstacles;
import dev.quorate.core.observe.PreflightRunner;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Readiness;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.plan.Target;
import dev.quorate.core.plan.Trial;
import dev.quorate.core.port.Disk;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.shell.SupposedHosts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Checks whether the repairs of a cluster would work. The runbooks plan for simulated failures, and the needs of
/// their plans are tried on the real hosts. Nothing is changed or recorded.
///
/// - `disk`: where snapshots are saved
public record RepairPreflight(List<Runbook> runbooks, Disk disk) {
    public RepairPreflight {
        runbooks = List.copyOf(runbooks);
    }

    public enum Repair {
        REPLACE("replace-member"),
        RECOVER("recover-cluster"),
        RESTORE("restore-cluster"),
        /// Checked only for pods. On hosts, the detectors report what would keep a member from starting again.
        RESTART("restart-members");

        private final String runbook;

        Repair(String runbook) {
            this.runbook = runbook;
        }
    }

    public sealed interface Result {}

    /// A distribution repairs this cluster with its own tools.
    public record ManagedElsewhere(Distribution manager) implements Result {}

    public record NoLogin() implements Result {}

    /// The bot had too little CPU to see every member and host. The check would take those for dead.
    public record BotTooSlow() implements Result {}

    /// There is no member list to suppose anything about.
    public record NoQuorum() implements Result {}

    /// Every plan is refused, whatever it is for.
    public record Refused(Refusal refusal) implements Result {}

    /// `cases` has no replacement in a cluster that cannot lose a voter, and no restore for etcd 2. While a voter is
    /// down, no other would be replaced, and nothing would be recovered from it.
    public record Checked(ClusterHealth.Clear health, List<ScenarioResult> cases) implements Result {
        public Checked {
            cases = List.copyOf(cases);
        }
    }

    /// `host` is the one that is replaced or that survives; a restore has none.
    public record ScenarioResult(Repair repair, Optional<String> host, Readiness readiness) {
        public static Readiness combine(List<ScenarioResult> cases) {
            var all = cases.stream().map(ScenarioResult::readiness).toList();
            return new Readiness(
                    all.stream().flatMap(one -> one.obstacles().stream()).toList(),
                    all.stream().flatMap(one -> one.tried().stream()).toList(),
                    all.stream().flatMap(one -> one.untried().stream()).toList());
        }
    }

    private record Scenario(Repair repair, Optional<Member> member, ClusterState state) {}

    /// `lineage` is what the audit record knows of the cluster's ids, if it can be read.
    public Result check(ClusterReader cluster, ClusterState observed, Optional<Lineage> lineage)
            throws InterruptedException {
        var seen = lineage.map(observed::withLineage).orElse(observed);
        var manager = PlanFactory.findManagingDistro(cluster.inventory(), seen);
        if (manager.isPresent()) {
            return new ManagedElsewhere(manager.get());
        }
        if (seen.hosts().stream().anyMatch(SupposedHosts::hasNoLogin)) {
            return new NoLogin();
        }
        if (SlowBotDetector.missedAnyAnswer(seen)) {
            return new BotTooSlow();
        }
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return new NoQuorum();
        }
        var another = ClusterIdGuard.findRefusal(seen);
        if (another.isPresent()) {
            return new Refused(another.get());
        }
        var scenarios = KubernetesAccessDetector.isStatefulSet(seen)
                ? listPodScenarios(new FailureScenarios(FailureScenarios.withRepairRole(seen), health))
                : listScenarios(new FailureScenarios(seen, health));
        return new Checked(health, checkScenarios(cluster, scenarios, seen));
    }

    /// The obstacles in a StatefulSet are the same with and without the Role for repairs, so the plans suppose it.
    private static List<Scenario> listPodScenarios(FailureScenarios failures) {
        var all = listScenarios(failures);
        if (failures.health().downVoters().isEmpty()) {
            all.add(new Scenario(Repair.RESTART, Optional.empty(), failures.seen()));
        }
        return all;
    }

    private static List<Scenario> listReplacements(FailureScenarios failures) {
        var health = failures.health();
        var down = health.voters().stream().filter(one -> !health.healthy(one)).toList();
        var all = new ArrayList<Scenario>();
        if (health.voters().size() > 2) {
            for (var one : down.isEmpty() ? health.voters() : down) {
                all.add(new Scenario(Repair.REPLACE, Optional.of(one), failures.withWipedMember(one)));
            }
        }
        return all;
    }

    private static List<Scenario> listScenarios(FailureScenarios failures) {
        var health = failures.health();
        var all = listReplacements(failures);
        health.healthyVoters()
                .forEach(
                        one -> all.add(new Scenario(Repair.RECOVER, Optional.of(one), failures.withOnlySurvivor(one))));
        if (health.has(Capability.SNAPSHOTS)) {
            all.add(new Scenario(Repair.RESTORE, Optional.empty(), failures.withAllDataLost()));
        }
        return all;
    }

    /// Without the Role for repairs, the needs of a plan for pods cannot be tried.
    private List<ScenarioResult> checkScenarios(ClusterReader cluster, List<Scenario> all, ClusterState seen)
            throws InterruptedException {
        var hasRights = ObservedPod.all(seen).allMatch(ObservedPod::mayBeChanged);
        var planned = new ArrayList<Planned>();
        for (var one : all) {
            planned.add(planRepair(cluster, one));
        }
        var checks = new ArrayList<Trial>();
        for (var at = 0; at < all.size(); at++) {
            if (hasRights && planned.get(at) instanceof Plan plan) {
                checks.add(new Trial(plan, 1, all.get(at).state()));
            }
        }
        var results = new PreflightRunner(cluster.etcd(), cluster.hosts())
                .check(checks)
                .iterator();
        var cases = new ArrayList<ScenarioResult>();
        for (var at = 0; at < all.size(); at++) {
            var readiness = switch (planned.get(at)) {
                case Plan _ -> hasRights ? results.next() : new Readiness(List.of(), List.of(), List.of());
                case Refusal refusal -> new Readiness(listObstacles(all.get(at), refusal, seen), List.of(), List.of());
            };
            cases.add(new ScenarioResult(
                    all.get(at).repair(), all.get(at).member().map(Member::where), readiness));
        }
        return cases;
    }

    /// A refusal tells somebody in an outage what to do now. For pods, this takes it apart into what can be cured in
    /// advance. The lines of such a cure after its first are commands. It is empty for an incurable obstacle.
    /// People follow these cures now, so they are made for the pods as they are, and not for the scenario.
    private static List<Readiness.Obstacle> listObstacles(Scenario scenario, Refusal refusal, ClusterState seen) {
        var inPods = ObservedPod.all(FailureScenarios.withRepairRole(seen))
                .filter(pod -> pod.leaveToOperator().isEmpty())
                .filter(pod -> scenario.member().stream()
                        .allMatch(member -> member.isAt(pod.host().address())))
                .map(PodObstacles::new)
                .flatMap(pod -> switch (scenario.repair()) {
                    case REPLACE -> pod.listForReplacement().stream();
                    case RECOVER, RESTORE -> pod.listForRebuild(false).stream();
                    case RESTART -> pod.listForRestart().stream();
                })
                .map(one -> new Readiness.Obstacle(
                        one.why(),
                        one.isIncurable() ? "" : Remedy.of(one.remedy().cures()).textWithBlocks()))
                .toList();
        return inPods.isEmpty()
                ? List.of(new Readiness.Obstacle(refusal.why(), refusal.remedy().inOneLine()))
                : inPods;
    }

    private Planned planRepair(ClusterReader cluster, Scenario scenario) throws InterruptedException {
        var name = scenario.repair().runbook;
        var slots = scenario.member()
                .map(member ->
                        Map.<String, Ask.Argument>of("X", new Ask.ForMember(toTarget(scenario.repair(), member))))
                .orElse(scenario.repair() == Repair.RESTORE ? Map.of("SNAPSHOT", new Ask.ForName("latest")) : Map.of());
        var runbook = runbooks.stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
        var ask = new Ask(name, scenario.state().name(), slots, Optional.empty(), "nobody");
        var access = Optional.of(new PlanJob.Access(cluster, disk));
        return PlanPass.plan(
                PlanPass.CHECK,
                new PlanJob(runbook, ask, scenario.state(), scenario.state(), access, Optional.empty()));
    }

    /// Without a quorum there is no member list, so a recovery names a host.
    private static Target toTarget(Repair repair, Member member) {
        return new Target(repair == Repair.REPLACE ? member.id().hex() : member.where());
    }
}
