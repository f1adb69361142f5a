package dev.quorate.deploy.record;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.notice.PlanPlainText;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.http.page.RecordReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Everything that happened in one run, in order: each event with its time, in words, or as JSON.
public final class RunHistory {
    /// An event with the run's progress after it, and its lines of text.
    private record DescribedEvent(RunEntry entry, RunProgress now, List<String> lines) {}

    private final List<DescribedEvent> events;
    private final Plan plan;

    private RunHistory(Plan plan, List<DescribedEvent> events) {
        this.plan = plan;
        this.events = events;
    }

    /// `entries` must be all entries of one run, starting with its proposal.
    public static RunHistory of(List<RunEntry> entries) {
        var progress = RunProgress.of(entries.subList(0, 1));
        var plan = progress.request().plan();
        var stepStarts = new HashMap<Mark, Instant>();
        var since = entries.getFirst().at();
        var events = new ArrayList<DescribedEvent>();
        for (var entry : entries) {
            progress = events.isEmpty() ? progress : progress.withEntry(entry);
            since = entry.event() instanceof RunEvent.Permitted ? entry.at() : since;
            var text = new EventText(plan, timeSinceStepStart(entry, stepStarts), Duration.between(since, entry.at()));
            events.add(new DescribedEvent(entry, progress, text.lines(entry.event())));
        }
        return new RunHistory(plan, events);
    }

    /// Returns the time since the step started. If it was restarted, the last start counts.
    private static Optional<Duration> timeSinceStepStart(RunEntry entry, Map<Mark, Instant> stepStarts) {
        if (entry.event() instanceof RunEvent.Intended(var mark)) {
            stepStarts.put(mark, entry.at());
        }
        return findStep(entry.event())
                .flatMap(mark -> Optional.ofNullable(stepStarts.get(mark)))
                .map(from -> Duration.between(from, entry.at()));
    }

    /// The plan as it was approved, then one line for each event.
    public List<String> toLines() {
        var last = events.getLast();
        var lines = new ArrayList<String>();
        lines.add("run " + last.entry().run() + " - " + plan.title() + EventText.nameClusterUnlessInTitle(plan) + " - "
                + last.now().stateLabel());
        lines.add("plan " + last.now().digest().hex());
        PlanPlainText.of(plan).lines().map(TextEscaper::escapeLine).forEach(lines::add);
        lines.add("");
        lines.addAll(eventLines());
        return lines;
    }

    /// What happened, without the plan.
    List<String> eventLines() {
        return events.stream()
                .flatMap(event ->
                        event.lines().stream().map(line -> linePrefix(event.entry()) + TextEscaper.escapeLine(line)))
                .toList();
    }

    /// For the web page, without the bracketed evidence of each verified step, which its timeline shows.
    List<RecordReader.EventLine> linesForPage() {
        return events.stream()
                .flatMap(event -> event.lines().stream()
                        .map(line -> new RecordReader.EventLine(
                                event.entry(),
                                findStep(event.entry().event()),
                                event.entry().event() instanceof RunEvent.Verified proof
                                        ? line.replace(PodNames.of(plan).shorten(EventText.describeEvidence(proof)), "")
                                        : line)))
                .toList();
    }

    /// Leaves out the unit settings that the plan holds, because they include passwords (docs/reference/hosts.md).
    public List<ObjectNode> toJson() {
        return events.stream()
                .flatMap(event -> event.lines().stream().map(line -> toJson(event, line)))
                .toList();
    }

    private static String linePrefix(RunEntry entry) {
        return String.format(Locale.ROOT, "%4d  %s  ", entry.sequence(), Timestamps.formatToMilli(entry.at()));
    }

    private ObjectNode toJson(DescribedEvent event, String line) {
        var place = event.now().place();
        var entry = event.entry();
        var state = event.now().state().label();
        var json = RunList.newJsonLine(eventKind(entry.event()), state, line)
                .put("at", entry.at().toString())
                .put("room", place.room())
                .put("thread", place.thread())
                .put("plan", event.now().digest().brief())
                .put("run", entry.run().value())
                .put("step", findStep(entry.event()).map(Mark::step).orElse(null))
                .put("sequence", entry.sequence())
                .put("event", entry.event().getClass().getSimpleName());
        if (entry.event() instanceof RunEvent.Proposed(var request, _, _)) {
            json.put("digest", request.digest().hex())
                    .put("risk", plan.risk().word())
                    .put("expires", request.expires().toString());
        }
        return json;
    }

    static boolean isAboutStep(RunEvent event) {
        return findStep(event).isPresent();
    }

    private static String eventKind(RunEvent event) {
        return switch (event) {
            case RunEvent.Proposed _ -> "plan";
            case RunEvent.Voted _, RunEvent.VoteRefused _, RunEvent.VoteLapsed _ -> "vote";
            case RunEvent.Heard _, RunEvent.Spilled _ -> "journal";
            case RunEvent.Intended _,
                    RunEvent.Acted _,
                    RunEvent.Advanced _,
                    RunEvent.Deferred _,
                    RunEvent.Unknown _,
                    RunEvent.NotDone _,
                    RunEvent.Repeated _,
                    RunEvent.Rebooted _,
                    RunEvent.Diagnosed _,
                    RunEvent.Verified _,
                    RunEvent.Failed _ -> "step";
            case RunEvent.Permitted _,
                    RunEvent.NeedsPerson _,
                    RunEvent.StopAsked _,
                    RunEvent.Stopped _,
                    RunEvent.Resumed _,
                    RunEvent.RetryAsked _,
                    RunEvent.AbortAsked _,
                    RunEvent.Skipped _,
                    RunEvent.KeysDeleted _,
                    RunEvent.Parked _,
                    RunEvent.Recovered _,
                    RunEvent.Closed _ -> "run";
        };
    }

    /// The step that an event is about.
    private static Optional<Mark> findStep(RunEvent event) {
        return switch (event) {
            case RunEvent.Intended(var mark) -> Optional.of(mark);
            case RunEvent.Acted(var mark, _) -> Optional.of(mark);
            case RunEvent.Deferred(var mark, _, _) -> Optional.of(mark);
            case RunEvent.Unknown(var mark, _) -> Optional.of(mark);
            case RunEvent.NotDone(var mark, _) -> Optional.of(mark);
            case RunEvent.Verified verified -> Optional.of(verified.mark());
            case RunEvent.Failed(var mark, _, _) -> Optional.of(mark);
            case RunEvent.Advanced(var mark, _) -> Optional.of(mark);
            case RunEvent.Repeated(var mark, _) -> Optional.of(mark);
            case RunEvent.Rebooted(var mark, _, _) -> Optional.of(mark);
            case RunEvent.Diagnosed _ -> Optional.empty();
            case RunEvent.Heard(var mark, _, _) -> Optional.of(mark);
            case RunEvent.Spilled(var last, _) -> Optional.of(last.mark());
            case RunEvent.Proposed _,
                    RunEvent.Voted _,
                    RunEvent.VoteRefused _,
                    RunEvent.VoteLapsed _,
                    RunEvent.Permitted _,
                    RunEvent.NeedsPerson _,
                    RunEvent.StopAsked _,
                    RunEvent.Stopped _,
                    RunEvent.Resumed _,
                    RunEvent.RetryAsked _,
                    RunEvent.AbortAsked _,
                    RunEvent.Skipped _,
                    RunEvent.KeysDeleted _,
                    RunEvent.Parked _,
                    RunEvent.Recovered _,
                    RunEvent.Closed _ -> Optional.empty();
        };
    }
}
