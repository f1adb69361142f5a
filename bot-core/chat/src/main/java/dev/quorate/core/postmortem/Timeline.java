package dev.quorate.core.postmortem;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.incident.IncidentEntry;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentFault;
import dev.quorate.core.incident.Service;
import dev.quorate.core.notice.IncidentSummary;
import dev.quorate.core.notice.RunRecap;
import dev.quorate.core.notice.Sentences;
import dev.quorate.core.postmortem.TimelineRow.Kind;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// Chooses the events that tell the story, and says each fact once. A row stands at the time of what it tells, which
/// can be before its event was recorded. `quorate record show` has every event.
final class Timeline {
    private final List<TimelineRow> rows = new ArrayList<>();
    /// The faults, hosts and sentences that a row has named since the fault last began.
    private final Set<String> told = new HashSet<>();

    private Optional<IncidentEvent.Assessed> lastAssessment = Optional.empty();
    /// When the fault last began, or what clients get last changed.
    private Instant periodStart = Instant.MIN;

    private Timeline() {}

    static List<TimelineRow> of(IncidentSummary summary) {
        var timeline = new Timeline();
        summary.incident().entries().forEach(entry -> timeline.addIncidentEntry(entry, summary));
        return timeline.inOrder();
    }

    static List<TimelineRow> of(RunRecap run) {
        var timeline = new Timeline();
        timeline.addRun(run);
        return timeline.inOrder();
    }

    private List<TimelineRow> inOrder() {
        return rows.stream().sorted(Comparator.comparing(TimelineRow::at)).toList();
    }

    private void add(Instant at, Kind kind, String text) {
        rows.add(new TimelineRow(at, kind, text));
    }

    private void addIncidentEntry(IncidentEntry entry, IncidentSummary summary) {
        var at = entry.at();
        switch (entry.event()) {
            case IncidentEvent.Opened opened -> {
                periodStart = opened.since();
                add(opened.since(), Kind.FAULT, "Quorate first saw the fault.");
            }
            case IncidentEvent.Repeated _ ->
                add(at, Kind.FAULT, "An incident of the same kind had ended within the last hour.");
            case IncidentEvent.Diagnosed(var headline, var cause, _, _) -> {
                if (!summary.incident().isAssessed()) {
                    addUntold(at, List.of(headline, cause));
                }
            }
            case IncidentEvent.Assessed assessed -> {
                if (summary.incident().isAssessed()) {
                    addAssessment(assessed.findStart(at, periodStart), assessed);
                }
            }
            case IncidentEvent.Called(_, var urgency, var people) -> {
                var word = urgency.name().toLowerCase(Locale.ROOT);
                add(at, Kind.RESPONSE, "Quorate called " + Postmortem.listPeople(people) + " (" + word + ").");
            }
            case IncidentEvent.Reminded(_, var people) ->
                add(at, Kind.RESPONSE, "Quorate called " + Postmortem.listPeople(people) + " again.");
            case IncidentEvent.Acknowledged(var person, _, var note) ->
                add(at, Kind.RESPONSE, person + " acknowledged the incident" + quote(note));
            case IncidentEvent.PlanAsked(var run, var plan, var title, var asker) ->
                summary.runs().stream()
                        .filter(one -> one.run().run().equals(run))
                        .findFirst()
                        .ifPresentOrElse(
                                this::addRun, () -> add(at, Kind.RESPONSE, describeRequest(asker, plan, title) + "."));
            case IncidentEvent.Continued _ -> add(at, Kind.RESPONSE, "Quorate was restarted or reloaded.");
            case IncidentEvent.Closed(var since, var state) ->
                add(since, Kind.RECOVERY, ("The incident ended. " + state).strip());
            case IncidentEvent.Returned(var since) -> {
                told.clear();
                periodStart = since;
                lastAssessment = Optional.empty();
                add(since, Kind.FAULT, "The fault came back.");
            }
        }
    }

    /// For an incident without assessments, which has only the sentences of the watch.
    private void addUntold(Instant at, List<String> sentences) {
        var news = new ArrayList<String>();
        for (var sentence : sentences) {
            if (!sentence.isEmpty() && told.add(sentence)) {
                news.add(sentence);
            }
        }
        if (!news.isEmpty()) {
            add(at, Kind.FAULT, String.join(" ", news));
        }
    }

    private void addAssessment(Instant at, IncidentEvent.Assessed now) {
        var before = lastAssessment;
        lastAssessment = Optional.of(now);
        var faults = describeNewFaults(now.faults());
        var news = new ArrayList<>(faults);
        var hasServiceChanged =
                before.filter(last -> last.service() == now.service()).isEmpty();
        if (hasServiceChanged && before.isPresent()) {
            periodStart = at;
        }

        // While a plan runs, the watch names no fault, and the picture shows how the members come and go.
        var hasCountChanged = !now.faults().isEmpty()
                && before.filter(last -> last.quorum().equals(now.quorum())).isEmpty();
        if (now.quorum().holds() && (hasServiceChanged || hasCountChanged)) {
            news.add(now.quorum().tally() + ".");
        }
        if (hasServiceChanged) {
            news.add(now.service().describe());
        }
        var isBetter = faults.isEmpty()
                && now.service() == Service.SERVING
                && before.filter(last -> hasServiceChanged
                                || last.quorum().healthy() < now.quorum().healthy())
                        .isPresent();
        if (!news.isEmpty()) {
            add(at, isBetter ? Kind.RECOVERY : Kind.FAULT, String.join(" ", news));
        }
    }

