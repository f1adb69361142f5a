package dev.quorate.http.page;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.OpenRun;
import dev.quorate.core.cluster.Quorum;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.watch.ClusterStatus;
import dev.quorate.core.watch.WatchStatus;
import dev.quorate.http.HttpCall;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All clusters of a viewer, the worst first.
///
/// - `troubled`, `calm`: the clusters on this page that are not healthy, and those that are
/// - `late`: how far the watch is behind, if that matters
record OverviewPage(
        String title,
        String summaryTone,
        List<Filter> filters,
        String query,
        String state,
        boolean searchable,
        List<Tile> troubled,
        List<Tile> calm,
        String late,
        String range,
        String previous,
        String next,
        Link self) {
    static final int PER_PAGE = 200;
    private static final int FEW = 12;
    private static final Pattern DIGITS = Pattern.compile("[0-9]+");
    private static final Duration LATE = Duration.ofSeconds(30);

    record Filter(String tone, String label, String count, String href, boolean chosen) {}

    /// - `cause`: the first finding that matters; `more`: what else the cluster's page has
    record Tile(
            String name,
            String href,
            Badge badge,
            List<MemberRow> members,
            String reserve,
            String headline,
            List<Words> cause,
            String more,
            String run) {}

    /// Keeps the state, so that sorting does not derive it from the observation again.
    private record Rated(ClusterStatus view, ClusterStatus.State state, String order) {
        /// Numbers get one length, so that edge-9 comes before edge-10.
        static Rated of(ClusterStatus view) {
            return new Rated(
                    view,
                    view.state(),
                    DIGITS.matcher(name(view))
                            .replaceAll(digits ->
                                    "0".repeat(Math.max(0, 9 - digits.group().length())) + digits.group()));
        }
    }

    static OverviewPage of(WatchStatus watchStatus, Viewer viewer, HttpCall call, Instant now) {
        var all = watchStatus.clusters().stream()
                .filter(view -> viewer.sees(view.inventory().name()))
                .map(Rated::of)
                .sorted(Comparator.comparing(Rated::state)
                        .thenComparingInt(rated -> tolerance(rated.view()))
                        .thenComparing(Rated::order))
                .toList();
        var query = Search.of(call);
        var state = call.query("state").orElse("");
        var found = all.stream()
                .filter(rated -> state.isEmpty() || rated.state().word().equals(state))
                .filter(rated -> query.isEmpty()
                        || query.matches(name(rated.view()) + " "
                                + rated.view().inventory().hosts()))
                .toList();
        var pages = Math.max(1, Math.ceilDiv(found.size(), PER_PAGE));
        var page = Math.clamp(Search.number(call, "page").orElse(1), 1, pages);
        var from = (page - 1) * PER_PAGE;
        var shown = found.subList(from, Math.min(found.size(), from + PER_PAGE));
        var searched = Link.to("/").with("q", query.text());
        var first = searched.with("state", state);
        return new OverviewPage(
                title(all),
                all.isEmpty() ? Badge.IDLE : Badge.of(all.getFirst().state()).tone(),
                filters(all, searched, state),
                query.text(),
                state,
                all.size() > FEW || !query.isEmpty(),
                shown.stream()
                        .filter(rated -> rated.state() != ClusterStatus.State.HEALTHY)
                        .map(rated -> tile(rated, now))
                        .toList(),
                shown.stream()
                        .filter(rated -> rated.state() == ClusterStatus.State.HEALTHY)
                        .map(rated -> tile(rated, now))
                        .toList(),
                watchStatus.lag().compareTo(LATE) > 0 ? Words.span(now.minus(watchStatus.lag()), now) : "",
                pages == 1
                        ? ""
                        : String.format(Locale.ROOT, "%,d to %,d of %,d", from + 1, from + shown.size(), found.size()),
                page == 1 ? "" : first.with("page", page - 1).toString(),
                page == pages ? "" : first.with("page", page + 1).toString(),
                page == 1 ? first : first.with("page", page));
    }

    /// Healthy clusters all rank the same and so sort by name, which keeps their tiles from moving.
    private static int tolerance(ClusterStatus view) {
        return quorum(view)
                .filter(quorum -> quorum.healthy() < quorum.voters())
                .map(Quorum::failureTolerance)
                .orElse(Integer.MAX_VALUE);
    }

    private static String title(List<Rated> all) {
        if (all.isEmpty()) {
            return "Your rooms have no cluster";
        }
        var unwell = all.stream()
                .filter(rated -> rated.state() != ClusterStatus.State.HEALTHY)
                .count();
        if (all.size() == 1) {
            return name(all.getFirst().view()) + (unwell == 0 ? " is healthy" : " needs attention");
        }
        return unwell == 0
                ? "All " + Words.count(all.size(), "cluster") + " are healthy"
                : String.format(
                        Locale.ROOT,
                        "%,d of %,d clusters %s attention",
                        unwell,
                        all.size(),
                        Amounts.plural(unwell, "needs", "need"));
    }

    private static List<Filter> filters(List<Rated> all, Link link, String chosen) {
        var filters = new ArrayList<>(List.of(new Filter(
                "all", "all", String.format(Locale.ROOT, "%,d", all.size()), link.toString(), chosen.isEmpty())));
        for (var state : ClusterStatus.State.values()) {
            var count = all.stream().filter(rated -> rated.state() == state).count();
            var isChosen = state.word().equals(chosen);
            if (count > 0 || isChosen) {
                filters.add(new Filter(
                        Badge.of(state).tone(),
                        state.word(),
                        String.format(Locale.ROOT, "%,d", count),
                        link.with("state", state.word()).toString(),
                        isChosen));
            }
        }
        return filters;
    }

    private static Tile tile(Rated rated, Instant now) {
        var view = rated.view();
        var cause = view.findings().stream()
                .filter(Finding::matters)
                .limit(1)
                .map(finding -> Words.of(finding.summary()))
                .toList();
        var others = view.findings().size() - cause.size();
        var more = Stream.concat(
                Stream.of(Words.count(others, cause.isEmpty() ? "note" : "more finding"))
                        .filter(_ -> others > 0),
                view.quietUntil().filter(now::isBefore).map(until -> "quiet for " + Words.span(now, until)).stream());
        return new Tile(
                name(view),
                Link.to(view.inventory().name()),
                Badge.of(rated.state()),
                view.seen().map(MemberRow::of).orElse(List.of()),
                quorum(view)
                        .map(quorum -> quorum.healthy() + " of " + quorum.voters() + " up, can lose "
                                + Math.max(0, quorum.failureTolerance()))
                        .orElse(""),
                view.headline(),
                cause,
                more.collect(Collectors.joining(" · ")),
                view.seen()
                        .flatMap(seen -> seen.exam()
                                .underWay()
                                .or(() -> seen.exam().runs().stream().findFirst()))
                        .map(OverviewPage::words)
                        .orElse(""));
    }

    private static String words(OpenRun run) {
        var state = switch (run.state()) {
            case WAITING -> "Waiting for approval";
            case RUNNING -> "Running " + run.where();
            case STOPPED -> "Stopped at " + run.where();
            case HALTED, HALTED_AGAIN, STUCK -> "Needs a person at " + run.where();
        };
        return state + ": " + run.title();
    }

    private static Optional<Quorum> quorum(ClusterStatus view) {
        return view.seen()
                .flatMap(seen -> seen.health() instanceof ClusterHealth.Clear clear
                        ? Optional.of(clear.quorum())
                        : Optional.empty());
    }

    private static String name(ClusterStatus view) {
        return view.inventory().name().value();
    }
}
