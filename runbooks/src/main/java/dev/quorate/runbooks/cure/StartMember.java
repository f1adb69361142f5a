package dev.quorate.runbooks.cure;

import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.detect.pod.PodRepairs;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Step;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.PodAdvice;
import dev.quorate.runbooks.guards.UnstartedMemberPlanner;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Starts a member that is stopped, or that systemd has given up. Unlike `restart member` it stops no running member,
/// so it also works without a quorum. A member that was added and has never started joins.
public final class StartMember extends BuiltInRunbook {
    public StartMember() {
        super("start-member", "start member X:MEMBER", "start a stopped member, also without a quorum");
    }

    @Override
    public Remedy adviseOnPods(Ask ask, ClusterState seen) {
        return new PodAdvice(seen).preferPlan(ask.target("X"), BotCommand::restart, PodRepairs::restart);
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        return UnstartedMemberPlanner.planIfUnstarted(ask, seen, ask.target("X"))
                .orElseGet(() -> planFromOwnData(ask, seen));
    }

    private static Planned planFromOwnData(Ask ask, ClusterState seen) {

        return HostRepair.planOnTargetHost(ask, seen, "start etcd", host -> {
            var refusal = refuseIfRunning(host)
                    .or(host::refuseIfUnmounted)
                    .or(() -> refuseWrongOwner(host))
                    .or(() -> refuseUnsafeStart(host));
            return refusal.isPresent()
                    ? refusal.get()
                    : host.plan("start member " + host.address(), List.of(), steps(host));
        });
    }

    private static Optional<Refusal> refuseIfRunning(HostRepair host) {
        var at = host.address();
        var remedy = host.servesClients()
                ? Remedy.ofCommand("You can restart it.", BotCommand.restart(at))
                : Remedy.unlessDiagnosed("Ask " + BotCommand.diagnose(at) + " to see why it does not answer clients.");
        var runs = host.place().unit().running() || host.servesClients();
        return host.refusals()
                .refuseIf(runs, RefusalCode.MEMBER_RUNNING, "etcd is already running on " + at + ".", remedy);
    }

    private static Optional<Refusal> refuseUnsafeStart(HostRepair host) {
        return switch (host.startVerdict()) {
            case StartVerdict.Safe _, StartVerdict.Final _ -> Optional.empty();
            case StartVerdict.Unsafe unsafe -> Optional.of(host.refusals().unsafeStart(unsafe));
            case StartVerdict.Unknown(var why, var remedy) ->
                Optional.of(host.refusals().refuse(RefusalCode.DATA_AT_RISK, why, remedy));
        };
    }

    private static Optional<Refusal> refuseWrongOwner(HostRepair host) {
        var owners = host.place().wrongDataOwners();
        var why = "The data on " + host.address() + " belongs to " + String.join(" and ", owners)
                + ", and etcd runs as " + host.place().unit().user() + ".";
        return host.refusals()
                .refuseIf(
                        !owners.isEmpty(),
                        RefusalCode.HOST_NOT_READY,
                        why,
                        Remedy.ofCommand(BotCommand.fixOwner(host.address())));
    }

    /// A unit that waits for its next restart is stopped first, so that it cannot start before the comparison.
    private static List<Step> steps(HostRepair host) {
        return host.place().unit().stopped()
                ? List.of(host.startStep())
                : Stream.concat(Stream.of(host.holdStoppedStep()), host.compareAndStartSteps().stream())
                        .toList();
    }
}
