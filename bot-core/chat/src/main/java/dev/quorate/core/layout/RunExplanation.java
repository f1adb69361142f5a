package dev.quorate.core.layout;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.command.Topic;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Report;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.notice.DriftText;
import dev.quorate.core.notice.HaltedRunText;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.question.StatusHeadline;
import dev.quorate.core.question.UrgencyText;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.run.StateDrift;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The answer to `explain` for an open plan: where it stands, and the part of the [PlanExplanation] that was asked for.
///
/// - `seen`: a new observation with the plan's hosts
/// - `namesClients`: whether the question names programs that use etcd
public record RunExplanation(RunProgress run, ClusterState seen, boolean namesClients) {
    public List<Report.Row> rows(Topic topic) {
        var drift = describeDrift();
        var isOverview = topic == Topic.PLAN || topic == Topic.ALL;
        var matches = isOverview && run.state() == RunState.WAITING && drift.isEmpty()
                ? " It still matches the cluster."
                : "";
        var rows = new ArrayList<>(List.of(Report.Row.headline(headline() + matches)));
        drift.map(Report.Row::text).ifPresent(rows::add);
        if (topic == Topic.ALL || !isOnlyDegraded()) {
            rows.add(Report.Row.text("Now: " + describeState()));
        }
        if (isOverview || topic == Topic.HISTORY) {
            rows.add(Report.Row.text("Why: " + describeReason()));
        }
        if (topic == Topic.ALL) {
            Stream.concat(PlanExplanation.TOPICS.stream(), Stream.of(Topic.APPROVAL))
                    .forEach(one -> {
                        rows.add(Report.Row.GAP);
                        rows.addAll(rowsOn(one));
                    });
        } else {
            rows.addAll(rowsOn(topic == Topic.HISTORY ? Topic.APPROVAL : topic));
        }
        return rows;
    }

    /// The questions that usually follow the one about this topic.
    public List<String> listNextQuestions(Topic topic) {
        if (topic == Topic.ALL || topic == Topic.STEPS) {
            return List.of("explain step " + exampleStep());
        }
        return (topic == Topic.PLAN ? Stream.of(Topic.STEPS, Topic.CLIENTS, Topic.ALL) : Stream.of(Topic.ALL))
                .map(Topic::command)
                .toList();
    }

    /// Anything worse must be said, or "the cluster keeps its data" would pass for "nothing is lost".
    private boolean isOnlyDegraded() {
        return Findings.detect(seen).stream()
                        .noneMatch(finding -> Findings.isLostData(finding) || Findings.isMassDeletion(finding))
                && ClusterHealth.of(seen) instanceof ClusterHealth.Clear;
    }

    private String describeState() {
        var findings = Findings.detect(seen);
        var impact = new UrgencyText(seen, findings).rows().stream().map(Report.Row::text);
        return Stream.concat(Stream.of(StatusHeadline.of(seen, findings)), impact)
                .collect(Collectors.joining(" "));
    }

    public String headline() {
        var plan = "Plan " + run.digest().brief() + ", \"" + run.plan().title() + "\", ";
        var where = "step " + run.mark().step() + " of " + run.stepCount();
        return plan
                + switch (run.state()) {
                    case WAITING -> "waits for approval.";
                    case RUNNING ->
                        (run.mark().isUndo() ? "is being rolled back, at " : "is running, at ") + where + ".";
                    case PAUSED -> "is paused at " + where + ".";
                    case STOPPED -> "was stopped at " + where + ".";
                    case NEEDS_PERSON -> "has halted at " + where + ".";
                    case DONE, FAILED, DENIED, EXPIRED, VOID -> "is over: " + run.stateLabel() + ".";
                };
    }

    private List<Report.Row> rowsOn(Topic topic) {
        if (topic == Topic.APPROVAL) {
            return List.of(Report.Row.text(describeDecision()));
        }
        var rows = new ArrayList<>(new PlanExplanation(run.plan(), seen, namesClients).rowsOn(topic));
        if (topic == Topic.UNDO && run.state().isUnderWay()) {
            var now = run.choices().isEmpty()
                    ? " Your message does not stop it. To do that, say `stop "
                            + run.digest().brief() + "`."
                    : HaltedRunText.describeAbort(run, seen);
            rows.addFirst(Report.Row.text("So far: " + HaltedRunText.describeChanges(run) + now));
        }
        return rows;
    }

    /// A running plan changes the cluster faster than it is observed here, and checks that itself.
    private Optional<String> describeDrift() {
        var differences = run.state() == RunState.WAITING
                ? StateDrift.findBlocking(run, Fingerprint.of(seen))
                : List.<Fingerprint.Difference>of();
        return differences.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "The cluster has changed since I made this plan: " + DriftText.of(differences, run.baseline())
                                + ". Unless that changes back, the plan will not run, and what follows is out of date."
                                + " Say `diagnose`, or `ask again "
                                + run.digest().brief() + "` for a new plan.");
    }

    private String describeReason() {
        var cause = run.plan().remarks().wordsOfKind(Remark.Kind.CAUSE).map(words -> words + " ");
        var reason = run.plan().ask().reason().map(TextEscaper::escapeLine);
        return cause.collect(Collectors.joining()) + run.request().asker() + " asked for the plan at "
                + Utc.clock(run.request().posted())
                + reason.map(words -> ": \"" + TextEscaper.truncate(words.replace('`', '\''), 200) + "\"")
                        .orElse(".");
    }

    private String describeDecision() {
        var plan = run.digest().brief();
        if (run.state() == RunState.WAITING) {
            return "Approval: It " + run.request().describeNeededVotes(run.votes())
                    + ". `approvers` says who can approve."
                    + " The plan starts as soon as it is approved, and otherwise expires at "
                    + Utc.clock(run.request().expires())
                    + ". Other words are no vote, so say `"
                    + ApprovalDecision.approveCommand(run.request(), run.votes())
                    + "` or `deny " + plan + " because ...`.";
        }
        var voters = Vote.approvals(run.votes()).stream()
                .map(Vote::person)
                .distinct()
                .toList();
        var next = run.choices().isEmpty()
                ? "To halt it before its next step, say `stop " + plan + "`."
                : "It waits until somebody says "
                        + run.choices().stream()
                                .map(choice -> "`" + choice + " " + plan + "`")
                                .collect(Collectors.joining(" or "))
                        + ". `diagnose` says which.";
        return "Approval: " + (voters.isEmpty() ? "" : Amounts.list(voters) + " approved it. ") + next;
    }

    private int exampleStep() {
        return run.state().isUnderWay()
                ? Math.clamp(run.mark().step(), 1, run.stepCount())
                : IntStream.rangeClosed(1, run.stepCount())
                        .filter(run.plan()::isIrreversible)
                        .findFirst()
                        .orElse(1);
    }
}
