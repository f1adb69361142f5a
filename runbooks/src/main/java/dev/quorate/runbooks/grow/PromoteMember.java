package dev.quorate.runbooks.grow;

import dev.quorate.core.cluster.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Guard;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.plan.Target;
import dev.quorate.runbooks.steps.Learners;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.Plans;
import dev.quorate.runbooks.steps.Refusals;
import java.util.Optional;

/// Promotes a learner that somebody added and never promoted. Nothing on its host is touched. When a voter is dead,
/// this is the quickest way to gain a healthy voter.
public final class PromoteMember implements Runbook {
    @Override
    public String name() {
        return "promote-member";
    }

    @Override
    public Phrase phrase() {
        return Phrase.of("promote member X:MEMBER");
    }

    @Override
    public String summary() {
        return "promote a learner that somebody added and left";
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        return Plans.withQuorum(ask, seen, now -> switch (ask.target("X").in(now.health(), now.hostNames())) {
            case Target.None(var refusal) -> refusal;
            case Target.One(var member) -> planFor(now, member);
        });
    }

    private static Planned planFor(PlanContext now, Member learner) {
        var refusals = new Refusals("I did not plan to promote " + learner.where() + ".");
        return voter(refusals, learner)
                .or(() -> new Learners(now, refusals).notReady(learner))
                .or(() -> guarded(now, refusals, learner.peerUrls().getFirst()))
                .<Planned>map(refusal -> refusal)
                .orElseGet(() -> Learners.promotion(now, learner));
    }

    private static Optional<Refusal> voter(Refusals refusals, Member member) {
        return member.voter()
                ? Optional.of(refusals.no(member.where() + " is already a voter.", "Ask `members` to see who votes."))
                : Optional.empty();
    }

    private static Optional<Refusal> guarded(PlanContext now, Refusals refusals, Url url) {
        return Guard.objection(new Change.Promote(url), now.health(), url)
                .map(objection -> refusals.no(objection.why(), objection.remedy()));
    }
}
