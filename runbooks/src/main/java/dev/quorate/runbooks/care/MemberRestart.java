package dev.quorate.runbooks.care;

import dev.quorate.core.cluster.HostExam;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.cluster.StartTrial;
import dev.quorate.core.cluster.VersionStep;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.RestartCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.runbooks.guards.HostGuards;
import dev.quorate.runbooks.guards.RootCauseGuards;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.HostSteps;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The restart of one healthy member, alone or as a part of `restart members`.
public record MemberRestart(PlanContext now, Member member, EtcdHost place) {
    private static final int START_SECONDS = 120;
    /// As long as kubeadm's startup probe waits.
    private static final int POD_START_SECONDS = 250;

    Optional<VersionStep> versionChange() {
        return VersionStep.of(now.seen(), member, place.address());
    }

    /// Returns why this member must not be stopped: it might not start again.
    Optional<Refusal> findRefusal(RefusalFactory refusals) {
        var guards = new HostGuards(refusals, now.seen(), place);
        return new RootCauseGuards(refusals, now.seen())
                .checkHost(place)
                .or(guards::checkUnit)
                .or(() -> BlockingFindings.findRestartBlocker(place.address(), now.seen())
                        .map(refusals::forCause))
                .or(guards::checkDataDirectory)
                .or(() -> guards.checkWalOwner(member.id(), now.health().id()));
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
                ? Optional.of(Remark.of(
                        Remark.Kind.NOTE,
                        "This restart is an outage, because " + member.where() + why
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
        if (place.facts().etcdVersion().isEmpty()) {
            doubts.add("I cannot read which version of etcd is installed on " + at
                    + ". The restart may change its version.");
        }
        return doubts;
    }

    /// `finishesUpgrade` is whether the whole cluster has the new minor version for good once this member has started.
    public List<Step> steps(boolean finishesUpgrade) {
        var at = place.address();
        var unit = place.unit().name();
        var version = versionChange().map(known -> known.to().toString()).orElse("");
        var stop = new Step(
                "Stop and mask " + unit + " on " + at,
                Risk.CHANGING,
                at.value(),
                new RestartCheck.ComesBack(at, version, now.health().quorum().healthy()),
                new Action.StopMember(at, unit, member.id()),
                new HostCheck.Fenced(at, unit),
                new Undo.By(
                        "start etcd on " + at + " again, if that is safe",
                        List.of(new Action.UnmaskAndStart(at, unit)),
                        new RestartCheck.Resumed(at, unit)),
                30);
        var start = startStep(now, member, place);
        return List.of(
                stop,
                HostSteps.unmaskWithoutUndo(place, new Check.Anything(), Risk.CHANGING),
                finishesUpgrade
                        ? start.finishingUpgrade(versionChange().orElseThrow().to())
                        : start,
                VerifySteps.waitUntil(
                        now.ask(),
                        "Wait until " + at + " has caught up",
                        new RestartCheck.Steady(member.id(), version),
                        START_SECONDS));
    }

    static Step startStep(PlanContext now, Member member, EtcdHost place) {
        var at = place.address();
        var url = member.peerUrls().getFirst();
        var holdsLog = new HostCheck.HoldsLog(
                at,
                place.dataDirectory(),
                new HostView.WalIdentity(member.id(), now.health().id()));
        var answers = new ClusterCheck.Answers(at, place.unit().name(), url);
        var waitSeconds = place.unit().isPod() ? POD_START_SECONDS : START_SECONDS;
        return HostSteps.startEtcd(place, url, Risk.CHANGING, holdsLog, answers, waitSeconds);
    }
}
