package dev.quorate.core.notice;

import dev.quorate.core.cluster.Alarm;
import dev.quorate.core.cluster.Arithmetic;
import dev.quorate.core.cluster.Change;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.cluster.VersionEffect;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.run.Entry;
import dev.quorate.core.run.Progress;
import dev.quorate.core.run.RunEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The final message of a completed run: what changed, who is healthy, and how long each step took.
public final class Summary {
    private Summary() {}

    public static String done(Progress progress, List<Entry> entries, Instant now) {
        var verified = entries.stream()
                .map(Entry::event)
                .filter(RunEvent.Verified.class::isInstance)
                .map(RunEvent.Verified.class::cast)
                .toList();
        var quorum =
                verified.isEmpty() ? "" : "; " + verified.getLast().quorum().words();
        return progress.request().plan().title() + members(progress) + quorum + ". Approval to here: "
                + seconds(Duration.between(progress.permitted(), now)) + " (" + String.join(", ", steps(entries))
                + ")." + SetAsideText.of(progress.request().plan(), entries)
                + SetAsideText.stranded(progress.request().plan())
                + full(verified)
                + endpoints(progress.request().plan())
                + upgrade(progress.request().plan())
                + (progress.request().plan().onlyClears()
                        ? " For the plan that was asked for, say `ask again "
                                + progress.digest().brief() + "`."
                        : "");
    }

    private static String full(List<RunEvent.Verified> verified) {
        return !verified.isEmpty() && verified.getLast().seen().isRaised(Alarm.Kind.NOSPACE)
                ? " The database is full (alarm NOSPACE), so etcd refuses writes. `health` says how to free space."
                : "";
    }

    private static String members(Progress progress) {
        return removed(progress)
                .map(id -> ": member " + id + " is gone"
                        + added(progress)
                                .map(fresh -> ", member " + fresh + " has its place")
                                .orElse(""))
                .orElse("");
    }

    /// Repeats the card's warning about what this run leaves behind for the next upgrade.
    private static String upgrade(Plan plan) {
        return plan.steps().stream().anyMatch(step -> step.effects().quorum() instanceof Change.Promote)
                ? Version.parse(plan.versions())
                        .filter(VersionEffect.PROMOTION_NOT_SAVED::in)
                        .map(_ -> " Before an upgrade to 3.6 ask `check upgrade 3.6`: the databases still have the new"
                                + " member as a learner.")
                        .orElse("")
                : "";
    }

    /// Asks for an update of `endpoints`: they decide who counts when no member answers, and only a person edits them.
    private static String endpoints(Plan plan) {
        var end = plan.start();
        for (var step : plan.steps()) {
            end = end.after(step.action().change());
        }
        return hosts(end).equals(hosts(plan.start()))
                ? ""
                : " Let `endpoints` in my configuration name the members' hosts: " + String.join(", ", hosts(end))
                        + ".";
    }

    private static Set<String> hosts(Arithmetic members) {
        return members.seats().stream()
                .map(seat -> seat.peerUrl().host())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Optional<MemberId> removed(Progress progress) {
        return progress.request().plan().steps().stream()
                .flatMap(step ->
                        step.effects().quorum() instanceof Change.RemoveMember(var id) ? Stream.of(id) : Stream.empty())
                .findFirst();
    }

    /// Returns the member id that is in the last accepted state but not in the first.
    private static Optional<String> added(Progress progress) {
        var before = progress.request().plan().fingerprint().facts().keySet();
        return progress.baseline().facts().keySet().stream()
                .filter(key -> key.startsWith("member/") && !before.contains(key))
                .map(key -> key.substring("member/".length()))
                .findFirst();
    }

    private static List<String> steps(List<Entry> entries) {
        var lines = new ArrayList<String>();
        var since = Instant.EPOCH;
        for (var entry : entries) {
            switch (entry.event()) {
                case RunEvent.Permitted _ -> since = entry.at();
                case RunEvent.Verified(var mark, _, _, _, _, _) -> {
                    lines.add((mark.isBack() ? "-" : "") + mark.step() + ": "
                            + seconds(Duration.between(since, entry.at())));
                    since = entry.at();
                }
                default -> {}
            }
        }
        return lines;
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.2f s", time.toMillis() / 1000.0);
    }
}
