package dev.quorate.runbooks.guards;

import dev.quorate.core.assessment.members.Stray;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.Optional;

/// Puts the guards of a unit, its data directory and its disk together, for each thing that a plan does to a member.
record SystemdGuards(PlanContext now, RefusalFactory refusals, EtcdHost place) implements MemberGuards {

    @Override
    public Optional<Refusal> checkReplacement(Member failed) {
        var guards = new HostGuards(refusals, now.seen(), place);
        return new RootCauseGuards(refusals, now.seen())
                .checkHost(place)
                .or(guards::checkUnit)
                .or(guards::checkDataDirectory)
                .or(() -> guards.checkWalOwner(failed.id(), now.health().id())
                        .filter(_ -> !Stray.isCovered(now.seen(), now.health(), place.address())))
                .or(() -> guards.checkUnitRunsMember(failed.peerUrls().getFirst())
                        .map(refusal -> failed.started() ? refusal : refuseWrongPeerUrl(failed)))
                .or(guards::checkSpace);
    }

    /// A replacement keeps the peer URL, and here that URL is the mistake.
    private Refusal refuseWrongPeerUrl(Member member) {
        return refusals.refuse(
                RefusalCode.MEMBER_UNHEALTHY,
                "The member was added with the peer URL " + member.peerUrls().getFirst()
                        + " and has never started. etcd on " + member.where() + " does not listen for peers there.",
                Remedy.ofCommand(
                        "Remove that member from the member list, and use `add member` for " + member.where()
                                + " afterwards.",
                        BotCommand.remove(member.id())));
    }

    @Override
    public Optional<Refusal> checkRestart(Member member) {
        var guards = new HostGuards(refusals, now.seen(), place);
        return new RootCauseGuards(refusals, now.seen())
                .checkHost(place)
                .or(guards::checkUnit)
                .or(() -> BlockingFindings.findRestartBlocker(place.address(), now.seen())
                        .map(refusals::forCause))
                .or(guards::checkDataDirectory)
                .or(() -> guards.checkWalOwner(member.id(), now.health().id()));
    }

    @Override
    public Optional<Refusal> checkStart(Member member) {
        return new RootCauseGuards(refusals, now.seen())
                .checkHost(place)
                .or(() -> new HostGuards(refusals, now.seen(), place).checkMemberHost(member, now.health()))
                .or(() -> findDataFault()
                        .map(fault -> refusals.refuse(
                                RefusalCode.DATA_UNUSABLE,
                                "The data on " + member.where() + " " + fault
                                        + ". Starting etcd in that state can lose acknowledged writes.",
                                Remedy.ofCommand(BotCommand.replace(member.address())))));
    }

    /// Says what is wrong with the data. A wiped member that started from a list has a log, but no keys.
    private Optional<String> findDataFault() {
        var data = place.dataFacts().orElse(null);
        if (data == null) {
            return Optional.of("cannot be read");
        }
        if (data.damaged()) {
            return Optional.of("is damaged");
        }
        if (data.wal().isEmpty()) {
            return Optional.of(data.entries().contains("member") ? "has no readable write-ahead log" : "is missing");
        }
        if (data.end().filter(end -> end.term() <= 1).isPresent()) {
            return Optional.of("has never taken part in an election");
        }
        return DataLossGuards.isOlderCopy(data) ? Optional.of("is a copy that may lack writes") : Optional.empty();
    }
}
