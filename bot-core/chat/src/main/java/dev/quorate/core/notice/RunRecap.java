package dev.quorate.core.notice;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.incident.TimeFormat;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What one run contributes to a recap, and the whole recap of a run that belongs to no incident.
///
/// - `entries`: all of the run's events
public record RunRecap(RunProgress run, List<RunEntry> entries) implements Episode {

    private record Reading(Instant at, Quorum quorum) {}

    public RunRecap {
        entries = List.copyOf(entries);
    }

    public static RunRecap of(List<RunEntry> entries) {
        return new RunRecap(RunProgress.of(entries), entries);
    }

    /// Like [IncidentSummary#recapLines], for a run that belongs to no incident.
    public static List<String> linesOf(RunProgress run, List<RunEntry> entries) {
        return new RunRecap(run, entries).recapLines();
    }

    @Override
    public String shortId() {
        return run.digest().brief();
    }

    /// How all of its times are written.
    public TimeFormat timeFormat() {
        return TimeFormat.of(listTimes());
    }

    Stream<Instant> listTimes() {
        return Stream.concat(
                Stream.of(run.plan().observedAt()), entries.stream().map(RunEntry::at));
    }

    @Override
    public Recap recap() {
        var times = timeFormat();
        var repairs = new RepairsText(List.of(this), run.state() == RunState.DONE && areAllUp(), false);
        var leftToDo = new ArrayList<>(repairs.listLeftToDo());
        if (run.state() == RunState.DONE && run.quorum().voters() > 0 && !areAllUp()) {
            leftToDo.addFirst("The run ended with " + run.quorum().words() + ". Ask `diagnose` for the next step.");
        }
        if (run.state() == RunState.DONE && run.baseline().isRaised(Alarm.Kind.NOSPACE)) {
            leftToDo.addFirst(CompletedRunText.FULL_DATABASE);
        }
        return new Recap(
                describeState(),
                findCause(times).map(List::of).orElseGet(() -> List.of(describeMissingCause())),
                describeImpact(times),
                List.of(describeRepair(times)),
                repairs.describeData(List.of(), "The record shows no loss of data."),
                leftToDo);
    }

    public boolean hasStarted() {
        return !run.permitted().equals(Instant.EPOCH);
    }

    private boolean areAllUp() {
        return run.quorum().holds() && run.quorum().healthy() == run.quorum().voters();
    }

    private String describeState() {
        var plan = "Plan " + shortId() + " on " + run.plan().ask().cluster();
        return run.state().isOver()
                ? plan + " ended at " + Utc.day(run.updated()) + ": " + run.stateLabel() + "."
                : plan + " is not over: " + run.stateLabel() + ".";
    }

    /// The cause that its card gave.
    Optional<String> findCause(TimeFormat times) {
        return Stream.of(Remark.Kind.CAUSE, Remark.Kind.ADVISED)
                .flatMap(run.plan().remarks()::wordsOfKind)
                .findFirst()
                .map(words -> CauseText.seenAt(words, run.plan().observedAt(), times));
    }

    private String describeMissingCause() {
        return "The record names no cause."
                + run.plan()
                        .ask()
                        .reason()
                        .map(why -> " " + run.request().asker() + " gave this reason: \"" + why + "\".")
                        .orElse("");
    }

    /// What was asked for, by whom, who approved it, and how it ended.
    String describeRepair(TimeFormat times) {
        var asked = run.request().asker() + " asked for \"" + run.plan().title() + "\" (plan " + shortId() + ")";
        if (!hasStarted()) {
            return asked + (run.state().isOver() ? ". It never ran: " + run.stateLabel() : ". It waits for approval")
                    + ".";
        }
        var approvals = Vote.approvals(run.votes());
        var approvers = approvals.stream().map(Vote::voterLabel).distinct().toList();
        var approved = approvals.isEmpty()
                ? "it started at " + times.format(run.permitted())
                : Amounts.list(approvers) + " approved it at "
                        + times.format(approvals.getLast().at());
        return asked + ", and " + approved + ". " + describeOutcome();
    }

    private String describeOutcome() {
        var took = Amounts.duration(Duration.between(run.permitted(), run.updated()));
        var step = "step " + run.mark().step() + " of " + run.stepCount();
        return switch (run.state()) {
            case DONE -> "It was done in " + took + describeHalts() + describeNewIds();
            case FAILED -> (run.mark().isUndo() ? "It was aborted after " : "It failed after ") + took + ".";
            case DENIED, EXPIRED, VOID -> "It ended unfinished after " + took + ": " + run.stateLabel() + ".";
            case WAITING, RUNNING, PAUSED -> "It is at " + step + ".";
            case NEEDS_PERSON, STOPPED -> "It has halted at " + step + ".";
        };
    }

    private String describeHalts() {
        var halts = entries.stream()
                .filter(entry -> entry.event() instanceof RunEvent.NeedsPerson)
                .count();
        return halts == 0 ? ", and no step failed." : ", after " + Amounts.count(halts, "halt") + ".";
    }

    private String describeNewIds() {
        var hosts = CompletedRunText.listRejoinedHosts(run.plan());
        return hosts.isEmpty()
                ? ""
                : " " + Amounts.list(hosts) + Amounts.plural(hosts.size(), " has", " have") + " a new member id now.";
    }

    private List<String> describeImpact(TimeFormat times) {
        if (run.plan().start().quorum().voters() == 0) {
            return List.of("The record does not say whether reads and writes worked.");
        }
        var impact = new ArrayList<String>();
        if (run.plan().fingerprint().isRaised(Alarm.Kind.NOSPACE)) {
            impact.add("etcd refused writes (alarm NOSPACE) when the plan was made.");
        }
        impact.add(describeOutage(times).orElse("The cluster had a quorum at every check."));
        ImpactText.describeWorst(listReadings().stream().map(Reading::quorum)).ifPresent(impact::add);
        if (!run.plan().start().quorum().holds() || findCause(times).isPresent()) {
            impact.add("The record does not say when the fault began.");
        }
        return impact;
    }

    /// The time without a quorum, as far as the plan and its steps have observed it.
    Optional<String> describeOutage(TimeFormat times) {
        var readings = listReadings();
        var lost = readings.stream().dropWhile(one -> one.quorum().holds()).toList();
        if (lost.isEmpty() || readings.getFirst().quorum().voters() == 0) {
            return Optional.empty();
        }
        var from = lost.getFirst().at();
        var back =
                lost.reversed().stream().takeWhile(one -> one.quorum().holds()).reduce((_, earlier) -> earlier);
        var about = lost.size() == readings.size() ? "at least " : "about ";
        return Optional.of(back.map(end -> "The cluster had no quorum for " + about
                        + Amounts.duration(Duration.between(from, end.at())) + ", until " + times.format(end.at())
                        + ", so reads and writes failed.")
                .orElse("The cluster had no quorum from " + times.format(from) + " to the last check of plan "
                        + shortId() + "."));
    }

    private List<Reading> listReadings() {
        var steps = entries.stream()
                .flatMap(entry -> entry.event() instanceof RunEvent.Verified verified
                        ? Stream.of(new Reading(entry.at(), verified.quorum()))
                        : Stream.empty());
        var plan = run.plan();
        return Stream.concat(
                        Stream.of(new Reading(plan.observedAt(), plan.start().quorum())), steps)
                .toList();
    }
}
