package dev.quorate.core.plan;

import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.stream.Collectors;

/// The result of a plan's preflight checks.
///
/// - `tried`: the kinds of needs that were met, as nouns
/// - `untried`: what could not be tried, as whole sentences
public record Readiness(List<Obstacle> obstacles, List<String> tried, List<String> untried) {
    /// More would bury the first, and most often they have one cause.
    private static final int MAX_SHOWN = 4;

    /// A need that is not met. `cause` and `cure` are whole sentences.
    public record Obstacle(String cause, String cure) {}

    public Readiness {
        obstacles = obstacles.stream().distinct().toList();
        tried = tried.stream().distinct().toList();
        untried = untried.stream().distinct().toList();
    }

    public boolean isReady() {
        return obstacles.isEmpty();
    }

    /// Holds only if something was tried, and nothing was left out. Its texts are whole sentences.
    public Verdict verdict() {
        if (!isReady()) {
            return Verdict.not(causes());
        }
        if (!untried.isEmpty()) {
            return Verdict.unchecked(untried.getFirst());
        }
        return tried.isEmpty()
                ? Verdict.unchecked("I made no preflight checks.")
                : Verdict.holds("The preflight checks passed.");
    }

    public String causes() {
        var more = obstacles.size() - MAX_SHOWN;
        return obstacles.stream().limit(MAX_SHOWN).map(Obstacle::cause).collect(Collectors.joining(" "))
                + (more > 0 ? " " + more + " more preflight checks failed." : "");
    }

    public String cures() {
        return obstacles.stream()
                .limit(MAX_SHOWN)
                .map(Obstacle::cure)
                .distinct()
                .collect(Collectors.joining(" "));
    }

    /// Returns the plan with what was tried and what was not, or a refusal if it could not finish.
    public Planned decide(Plan plan) {
        if (isReady()) {
            return plan.withMoreRemarks(toRemarks());
        }
        var what = "I did not plan to " + plan.title() + ", because a preflight check failed.";
        return new Refusal(RefusalCode.PREFLIGHT_FAILED, what, causes(), Remedy.beforeAskingAgain(cures()));
    }

    private List<Remark> toRemarks() {
        var remarks = new Remarks.Builder();
        if (!tried.isEmpty()) {
            var result = verdict() instanceof Verdict.Holds(var passed)
                    ? passed
                    : "The preflight checks that I could make passed.";
            remarks.add(Remark.Kind.READY, result + " They covered " + Amounts.list(tried) + ".");
        }
        if (!untried.isEmpty()) {
            remarks.add(Remark.Kind.UNTESTED, String.join(" ", untried));
        }
        return remarks.build().all();
    }
}
