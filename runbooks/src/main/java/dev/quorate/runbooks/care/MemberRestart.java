package dev.quorate.runbooks.care;

import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.StartTrial;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.RestartCheck;
import dev.quorate.core.plan.Step;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The restart of one healthy member, alone or as a part of `restart members`.
public record MemberRestart(PlanContext now, Member member, Launcher place) {
    private static final int CATCH_UP_SECONDS = 120;

    Optional<VersionStep> versionChange() {
        return VersionStep.of(now.seen(), member, place.address());
    }

    /// Refuses because another member is down. Where its cause is known, its cure replaces `otherwise`.
    static Refusal refuseWhileOneIsDown(
            PlanContext now, RefusalFactory refusals, RefusalCode code, String why, Remedy otherwise) {
        return Findings.detect(now.seen()).stream()
                .filter(found -> found.matters() && !found.cures().isEmpty())
                .filter(found -> now.health().voters().stream()
                        .anyMatch(voter -> !now.health().healthy(voter) && found.isOn(voter.address())))
                .findFirst()
                .map(cause -> refusals.refuse(code, why + " " + cause.summary(), Remedy.of(cause.cures())))
                .orElseGet(() -> refusals.refuse(code, why, otherwise));
    }

    Optional<Remark> warnOfOutage() {
        var voters = now.health().voters().size();
        var why = voters == 1 ? " is the only voting member" : " is one of only two voting members";
        return member.voter() && voters <= 2
                ? Optional.of(Remark.note("This restart is an outage, because " + member.where() + why
                        + ". Clients can neither read nor write until etcd has started again."))
                : Optional.empty();
    }

    /// Describes what the preflight check of the next start could not find out.
    List<String> describePreflightGaps() {
        var at = place.address();
        var doubts = new ArrayList<>(now.seen()
                .exam()
                .of(at)
                .flatMap(HostExam::nextStart)
                .map(StartTrial::untried)
                .orElse(List.of()));
        if (place.host().facts().etcdVersion().isEmpty()) {
            doubts.add("I cannot read which version of etcd is installed on " + at
                    + ". The restart may change its version.");
        }
        return doubts;
    }

    /// `finishesUpgrade` is whether the whole cluster has the new minor version for good once this member has started.
    public List<Step> steps(boolean finishesUpgrade) {
        var at = place.address();
        var version = versionChange().map(known -> known.to().toString()).orElse("");
        var comesBack =
                new RestartCheck.ComesBack(at, version, now.health().quorum().healthy());
        var steps = new ArrayList<>(place.stopForRestart(member, comesBack));
        steps.addAll(startSteps(new Check.Anything()));
        if (finishesUpgrade) {
            steps.add(steps.removeLast()
                    .finishingUpgrade(versionChange().orElseThrow().to()));
        }
        steps.addAll(place.awaitClients());
        steps.add(VerifySteps.waitUntil(
                now.ask(),
                "Wait until " + at + " has caught up",
                new RestartCheck.Steady(member.id(), version),
                CATCH_UP_SECONDS));
        return steps;
    }

    List<Step> startSteps(Check before) {
        var log = new WalIdentity(member.id(), now.health().id());
        return place.startAsUsual(member.peerUrls().getFirst(), log, before);
    }
}
