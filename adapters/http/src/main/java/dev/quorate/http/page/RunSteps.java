package dev.quorate.http.page;

import dev.quorate.core.layout.PhaseRows;
import dev.quorate.core.layout.PlanPhase;
import dev.quorate.core.notice.Card;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.shell.Commands;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The steps of a run in their phases, each with its commands and its lines of the audit record.
final class RunSteps {

    private static final int MAX_LINES = 40;
    private static final int MAX_LINE_LENGTH = 600;

    /// Stands for the events that belong to no step.
    private static final int NO_STEP = 0;

    record PhaseSection(String title, String tone, List<StepRow> rows) {}

    /// - `commands`: none once the run is over, because another release may have run other ones
    /// - `unfolded`: whether the commands and the log are shown at first
    /// - `unfoldedOnDesk`: whether a wide screen always shows them
    record StepRow(
            int number,
            String title,
            Badge badge,
            String took,
            boolean noWayBack,
            boolean unfolded,
            boolean unfoldedOnDesk,
            List<ShellCommand> commands,
            Log log) {
        boolean done() {
            return badge.tone().equals(Badge.GOOD);
        }

        boolean bare() {
            return commands.isEmpty() && log.lines().isEmpty();
        }
    }

    record ShellCommand(List<ShellLine> lines) {}

    /// The page wraps a line between its words, because a browser would also wrap it after the `--` of an option.
    record ShellLine(List<PageTemplates.Verbatim> words) {
        static ShellLine of(String line) {
            return new ShellLine(Stream.of(line.split(" ", -1))
                    .map(PageTemplates.Verbatim::new)
                    .toList());
        }
    }

    /// The last lines, the oldest first. `earlier` counts those that are left out, and is empty if none is.
    record Log(List<LogLine> lines, String earlier) {}

    record LogLine(String at, String text, boolean fromHost) {}

    private final Card card;
    private final UnaryOperator<String> secretMask;
    private final Map<Integer, List<RecordReader.EventLine>> linesByStep;
    private final Map<Integer, Duration> durations;

    RunSteps(Card card, List<RecordReader.EventLine> lines, UnaryOperator<String> secretMask) {
        this.card = card;
        this.secretMask = secretMask;
        linesByStep = lines.stream()
                .collect(Collectors.groupingBy(
                        line -> line.step().map(Mark::step).orElse(NO_STEP)));
        durations = measureSteps(lines);
    }

    List<PhaseSection> listPhases() {
        return PlanPhase.of(card.plan()).stream().map(this::toSection).toList();
    }

    /// The request, the votes, the halts and the end.
    Log listOtherEvents() {
        return toLog(NO_STEP);
    }

    private PhaseSection toSection(PlanPhase phase) {
        var rows = IntStream.rangeClosed(phase.first(), phase.last())
                .mapToObj(this::toRow)
                .toList();
        var tones = rows.stream().map(row -> row.badge().tone()).toList();
        var worstFirst = Stream.of(Badge.BAD, Badge.BUSY, Badge.WARN, Badge.IDLE);
        return new PhaseSection(
                phase.title(), worstFirst.filter(tones::contains).findFirst().orElse(Badge.GOOD), rows);
    }

    private StepRow toRow(int number) {
        var statuses = new PhaseRows(card);
        var badge = badgeOf(statuses.statusOfStep(number));
        var isWaiting = card.state() == RunState.WAITING;
        return new StepRow(
                number,
                card.plan().step(number).title(),
                badge,
                Optional.ofNullable(durations.get(number))
                        .map(Amounts::duration)
                        .orElse(""),
                statuses.isIrreversible(number),
                List.of(Badge.BUSY, Badge.BAD).contains(badge.tone()) || (isWaiting && statuses.isIrreversible(number)),
                isWaiting,
                card.state().isOver() ? List.of() : listCommands(number),
                toLog(number));
    }

    /// Masks before it splits, because a flag and its secret value are two words.
    private List<ShellCommand> listCommands(int number) {
        return Commands.of(card.plan(), card.plan().step(number), card.via()).stream()
                .map(command -> new ShellCommand(
                        secretMask.apply(command).lines().map(ShellLine::of).toList()))
                .toList();
    }

    private static Badge badgeOf(PhaseRows.StepStatus status) {
        var tone = switch (status) {
            case DONE -> Badge.GOOD;
            case NOW, UNDOING -> Badge.BUSY;
            case NEXT, UNDONE, UNFINISHED -> Badge.WARN;
            case HALTED, FAILED -> Badge.BAD;
            case PENDING, NOT_RUN -> Badge.IDLE;
        };
        return new Badge(tone, status == PhaseRows.StepStatus.DONE ? "" : status.label());
    }

    /// Measures each step from its last start until it was verified.
    private static Map<Integer, Duration> measureSteps(List<RecordReader.EventLine> lines) {
        var begun = new HashMap<Mark, Instant>();
        var times = new HashMap<Integer, Duration>();
        for (var line : lines) {
            var entry = line.entry();
            if (entry.event() instanceof RunEvent.Intended(var mark)) {
                begun.put(mark, entry.at());
            } else if (entry.event() instanceof RunEvent.Verified verified
                    && !verified.mark().isUndo()
                    && begun.containsKey(verified.mark())) {
                times.put(verified.mark().step(), Duration.between(begun.get(verified.mark()), entry.at()));
            }
        }
        return times;
    }

    private Log toLog(int step) {
        var lines = linesByStep.getOrDefault(step, List.of());
        var left = Math.max(0, lines.size() - MAX_LINES);
        return new Log(
                lines.stream().skip(left).map(this::toLogLine).toList(),
                left > 0 ? RichText.formatCount(left, "earlier line") : "");
    }

    /// Masks before it truncates, because a truncated secret might not be recognized.
    private LogLine toLogLine(RecordReader.EventLine line) {
        var event = line.entry().event();
        return new LogLine(
                Utc.clock(line.entry().at()).replace(" UTC", ""),
                TextEscaper.truncate(secretMask.apply(dropStepName(line)).replace('\n', ' '), MAX_LINE_LENGTH),
                event instanceof RunEvent.Heard || event instanceof RunEvent.Spilled);
    }

    /// A line stands under its step, so it need not name it. The line of an undo still does.
    private String dropStepName(RecordReader.EventLine line) {
        return line.step().filter(mark -> !mark.isUndo()).stream()
                .flatMap(mark -> Stream.of(
                        mark + " (" + card.plan().step(mark.step()).title() + "): ", mark + ": ", mark + ", "))
                .filter(line.line()::startsWith)
                .findFirst()
                .map(name -> line.line().substring(name.length()))
                .orElse(line.line());
    }
}
