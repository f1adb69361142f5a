package dev.quorate.runbooks.replace;

import dev.quorate.core.assessment.members.Spares;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.Optional;

/// Refuses to rebuild a member on a host that is away or has no etcd any more, and names the ways that need neither.
final class LostHostGuard {

    private LostHostGuard() {}

    static Optional<Refusal> findRefusal(PlanContext now, RefusalFactory refusals, Member member) {
        var at = member.address();

        return switch (now.seen().host(member.address()).orElse(null)) {
            case HostView.Unreached host
            when host.obstacle() == HostView.Obstacle.UNREACHABLE || host.obstacle() == HostView.Obstacle.TIMEOUT ->
                Optional.of(refusals.refuse(
                        RefusalCode.HOST_UNREACHABLE,
                        "I cannot work on " + at + ": " + host.why() + ".",
                        suggestOtherHost(
                                now,
                                at,
                                host.instead() + " If it has a new address, put that into the cluster's `endpoints`.",
                                "If it is gone for good")));
            case HostView.Reached(_, _, var facts)
            when facts.owner() instanceof HostView.Nobody(var why) ->
                Optional.of(refusals.refuse(
                        RefusalCode.HOST_NOT_READY,
                        "No unit on " + at + " runs etcd: " + why + ".",
                        StaticPod.isOnAnyHost(now.seen().hosts())
                                ? Remedy.byHand("If the manifest was only moved, put it back.")
                                        .orCommand("After `kubeadm reset`, remove the member.", BotCommand.remove(at))
                                        .thenByHand("Then run `kubeadm join --control-plane` there.")
                                : suggestOtherHost(
                                        now,
                                        at,
                                        "Install the unit there without starting it, then ask again.",
                                        "If etcd was taken off that host for good")));
            case null, default -> Optional.empty();
        };
    }

    private static Remedy suggestOtherHost(PlanContext now, Address at, String repair, String ifLost) {
        return Spares.in(now.seen()).stream()
                .findFirst()
                .map(spare -> Remedy.byHand(repair)
                        .orCommand(ifLost + ", replace it with " + spare + ".", BotCommand.replace(at, spare)))
                .orElse(Remedy.byHand(repair + " " + ifLost + ", put a new host into my configuration, and ask again."))
                .orCommand(
                        "Without a new host, remove the lost member now, and use `add member` later.",
                        BotCommand.remove(at));
    }
}
