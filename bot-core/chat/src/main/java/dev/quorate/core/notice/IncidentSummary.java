package dev.quorate.core.notice;

import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEntry;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.TimeFormat;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An incident in words, for `history`, `brief` and the post-mortem.
///
/// - `runs`: those of its plans that can be read
public record IncidentSummary(Incident incident, List<RunRecap> runs) implements Episode {

    /// A fault that comes and goes can have many causes and plans. The timeline has them all.
    private static final int MAX_LISTED = 5;

    public IncidentSummary {
        runs = List.copyOf(runs);
    }

    /// `entriesOf` may return nothing for a run that cannot be read.
    public static IncidentSummary read(Incident incident, Function<RunId, List<RunEntry>> entriesOf) {
        var runs = incident.requestedPlans().stream().map(plan -> entriesOf.apply(plan.run()));
        return new IncidentSummary(
                incident,
                runs.filter(entries -> !entries.isEmpty()).map(RunRecap::of).toList());
    }

    @Override
    public String shortId() {
        return incident.id().shortId();
    }

    /// Such as `Incident 4c1d9e07 on prod`.
    public String name() {
        var cluster = incident.opened().cluster();
        return "Incident " + shortId() + (cluster.isEmpty() ? "" : " on " + cluster);
    }

    /// How all of its times are written.
    public TimeFormat timeFormat() {
        return TimeFormat.of(Stream.concat(incident.listTimes(), runs.stream().flatMap(RunRecap::listTimes)));
    }

    @Override
    public Recap recap() {
        var causes = new CauseText(incident, runs, timeFormat());
        var impact = new ImpactText(incident, runs, timeFormat());
        var losses = causes.listLosses();
        var repairs = new RepairsText(runs, !incident.isOpen(), !losses.isEmpty());
        var leftToDo = new ArrayList<>(repairs.listLeftToDo());
        if (incident.isOpen() && runs.stream().allMatch(one -> one.run().state().isOver())) {
            leftToDo.addFirst("The incident is open. Say `diagnose` for the next step.");
        }
        var withoutLoss = impact.isServing() && incident.isAssessed() && hasAllRuns()
                ? "The record shows no loss of data."
                : "The record does not say whether data was lost.";
        return new Recap(
                describeSpan(),
                causes.listCauses(),
                impact.describe(),
                listRepairs(),
                repairs.describeData(losses, withoutLoss),
                leftToDo);
    }

    private String describeSpan() {
        var began = incident.opened().since();
        var returns = incident.eventsOf(IncidentEvent.Returned.class).size();
        return name()
                + incident.end()
                        .map(end -> " is over. It lasted " + formatDuration(end) + ", from " + Utc.day(began) + " to "
                                + timeFormat().format(end.since())
                                + ".")
                        .orElse(" is open. It began at " + Utc.day(began) + ".")
                + (returns == 0
                        ? ""
                        : " The fault went away and came back " + (returns == 1 ? "once" : returns + " times") + ".");
    }

    /// A plan that never changed anything is only in the timeline.
    private List<String> listRepairs() {
        var repairs = new ArrayList<>(runs.stream()
                .filter(one ->
                        RepairsText.isChange(one.run()) || !one.run().state().isOver())
                .map(one -> one.describeRepair(timeFormat()))
                .toList());
        incident.requestedPlans().stream()
                .filter(plan -> runOf(plan).isEmpty())
                .forEach(plan -> repairs.add("The record of plan " + plan.plan() + " cannot be read."));
        if (repairs.isEmpty() && !incident.isGrave()) {
            repairs.add("No plan has been run for this problem.");
        } else if (repairs.isEmpty()) {
            repairs.add(
                    incident.isOpen()
                            ? "No plan has changed the cluster so far."
                            : "No plan changed the cluster. The fault ended by itself, or somebody repaired it by"
                                    + " hand.");
        } else if (!incident.isOpen() && hasOnlyUnfinishedChanges()) {
            // It stands first, because a recap's line has only its first items.
            repairs.addFirst("No plan was completed, and the record does not say what ended the fault.");
        }
        return repairs;
    }

    /// A plan that is still open, or that cannot be read, may be the one that ended the fault.
    private boolean hasOnlyUnfinishedChanges() {
        var changes =
                runs.stream().map(RunRecap::run).filter(RepairsText::isChange).toList();
        return !changes.isEmpty()
                && changes.stream().allMatch(run -> run.state().isOver() && run.state() != RunState.DONE)
                && hasAllRuns();
    }

    private boolean hasAllRuns() {
        return incident.requestedPlans().stream().allMatch(plan -> runOf(plan).isPresent());
    }

