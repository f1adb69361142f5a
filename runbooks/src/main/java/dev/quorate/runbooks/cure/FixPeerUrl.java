package dev.quorate.runbooks.cure;

import dev.quorate.core.assessment.members.Whereabouts;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Target;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.DataLossGuards;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Corrects a member's peer URL in the member list to the one that its unit advertises and listens on. etcd reads that
/// setting only at a member's first start, so the list keeps the old URL when a host's address, port or scheme
/// changes.
public final class FixPeerUrl extends BuiltInRunbook {
    public FixPeerUrl() {
        super("fix-peer-url", "fix peer url of X:MEMBER", "correct a peer URL in the member list");
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {

        return PlanPipeline.planWithQuorum(ask, seen, now -> switch (MemberResolver.resolve(now)) {
            case Target.None(var refusal) -> refusal;
            case Target.One(var member) -> planFor(now, member);
        });
    }

    private static Planned planFor(PlanContext now, Member member) {
        var refusals = new RefusalFactory(
                "I did not plan to change the peer URL of " + now.ask().target("X") + ".");
        if (member.learner() || !member.started()) {
            return refusals.refuse(
                    RefusalCode.WRONG_MEMBER_ROLE,
                    member.learner()
                            ? member.where() + " is a learner, and some versions of etcd would turn it into a voter"
                                    + " when its peer URL changes."
                            : member.where() + " has never started, so it has no data to keep.",
                    Remedy.ofCommand("Remove it, and add its host again afterwards.", BotCommand.remove(member.id())));
        }
        var found = Whereabouts.of(now.seen(), now.health().id(), member).orElse(null);
        if (found == null) {
            return refusals.refuse(
                    RefusalCode.DATA_UNUSABLE,
                    "Either no host or more than one host has the data of member " + member.id()
                            + ", so I do not know its real address.",
                    Remedy.beforeAskingAgain("If its host has a new address, put that into the cluster's `endpoints`,"
                            + " and run `systemctl reload quorate`."));
        }
        var url = found.peerUrl();
        if (url.isEmpty()) {
            return refusals.refuse(
                    RefusalCode.HOST_NOT_READY,
                    found.unit().name() + " on " + found.host()
                            + " has no usable peer URL. It must advertise a URL that it listens on and"
                            + " that other hosts can reach.",
                    Remedy.beforeAskingAgain(advisePeerUrls(now, found, "set")));
        }
        var refusal = findRefusal(now, refusals, found, url.get());
        return refusal.isPresent() ? refusal.get() : plan(now, found, url.get());
    }

    private static String advisePeerUrls(PlanContext now, Whereabouts found, String verb) {
        var settings = HostSettings.of(found.host(), now.seen());
        return settings.locate("initial-advertise-peer-urls")
                .change(verb)
                .and(settings.locate("listen-peer-urls").change(verb))
                .toSentence(found.host());
    }

    private static Optional<Refusal> findRefusal(PlanContext now, RefusalFactory refusals, Whereabouts found, Url url) {
        if (found.member().hasPeerUrl(url)) {
            return Optional.of(refusals.refuse(
                    RefusalCode.NOTHING_TO_DO,
                    "The member list and the settings on " + found.host() + " both say " + url + ".",
                    Remedy.beforeAskingAgain(
                            "If that URL is wrong, change it first. " + advisePeerUrls(now, found, "correct"))));
        }
        if (found.unit().needsReload()) {
            return Optional.of(refusals.refuse(
                    RefusalCode.HOST_NOT_READY,
                    "systemd on " + found.host() + " has not read the changed files of "
                            + found.unit().name() + ".",
                    Remedy.beforeAskingAgain("Run `systemctl daemon-reload` there.")));
        }
        if (!url.address().equals(found.host())
                && now.seen().facts(url.address()).isPresent()) {
            return Optional.of(refusals.refuse(
                    RefusalCode.HOST_NOT_READY,
                    "The settings on " + found.host() + " advertise " + url + ", which is another host.",
                    Remedy.beforeAskingAgain(advisePeerUrls(now, found, "correct"))));
        }
        if (now.health().healthy(found.member())
                && found.member().voter()
                && now.health().voters().size() > 1
                && now.health().quorum().failureTolerance() < 1
                && !found.isMisaddressed()) {
            return Optional.of(refusals.refuse(
                    RefusalCode.QUORUM_AT_RISK,
                    "The peer URL in the member list may still work. If " + url
                            + " does not work, the change would cost the cluster its quorum.",
                    "Ask again when the cluster can lose a member."));
        }
        return now.health()
                .withPeerUrl(url)
                .map(other -> refusals.refuse(
                        RefusalCode.HOST_IN_USE,
                        "Member " + other.id() + " has " + url + " in the member list.",
                        Remedy.unlessDiagnosed("Ask `diagnose` to see which of the two entries is wrong.")))
                .or(() -> new DataLossGuards(refusals, now).refuseIfUniqueData(found.host()));
    }

    private static Plan plan(PlanContext now, Whereabouts found, Url url) {
        var member = found.member();
        var old = member.peerUrls().getFirst();
        var steps = new ArrayList<Step>();
        steps.add(new Step(
                "Change the peer URL of " + found.host() + " to " + url,
                Risk.CHANGING,
                found.host().value(),
                new HostCheck.HoldsLog(
                        found.host(),
                        now.seen().data(found.host()).orElseThrow().path(),
                        new WalIdentity(member.id(), now.health().id())),
                new Action.UpdatePeerUrl(member.id(), url),
                new ClusterCheck.PeerUrlIs(member.id(), url),
                new Undo.By(
                        "change the peer URL of " + found.host() + " back to " + old,
                        List.of(new Action.UpdatePeerUrl(member.id(), old)),
                        new ClusterCheck.PeerUrlIs(member.id(), old)),
                60));
        var remarks = new ArrayList<>(List.of("The member list has "
                + member.peerUrls().stream().map(Url::toString).collect(Collectors.joining(", ")) + ". "
                + found.unit().name() + " on " + found.host() + " advertises " + url + "."));
        if (found.unit().running()) {
            steps.add(VerifySteps.waitUntil(
                    now.ask(),
                    "Verify that " + found.host() + " is healthy",
                    new ClusterCheck.Answers(found.host(), found.unit().name(), url),
                    60));
            remarks.add("I read this URL from the settings that etcd will use at its next start."
                    + " If they were changed while etcd was running, ask " + BotCommand.restart(found.host())
                    + " first.");
        } else {
            remarks.add("etcd is not running on " + found.host() + ". Afterwards, ask " + BotCommand.start(found.host())
                    + ".");
        }
        return now.planWithoutComparison(
                "fix peer url of " + found.host() + " in " + now.ask().cluster(),
                List.of(),
                Remarks.notes(remarks),
                steps);
    }
}
