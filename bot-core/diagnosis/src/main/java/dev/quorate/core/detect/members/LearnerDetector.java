package dev.quorate.core.detect.members;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.assessment.safety.Guard;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.List;

/// A learner is listed. It has no vote, and keeps other members from being added.
public final class LearnerDetector implements Detector {

    private static final String IMPACT =
            "A learner has no vote. While it is in the member list, I cannot add or replace another" + " member.";

    static final Code NOT_PROMOTED = new Code("learner-not-promoted", Layer.CLUSTER, Severity.WARNING);
    static final Code NOT_IN_SYNC = new Code("learner-not-in-sync", Layer.CLUSTER, Severity.WARNING);

    @Override
    public List<Finding> in(ClusterState seen) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear
                ? clear.learners().stream()
                        // Its repair has to go on first, and has its own finding.
                        .filter(learner -> seen.pod(learner.address())
                                .filter(pod -> pod.template().isHeld())
                                .isEmpty())
                        .map(learner -> toFinding(learner, clear, seen))
                        .toList()
                : List.of();
    }

    private static Finding toFinding(Member learner, ClusterHealth.Clear clear, ClusterState seen) {
        var url = learner.peerUrls().getFirst();
        var at = learner.label().orElse(url.address());
        var remove = BotCommand.remove(learner.id());
        if (clear.health().get(learner.id()) instanceof ClusterHealth.Down(var why)) {
            var state = learner.started() ? " is down." : " was added and has never started.";
            var finding = NOT_IN_SYNC
                    .on(at, "The learner at " + at + state)
                    .shownBy(Clue.read(
                            seen.at(), "The member list has learner " + learner.id() + " at " + url + ": " + why + "."))
                    .meaning(IMPACT);
            var join = JoinAdvice.at(at, seen);
            if (join.isPresent()) {
                var instead = new Cure.Command("If nobody needs it, remove it instead.", remove, Cure.Turn.INSTEAD);
                return finding.shownBy(join.get().evidence()).curedBy(join.get().cure(), instead);
            }
            return finding.curedBy(new Cure.Command(
                    "If nobody is working on it, remove it. This does not affect the quorum:", remove));
        }
        var caughtUp = new ClusterCheck.CaughtUp(url, ClusterCheck.CaughtUp.CLOSE_ENOUGH).on(seen);
        if (caughtUp instanceof Verdict.Not(var why, _)) {
            var readLog = new Cure.Command(
                    "Check again in a minute. If the gap has not shrunk, read its log:", BotCommand.logs(at));
            return NOT_IN_SYNC
                    .on(at, "The learner at " + at + " has not caught up.")
                    .shownBy(Clue.read(seen.at(), why))
                    .meaning(IMPACT)
                    .curedBy(readLog, new Cure.Command("If nobody needs it, remove it:", remove));
        }
        var finding = NOT_PROMOTED
                .on(at, at + " is a learner that has caught up, but was never promoted.")
                .shownBy(Clue.read(seen.at(), ((Verdict.Holds) caughtUp).proof()))
                .meaning(IMPACT);
        var voters = clear.healthyVoters().size() + 1;
        var promote = Guard.objection(new Change.Promote(url), clear, url)
                .<Cure>map(found -> new Cure.ByHand("It cannot be promoted now. " + found.why()))
                .orElseGet(() -> new Cure.Command(
                        "Promote " + at + " to a voting member. The cluster then has " + voters
                                + " healthy voting members:",
                        BotCommand.promote(at)));
        return finding.curedBy(
                promote,
                new Cure.Command(
                        "If you do not need this learner, remove it instead, by its member id:",
                        remove,
                        Cure.Turn.INSTEAD));
    }
}