    /// Returns the facts by their headings; none is empty.
    public SequencedMap<String, String> facts() {
        var facts = new LinkedHashMap<String, String>();
        facts.put("What", incident.title());
        facts.put("Cause", listFirstFew(new CauseText(incident, runs, timeFormat()).listCauses(), " "));
        facts.put("Began", Utc.day(incident.opened().since()));
        facts.put("Called", describeWhoWasCalled());
        facts.put("Acknowledged by", describeOwners());
        facts.put("Plans", incident.requestedPlans().isEmpty() ? "none" : listFirstFew(describePlans(), "; "));
        facts.put(
                "Ended",
                incident.end()
                        .map(end -> Utc.day(end.since()) + ", after " + formatDuration(end) + ". " + end.state())
                        .orElse("not yet"));
        return facts;
    }

    /// Who was called, and who answered.
    public String describeResponse() {
        return TextEscaper.escapeLine(
                "Called: " + describeWhoWasCalled() + ". Acknowledged by: " + describeOwners() + ".");
    }

    /// Its entry in `history`.
    List<String> historyLines() {
        var lines = new ArrayList<>(List.of(Utc.day(incident.opened().since()) + "  "
                + incident.id().shortId() + "  " + describeState() + "  " + incident.title()));
        incident.cause().ifPresent(cause -> lines.add("  " + cause));
        var plans = incident.requestedPlans().stream()
                .map(IncidentEvent.PlanAsked::plan)
                .toList();
        lines.add(
                "  acknowledged by " + ownerName() + (plans.isEmpty() ? "" : "; plans: " + listFirstFew(plans, ", ")));
        return lines.stream().map(TextEscaper::escapeLine).toList();
    }

    /// `open`, or such as `over after 4 min 10 s`.
    public String describeState() {
        return incident.end().map(end -> "over after " + formatDuration(end)).orElse("open");
    }

    private String ownerName() {
        return incident.lastAcknowledgement().map(ack -> ack.event().person()).orElse("nobody");
    }

    private String formatDuration(IncidentEvent.Closed end) {
        return Amounts.duration(Duration.between(incident.opened().since(), end.since()));
    }

    private String describeWhoWasCalled() {
        var calls = incident.eventsOf(IncidentEvent.Called.class);
        var times =
                calls.size() + incident.eventsOf(IncidentEvent.Reminded.class).size();
        return calls.isEmpty()
                ? "nobody"
                : listPeople(calls.getFirst().event().people()) + " at "
                        + timeFormat().format(calls.getFirst().at())
                        + (times > 1 ? ", " + times + " times in all" : "");
    }

    private String describeOwners() {
        var acks = incident.eventsOf(IncidentEvent.Acknowledged.class).stream()
                .map(ack -> ack.event().person() + " at " + timeFormat().format(ack.at()))
                .toList();
        return acks.isEmpty() ? "nobody" : listFirstFew(acks, ", then ");
    }

    private List<String> describePlans() {
        return incident.requestedPlans().stream()
                .map(plan -> plan.plan() + " \"" + plan.title() + "\", asked by " + plan.asker()
                        + runOf(plan)
                                .map(run -> HistoryText.describeVotes(run) + ": " + run.stateLabel())
                                .orElse(""))
                .toList();
    }

    private Optional<RunProgress> runOf(IncidentEvent.PlanAsked plan) {
        return runs.stream()
                .map(RunRecap::run)
                .filter(run -> run.run().equals(plan.run()))
                .findFirst();
    }

    private static String listFirstFew(List<String> items, String separator) {
        return items.stream().limit(MAX_LISTED).collect(Collectors.joining(separator))
                + (items.size() > MAX_LISTED ? " (and " + (items.size() - MAX_LISTED) + " more)" : "");
    }

    private static String listPeople(List<String> names) {
        return names.isEmpty() ? "the room" : String.join(", ", names);
    }

    /// One event as one line.
    public static String describeEntry(IncidentEntry entry, TimeFormat times) {
        return TextEscaper.escapeLine(
                switch (entry.event()) {
                    case IncidentEvent.Opened opened ->
                        "The fault was first seen at " + times.format(opened.since()) + ".";
                    case IncidentEvent.Repeated _ -> "An incident on the same topic had ended within the last hour.";
                    case IncidentEvent.Diagnosed(var headline, var cause, _, _) ->
                        (headline + " " + cause).strip();
                    case IncidentEvent.Assessed assessed -> assessed.service().describe();
                    case IncidentEvent.Called(_, var urgency, var people) ->
                        "Called " + listPeople(people) + " (" + urgency.name().toLowerCase(Locale.ROOT) + ").";
                    case IncidentEvent.Reminded(_, var people) -> "Called " + listPeople(people) + " again.";
                    case IncidentEvent.Acknowledged(var person, var account, var note) ->
                        person + " (" + account + ") acknowledged the incident" + (note.isEmpty() ? "." : ": " + note);
                    case IncidentEvent.PlanAsked(_, var plan, var title, var asker) ->
                        "Plan " + plan + " by " + asker + ": " + title + ".";
                    case IncidentEvent.Continued _ -> "The bot was restarted or reloaded, and continued the incident.";
                    case IncidentEvent.Closed(var since, var state) ->
                        "Resolved at " + times.format(since) + ". " + state;
                    case IncidentEvent.Returned(var since) -> "The fault came back at " + times.format(since) + ".";
                });
    }
}
