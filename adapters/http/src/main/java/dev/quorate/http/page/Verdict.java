package dev.quorate.http.page;

import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.text.Utc;
import dev.quorate.core.watch.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a page leads with: how one cluster is, why, and what to do.
///
/// - `cause`, `meaning`: one, or none. The meaning has the warnings about the next step, so it is never folded
/// - `seen`: when the cluster was last checked; empty before the first observation
/// - `stale`: whether that is too long ago to act on
record Verdict(
        String name,
        String href,
        Badge badge,
        List<MemberRow> members,
        String headline,
        List<RichText> cause,
        List<RichText> meaning,
        List<NextStep> steps,
        String seen,
        boolean stale) {

    private static final Duration STALE_AFTER = Duration.ofMinutes(1);

    static Verdict of(ClusterStatus view, List<RunProgress> open, People people, Instant now) {
        return new Verdict(
                view.inventory().name().value(),
                SiteLink.to(view.inventory().name()),
                Badge.of(view.state()),
                view.seen().map(MemberRow::of).orElse(List.of()),
                view.headline(),
                describeCause(view),
                findCause(view).map(Finding::meaning).filter(text -> !text.isEmpty()).map(RichText::of).stream()
                        .toList(),
                NextStep.forCluster(view, open, people),
                view.seen()
                        .map(seen -> Utc.clock(seen.at()) + ", " + RichText.formatTimeBetween(seen.at(), now) + " ago")
                        .orElse(""),
                view.seen()
                        .filter(seen -> seen.at().plus(STALE_AFTER).isBefore(now))
                        .isPresent());
    }

    static List<RichText> describeCause(ClusterStatus view) {
        return findCause(view).map(Finding::summary).map(RichText::of).stream().toList();
    }

    /// The finding that the next step cures, or else the first that matters. An open run is shown on its own.
    private static Optional<Finding> findCause(ClusterStatus view) {
        return Stream.concat(view.advice().first().stream(), view.findings().stream())
                .filter(finding -> finding.matters() && !Findings.isAboutOpenRun(finding))
                .findFirst();
    }
}
