package dev.quorate.core.planning;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.Distribution;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.detect.bot.SlowBotDetector;
import dev.quorate.core.finding.Question;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.KeyWorkQueue;
import dev.quorate.core.remedy.Remedy;
import java.util.List;
import java.util.Optional;

/// What is decided about a request from an observation alone, for a person's request and for the advisor's alike.
public record PlanFactory(List<Runbook> runbooks, KeyWorkQueue keyWork) {
    public PlanFactory {
        runbooks = List.copyOf(runbooks);
    }

    /// Returns a planner for advice that reads nothing. The watch uses it, so that no read delays a call.
    public Planner plannerWithoutReads(Inventory cluster) {
        return new AdvicePlanner(runbooks, cluster, Optional.empty());
    }

    /// Returns a planner for the advice in one answer. It reads the facts that a runbook asks for.
    public Planner plannerForAdvice(ClusterReader cluster, Clock clock, Purpose.Effort effort) {
        AdvicePlanner.FactReader reader = (runbook, seen) -> new Observer(clock)
                .queuedAs(keyWork.ifIdle())
                .observe(cluster, new Purpose.PlanForAdvice(seen, runbook, effort));
        return new AdvicePlanner(runbooks, cluster.inventory(), Optional.of(reader));
    }

    /// A question that takes its time for a second sample also takes it for its advice.
    public Planner plannerForAnswer(ClusterReader cluster, Clock clock, Question question) {
        return plannerForAdvice(cluster, clock, question.samplesTwice() ? Purpose.Effort.FULL : Purpose.Effort.LIGHT);
    }

    public Runbook findRunbook(ParsedCommand.PlanRequest planRequest) {
        return runbooks.stream()
                .filter(known -> known.name().equals(planRequest.runbook()))
                .findFirst()
                .orElseThrow();
    }

    /// Refuses before the runbook is asked: the cluster is another one, the bot is too slow to see it, or something
    /// else manages its members.
    static Optional<Refusal> refuseBeforePlanning(Runbook runbook, Inventory cluster, ClusterState seen) {
        var another = runbook.adoptsClusterId() || (runbook.worksInSplit() && ClusterIdGuard.seesOwnCluster(seen))
                ? Optional.<Refusal>empty()
                : ClusterIdGuard.findRefusal(seen);
        if (another.isPresent() || !runbook.touchesMembers()) {
            return another;
        }
        var what = "I planned nothing for " + seen.name() + ".";
        if (SlowBotDetector.missedAnyAnswer(seen)) {
            var why = "The machine that I run on is overloaded, so I cannot tell the state of every member.";
            return Optional.of(new Refusal(
                    RefusalCode.BOT_UNAVAILABLE, what, why, Remedy.beforeAskingAgain(SlowBotDetector.CURE)));
        }
        return findManagingDistro(cluster, seen)
                .map(manager -> new Refusal(
                        RefusalCode.UNSUPPORTED_INSTALLATION,
                        what,
                        "Its etcd is run by " + manager.word() + ", which would undo my changes.",
                        manager.instead(runbook.name(), ClusterHealth.of(seen) instanceof ClusterHealth.Clear)));
    }

    static Optional<Distribution> findManagingDistro(Inventory cluster, ClusterState seen) {
        return cluster.manager().or(() -> Distribution.detect(seen.hosts()));
    }
}
