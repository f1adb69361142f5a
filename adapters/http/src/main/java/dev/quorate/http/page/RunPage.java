package dev.quorate.http.page;

import dev.quorate.core.cluster.Utc;
import dev.quorate.core.layout.CardHeadline;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.layout.PhaseRows;
import dev.quorate.core.layout.PlanPhase;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.RunSummary;
import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One run: its card, its steps, its quorum over time and its journal.
///
/// - `timeline`: one, or none for a plan that never ran
/// - `journal`: the newest first, so that a refresh shows what is new
record RunPage(
        String title,
        String id,
        String plan,
        String href,
        String cluster,
        String clusterHref,
        Badge badge,
        boolean over,
        String status,
        int done,
        int steps,
        String asked,
        String took,
        List<Fact> facts,
        List<Lanes> timeline,
        List<Stage> phases,
        List<Logged> journal,
        String earlier) {

    static final int MOST_LINES = 150;
    private static final int LONGEST_LINE = 600;

    record Fact(String label, Words words) {}

    record Stage(String title, String tone, List<StepRow> rows) {}

    record StepRow(int number, String title, Badge badge, String took, boolean noWayBack) {
        boolean done() {
            return badge.tone().equals(Badge.GOOD);
        }
    }

    record Logged(String at, String text, boolean fromHost) {}

    static RunPage of(List<RunEntry> entries, Inventory cluster, RunTexts texts, Veil veil) {
        var run = RunProgress.of(entries);
        var card = Card.of(run, cluster.endpoints().getFirst());
        var plan = run.request().plan();
        var hasRun = !run.permitted().equals(Instant.EPOCH);
        var told = texts.describeEvents(entries);
        var rows = new PhaseRows(card);
        var times = times(entries);
        var view = CardView.unabridged(card);
        return new RunPage(
                CardHeadline.capitalize(CardHeadline.titleWithoutCluster(card)),
                run.run().value(),
                run.digest().brief(),
                Link.to(run.run()),
                cluster.name().value(),
                Link.to(cluster.name()),
                Badge.of(run),
                run.state().isOver(),
                run.state().isUnderWay()
                        ? CardHeadline.describeState(card) + "."
                        : view.status().toPlainText().replaceFirst("^\\W+", ""),
                run.stepsInEffect(),
                run.stepCount(),
                run.request().asker() + ", " + Utc.day(entries.getFirst().at()),
                hasRun && run.state().isOver() ? new RunSummary(run).describeDuration() : "",
                facts(view, run),
                hasRun ? List.of(Lanes.of(entries)) : List.of(),
                PlanPhase.of(plan).stream()
                        .map(phase -> stage(phase, plan, rows, times))
                        .toList(),
                told.reversed().stream()
                        .limit(MOST_LINES)
                        .map(line -> logged(line, veil))
                        .toList(),
                told.size() > MOST_LINES ? Words.count(told.size() - MOST_LINES, "earlier line") : "");
    }

    private static List<Fact> facts(CardView view, RunProgress run) {
        var facts = new ArrayList<Fact>();
        view.facts()
                .forEach(row ->
                        facts.add(new Fact(row.label(), Words.of(row.parts().getFirst()))));
        if (run.state() == RunState.DONE) {
            facts.add(new Fact("Left to do", Words.of(new RunSummary(run).describeRemainingWork())));
        }
        return facts;
    }

    private static Stage stage(PlanPhase phase, Plan plan, PhaseRows statuses, Map<Integer, Duration> times) {
        var rows = IntStream.rangeClosed(phase.first(), phase.last())
                .mapToObj(number -> new StepRow(
                        number,
                        plan.step(number).title(),
                        badge(statuses.statusOfStep(number)),
                        Optional.ofNullable(times.get(number))
                                .map(time -> String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0))
                                .orElse(""),
                        statuses.isIrreversible(number)))
                .toList();
        var tones = rows.stream().map(row -> row.badge().tone()).toList();
        var tone = Stream.of(Badge.BAD, Badge.BUSY, Badge.WARN, Badge.IDLE)
                .filter(tones::contains)
                .findFirst();
        return new Stage(phase.title(), tone.orElse(Badge.GOOD), rows);
    }

    private static Badge badge(PhaseRows.StepStatus status) {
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
    private static Map<Integer, Duration> times(List<RunEntry> entries) {
        var begun = new HashMap<Mark, Instant>();
        var times = new HashMap<Integer, Duration>();
        for (var entry : entries) {
            if (entry.event() instanceof RunEvent.Intended(var mark)) {
                begun.put(mark, entry.at());
            } else if (entry.event() instanceof RunEvent.Verified proof
                    && !proof.mark().isUndo()
                    && begun.containsKey(proof.mark())) {
                times.put(proof.mark().step(), Duration.between(begun.get(proof.mark()), entry.at()));
            }
        }
        return times;
    }

    /// Masks before it truncates, because a truncated secret might not be recognized.
    private static Logged logged(RunTexts.Told told, Veil veil) {
        var event = told.entry().event();
        return new Logged(
                Utc.clock(told.entry().at()).replace(" UTC", ""),
                TextEscaper.truncate(veil.apply(told.line()).replace('\n', ' '), LONGEST_LINE),
                event instanceof RunEvent.Heard || event instanceof RunEvent.Spilled);
    }
}
