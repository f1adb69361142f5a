package dev.quorate.http.page;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.layout.CardHeadline;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The runs of the audit record, one row each. A run that is over never changes, so it is read once.
final class RunIndex {

    /// Runs beyond these are read each time.
    private static final int MAX_CACHED_RUNS = 50_000;

    private static final int MAX_REASON_LENGTH = 500;

    /// Its texts are masked already. Otherwise a search could spell out what the page hides.
    record RunRow(
            RunId id,
            ClusterName cluster,
            Instant at,
            RunState state,
            Badge badge,
            String title,
            String asker,
            String approvers,
            String reason) {
        String href() {
            return SiteLink.to(id);
        }

        String time() {
            return Utc.day(at);
        }

        String searchText() {
            return String.join(
                    " ", id.value(), cluster.value(), time(), badge.label(), title, asker, approvers, reason);
        }
    }

    /// - `left`: how many of the oldest runs were not read
    /// - `unreadable`: whether a run was left out because it is damaged, or from a newer version
    record SearchResult(List<RunRow> runs, int left, boolean unreadable) {}

    private final AuditRecord auditRecord;
    private final UnaryOperator<String> secretMask;
    private final Clock clock;
    private final Map<RunId, RunRow> finishedRuns = new ConcurrentHashMap<>();

    RunIndex(AuditRecord auditRecord, UnaryOperator<String> secretMask, Clock clock) {
        this.auditRecord = auditRecord;
        this.secretMask = secretMask;
        this.clock = clock;
    }

    /// The newest first.
    List<RunId> listIds(Optional<ClusterName> cluster) {
        return cluster.map(auditRecord::runs).orElseGet(auditRecord::runs);
    }

    /// The open runs of each cluster: the one that is under way, then those that wait, the newest first.
    Map<ClusterName, List<RunProgress>> listOpen() {
        return auditRecord.openRuns().reversed().stream()
                .flatMap(id -> readEntries(id).stream())
                .map(RunProgress::of)
                .filter(run -> !run.state().isOver() && !QuietPeriodPage.isQuietPeriodRun(run))
                .sorted(Comparator.comparing(run -> !run.state().isUnderWay()))
                .collect(Collectors.groupingBy(run -> run.plan().ask().cluster()));
    }

    /// Goes through `ids` until it has `maxRuns` runs that are wanted, or the time is over.
    SearchResult find(List<RunId> ids, Predicate<RunRow> wanted, int maxRuns, Duration time) {
        var deadline = clock.elapsed().plus(time);
        var found = new ArrayList<RunRow>();
        var unreadable = false;
        var at = 0;
        for (; at < ids.size() && clock.elapsed().compareTo(deadline) <= 0; at++) {
            var run = loadRun(ids.get(at));
            unreadable |= run.isEmpty();
            if (run.filter(wanted).isPresent()) {
                if (found.size() == maxRuns) {
                    break;
                }
                found.add(run.get());
            }
        }
        return new SearchResult(found, ids.size() - at, unreadable);
    }

    @SuppressWarnings("ThreadPriorityCheck")
    private Optional<RunRow> loadRun(RunId id) {
        var known = finishedRuns.get(id);
        if (known != null) {
            return Optional.of(known);
        }
        // A virtual thread keeps its core until it yields, and votes need the same cores.
        Thread.yield();
        var run = readEntries(id).map(this::summarize);
        run.filter(read -> read.state().isOver() && finishedRuns.size() < MAX_CACHED_RUNS)
                .ifPresent(read -> finishedRuns.put(id, read));
        return run;
    }

    private Optional<List<RunEntry>> readEntries(RunId id) {
        try {
            return Optional.of(auditRecord.entries(id)).filter(entries -> !entries.isEmpty());
        } catch (AuditRecord.StoreException _) {
            return Optional.empty();
        }
    }

    private RunRow summarize(List<RunEntry> entries) {
        var run = RunProgress.of(entries);
        var ask = run.request().plan().ask();
        var title = run.request().plan().title().replaceFirst(Pattern.quote(" in " + ask.cluster()) + "$", "");
        var approvers = run.votes().stream().filter(Vote.Yes.class::isInstance).map(Vote::voterLabel);
        var reason = ask.reason()
                .or(() -> run.votes().stream()
                        .flatMap(vote -> vote instanceof Vote.Yes yes ? yes.reason().stream() : Stream.empty())
                        .findFirst());
        return new RunRow(
                run.run(),
                ask.cluster(),
                entries.getFirst().at(),
                run.state(),
                Badge.of(run),
                secretMask.apply(CardHeadline.capitalize(title)),
                run.request().asker(),
                approvers.collect(Collectors.joining(", ")),
                TextEscaper.truncate(secretMask.apply(reason.orElse("")), MAX_REASON_LENGTH));
    }
}
