package dev.quorate.runbooks.guards;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.PodLauncher;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.SystemdLauncher;
import java.util.Optional;
import java.util.function.Function;

/// The reasons on a member's host, or in its pod, to refuse the steps of its [Launcher].
public sealed interface MemberGuards permits SystemdGuards, PodGuards {
    static MemberGuards of(PlanContext now, RefusalFactory refusals, Launcher launcher) {
        return switch (launcher) {
            case SystemdLauncher onHost -> new SystemdGuards(now, refusals, onHost.place());
            case PodLauncher(var pod) -> new PodGuards(now, refusals, pod);
        };
    }

    /// Makes the plan for what runs etcd at this address. Refuses if that cannot be worked on, and first cleans up
    /// after an unfinished plan.
    static Planned planWithLauncher(
            PlanContext now, Address host, RefusalFactory refusals, Function<Launcher, Planned> plan) {
        return ObservedPod.at(host, now.seen())
                .map(pod -> plan.apply(new PodLauncher(pod)))
                .orElseGet(() -> LeftoverCleanupPlanner.planOnCleanHost(
                        now, host, refusals, place -> plan.apply(place.launcher())));
    }

    /// Returns why the member should not be rebuilt there.
    Optional<Refusal> checkReplacement(Member failed);

    /// Returns why this healthy member must not be stopped: it might not start again.
    Optional<Refusal> checkRestart(Member member);

    /// Returns why this member, which is down, must not start from its data.
    Optional<Refusal> checkStart(Member member);
}