    private List<String> describeNewFaults(List<IncidentFault> faults) {
        var news = new ArrayList<String>();
        for (var fault : faults) {
            if (fault.role() != IncidentFault.Role.SYMPTOM && told.add(fault.key())) {
                told.add(fault.host());
                news.add(fault.summary());
            }
        }
        for (var fault : faults) {
            if (!fault.host().isEmpty() && told.add(fault.host())) {
                news.add("The fault is on " + fault.host() + ", and its cause is not known yet.");
            }
        }
        return news;
    }

    private void addRun(RunRecap run) {
        var entries = run.entries();
        for (var at = 0; at < entries.size(); at++) {
            var entry = entries.get(at);
            if (entry.event() instanceof RunEvent.Permitted
                    && entries.get(at - 1).event() instanceof RunEvent.Voted) {
                // The last vote starts the run, so they are one moment.
                var vote = rows.removeLast();
                add(vote.at(), Kind.REPAIR, vote.text() + " The run started.");
            } else {
                addRunEntry(entry, run.run());
            }
        }
    }

    private void addRunEntry(RunEntry entry, RunProgress run) {
        var at = entry.at();
        var id = run.digest().brief();
        var plan = "plan " + id;
        switch (entry.event()) {
            case RunEvent.Proposed _ ->
                add(
                        at,
                        Kind.RESPONSE,
                        describeRequest(run.request().asker(), id, run.plan().title())
                                + giveReason(run.plan().ask().reason()));
            case RunEvent.Voted(Vote.Yes yes, _) ->
                add(yes.at(), Kind.REPAIR, yes.voterLabel() + " approved " + plan + giveReason(yes.reason()));
            case RunEvent.Voted(Vote.No no, _) ->
                add(no.at(), Kind.RESPONSE, no.voterLabel() + " denied " + plan + giveReason(Optional.of(no.reason())));
            case RunEvent.VoteLapsed(var person, _, var why) ->
                add(at, Kind.RESPONSE, "The approval of " + person + " lapsed. " + Sentences.withFullStop(why));
            case RunEvent.Permitted _ -> add(at, Kind.REPAIR, "Plan " + id + " started.");
            case RunEvent.Verified(var mark, _, _, _, _, var already, _) -> {
                if (!mark.isUndo() && !already && run.plan().isIrreversible(mark.step())) {
                    var title =
                            Sentences.withFullStop(run.plan().step(mark.step()).title());
                    add(at, Kind.REPAIR, "Step " + mark.step() + " was done, and cannot be undone: " + title);
                }
            }
            case RunEvent.NeedsPerson(var why, _) ->
                add(at, Kind.FAULT, "Plan " + id + " halted. " + firstLine(why));
            case RunEvent.StopAsked(var person, _) -> add(at, Kind.RESPONSE, person + " stopped " + plan + ".");
            case RunEvent.Resumed(var person, _) -> add(at, Kind.REPAIR, person + " resumed " + plan + ".");
            case RunEvent.RetryAsked(var person, _) -> add(at, Kind.REPAIR, person + " retried " + plan + ".");
            case RunEvent.AbortAsked(var person, _) -> add(at, Kind.RESPONSE, person + " aborted " + plan + ".");
            case RunEvent.Rebooted(_, var host, _) ->
                add(at, Kind.FAULT, host + " rebooted during " + plan + ".");
            case RunEvent.Recovered _ -> add(at, Kind.REPAIR, "Quorate took up " + plan + " after an interruption.");
            case RunEvent.Closed(var state, var summary) -> addEnd(at, run, state, summary);
            case RunEvent.VoteRefused _,
                    RunEvent.Intended _,
                    RunEvent.Acted _,
                    RunEvent.Advanced _,
                    RunEvent.Deferred _,
                    RunEvent.Unknown _,
                    RunEvent.NotDone _,
                    RunEvent.Failed _,
                    RunEvent.Repeated _,
                    RunEvent.Heard _,
                    RunEvent.Spilled _,
                    RunEvent.Stopped _,
                    RunEvent.Skipped _,
                    RunEvent.KeysDeleted _,
                    RunEvent.Parked _,
                    RunEvent.Diagnosed _ -> {}
        }
    }

    /// A denial has its row already.
    private void addEnd(Instant at, RunProgress run, RunState state, String summary) {
        var plan = "Plan " + run.digest().brief();
        if (state == RunState.DONE && !run.permitted().equals(Instant.EPOCH)) {
            var took = Amounts.duration(Duration.between(run.permitted(), at));
            add(at, Kind.RECOVERY, plan + " was done in " + took + ".");
        } else if (state != RunState.DONE && Vote.findDenial(run.votes()).isEmpty()) {
            var kind = state == RunState.FAILED ? Kind.FAULT : Kind.RESPONSE;
            add(at, kind, plan + " ended (" + run.stateLabel() + "). " + firstLine(summary));
        }
    }

    private static String describeRequest(String asker, String plan, String title) {
        return asker + " asked for plan " + plan + ", \"" + title + "\"";
    }

    private static String giveReason(Optional<String> reason) {
        return reason.map(why -> ", because \"" + why + "\"").orElse("") + ".";
    }

    private static String quote(String note) {
        return note.isEmpty() ? "." : ": \"" + note + "\".";
    }

    /// The further lines say what to do next, which is out of date by now.
    private static String firstLine(String text) {
        return text.lines().findFirst().map(Sentences::withFullStop).orElse("");
    }
}
