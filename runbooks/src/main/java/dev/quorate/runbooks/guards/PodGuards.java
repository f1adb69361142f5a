package dev.quorate.runbooks.guards;

import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.pod.PodObstacles;
import dev.quorate.core.plan.Refusal;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.Optional;

/// The reasons in a pod and its StatefulSet to refuse a plan. The volume cannot be read before an approval, so the run
/// checks the data and the free space, before its first step that cannot be undone.
public record PodGuards(PlanContext now, RefusalFactory refusals, ObservedPod pod) implements MemberGuards {
    @Override
    public Optional<Refusal> checkReplacement(Member failed) {
        return checkJoin();
    }

    /// Returns why the pod should not become a new member.
    public Optional<Refusal> checkJoin() {
        var blocker = pod.isStranded()
                ? Optional.<Refusal>empty()
                : new RootCauseGuards(refusals, now.seen())
                        .checkFindings(pod.host().address());
        return blocker.or(() -> new PodObstacles(pod).findForJoin().map(this::refuse));
    }

    @Override
    public Optional<Refusal> checkRestart(Member member) {
        return checkStart(member)
                .or(() -> BlockingFindings.findRestartBlocker(pod.host().address(), now.seen())
                        .map(refusals::forCause));
    }

    @Override
    public Optional<Refusal> checkStart(Member member) {
        return new RootCauseGuards(refusals, now.seen())
                .checkFindings(pod.host().address())
                .or(() -> new PodObstacles(pod).findForRestart().map(this::refuse));
    }

    private Refusal refuse(PodObstacles.Obstacle obstacle) {
        return refusals.refuse(obstacle.code(), obstacle.why(), obstacle.remedy());
    }
}
