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
import java.util.stream.Stream;

/// One run: its card, its steps, its quorum over time and its events.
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
        List<TimelineView> timeline,
        List<PhaseSection> phases,
        List<LogLine> journal,
        String earlier) {

    static final int MAX_LINES = 150;
    private static final int MAX_LINE_LENGTH = 600;

    record Fact(String label, RichText words) {}

    record PhaseSection(String title, String tone, List<StepRow> rows) {}

    record StepRow(int number, String title, Badge badge, String took, boolean noWayBack) {
        boolean done() {
            return badge.tone().equals(Badge.GOOD);
        }
    }

    record LogLine(String at, String text, boolean fromHost) {}

    static RunPage of(List<RunEntry> entries, Inventory cluster, RunFormatter texts, SecretMask secretMask) {
        var run = RunProgress.of(entries);
        var card = Card.of(run, cluster.endpoints().getFirst());
        var plan = run.request().plan();
        var hasRun = !run.permitted().equals(Instant.EPOCH);
        var lines = texts.describeEvents(entries);
        var rows = new PhaseRows(card);
        var times = stepDurations(entries);
        var view = CardView.unabridged(card);
        return new RunPage(
                CardHeadline.capitalize(CardHeadline.titleWithoutCluster(card)),
                run.run().value(),
                run.digest().brief(),
                SiteLink.to(run.run()),
                cluster.name().value(),
                SiteLink.to(cluster.name()),
                Badge.of(run),
                run.state().isOver(),
                run.state().isUnderWay()
                        ? CardHeadline.describeState(card) + "."
                        : view.status().toPlainText().replaceFirst("^\\W+", ""),
                run.stepsInEffect(),
                run.stepCount(),
                run.request().asker() + ", " + Utc.day(entries.getFirst().at()),
                hasRun && run.state().isOver() ? new RunSummary(run).describeDuration() : "",
                buildFacts(view, run),
                hasRun ? List.of(TimelineView.of(entries)) : List.of(),
                PlanPhase.of(plan).stream()
                        .map(phase -> toPhaseSection(phase, plan, rows, times))
                        .toList(),
                lines.reversed().stream()
                        .limit(MAX_LINES)
                        .map(line -> toLogLine(line, secretMask))
                        .toList(),
                lines.size() > MAX_LINES ? RichText.formatCount(lines.size() - MAX_LINES, "earlier line") : "");
    }

    private static List<Fact> buildFacts(CardView view, RunProgress run) {
        var facts = new ArrayList<Fact>();
        for (var row : view.facts()) {
            facts.add(new Fact(row.label(), RichText.of(row.parts().getFirst())));
        }
        if (run.state() == RunState.DONE) {
            facts.add(new Fact("Left to do", RichText.of(new RunSummary(run).describeRemainingWork())));
        }
        return facts;
    }

    private static PhaseSection toPhaseSection(
            PlanPhase phase, Plan plan, PhaseRows statuses, Map<Integer, Duration> times) {
        var rows = new ArrayList<StepRow>();
        for (var number = phase.first(); number <= phase.last(); number++) {
            var time = times.get(number);
            var took = time == null ? "" : String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
            var badge = badgeOf(statuses.statusOfStep(number));
            rows.add(new StepRow(number, plan.step(number).title(), badge, took, statuses.isIrreversible(number)));
        }
        var tones = rows.stream().map(row -> row.badge().tone()).toList();
        var worstFirst = Stream.of(Badge.BAD, Badge.BUSY, Badge.WARN, Badge.IDLE);
        var tone = worstFirst.filter(tones::contains).findFirst().orElse(Badge.GOOD);
        return new PhaseSection(phase.title(), tone, rows);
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
    private static Map<Integer, Duration> stepDurations(List<RunEntry> entries) {
        var begun = new HashMap<Mark, Instant>();
        var times = new HashMap<Integer, Duration>();
        for (var entry : entries) {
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

    /// Masks before it truncates, because a truncated secret might not be recognized.
    private static LogLine toLogLine(RunFormatter.EventLine lines, SecretMask secretMask) {
        var event = lines.entry().event();
        return new LogLine(
                Utc.clock(lines.entry().at()).replace(" UTC", ""),
                TextEscaper.truncate(secretMask.apply(lines.line()).replace('\n', ' '), MAX_LINE_LENGTH),
                event instanceof RunEvent.Heard || event instanceof RunEvent.Spilled);
    }
}
