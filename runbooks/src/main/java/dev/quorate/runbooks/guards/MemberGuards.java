package dev.quorate.runbooks.guards;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.PodLauncher;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.SystemdLauncher;
import java.util.Optional;

/// The reasons on a member's host, or in its pod, to refuse the steps of its [Launcher].
public sealed interface MemberGuards permits SystemdGuards, PodGuards {
    static MemberGuards of(PlanContext now, RefusalFactory refusals, Launcher launcher) {
        return switch (launcher) {
            case SystemdLauncher onHost -> new SystemdGuards(now, refusals, onHost.place());
            case PodLauncher(var pod) -> new PodGuards(now, refusals, pod);
        };
    }

    /// Returns what keeps a plan off this host: a refusal if it cannot be worked on, or the plan that first cleans
    /// up after an unfinished one. If this is empty, [Launcher#at] has a launcher.
    static Optional<Planned> findObstacle(PlanContext now, Address host, RefusalFactory refusals) {
        return ObservedPod.at(host, now.seen()).isPresent()
                ? Optional.empty()
                : EtcdHost.refuseIfUnusable(host, now.seen(), refusals)
                        .map(Planned.class::cast)
                        .or(() -> LeftoverCleanupPlanner.planIfNeeded(now, host));
    }

    /// Returns why the member should not be rebuilt there.
    Optional<Refusal> checkReplacement(Member failed);

    /// Returns why this healthy member must not be stopped: it might not start again.
    Optional<Refusal> checkRestart(Member member);

    /// Returns why this member, which is down, must not start from its data.
    Optional<Refusal> checkStart(Member member);
}
