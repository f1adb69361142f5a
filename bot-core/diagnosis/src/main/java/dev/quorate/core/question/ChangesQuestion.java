package dev.quorate.core.question;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Report.Row;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// `changes`: what has happened to some keys, and how to undo it. Without a key, it lists the deletions and counts the
/// writes. Its answer comes from the change log, etcd's history and the snapshots.
///
/// - `period`: as a command takes it; empty if none was named
/// - `length`: how far it reaches back from now, unless `times` has the start, and maybe the end
/// - `only`: the kinds of changes that were named
public record ChangesQuestion(
        Optional<KeyPattern> keys, String period, Duration length, List<String> times, Optional<Set<ChangeKind>> only)
        implements Question {

    public static final ChangesQuestion LAST_HOUR =
            new ChangesQuestion(Optional.empty(), "", Duration.ofHours(1), List.of(), Optional.empty());

    public ChangesQuestion {
        times = List.copyOf(times);
    }

    /// For somebody who has found wrong keys. They may have noticed that late, so it covers a day.
    public static ChangesQuestion ofLastDay(Optional<KeyPattern> keys) {
        return new ChangesQuestion(keys, keys.isPresent() ? "" : "1d", Duration.ofDays(1), List.of(), Optional.empty());
    }

    public ChangesQuestion limitedTo(Set<ChangeKind> kinds) {
        return kinds.equals(kinds()) ? this : new ChangesQuestion(keys, period, length, times, Optional.of(kinds));
    }

    /// Among all keys of a cluster, the newest writes are hardly ever the ones that somebody looks for.
    public Set<ChangeKind> kinds() {
        return only.orElse(keys.isPresent() ? ChangeKind.ALL : Set.of(ChangeKind.DELETED));
    }

    /// Returns what follows `changes` in the command.
    public String arguments() {
        return Stream.of(
                        keys.map(KeyPattern::word).orElse(""),
                        period,
                        only.map(kinds -> "only " + ChangeKind.toWord(kinds)).orElse(""))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" "));
    }

    @Override
    public Phrase phrase() {
        return Phrase.of("changes PREFIX:KEYS? SINCE:PERIOD?");
    }

    @Override
    public String summary() {
        return "changed keys, and their undo";
    }

    @Override
    public Set<Detail> details() {
        return Set.of();
    }

    @Override
    public boolean isConfidential() {
        return true;
    }

    /// An observation only tells which time the log covers.
    @Override
    public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
        return Report.of(seen.schedule().changeLog().describeSpans().stream()
                .map(Row::text)
                .toList());
    }
}
