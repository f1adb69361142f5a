package dev.quorate.http.page;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.layout.CardHeadline;
import dev.quorate.core.notice.Card;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.watch.ClusterStatus;
import dev.quorate.core.watch.WatchStatus;
import dev.quorate.http.HttpCall;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// All clusters of a viewer, the worst first.
///
/// - `verdict`: of the cluster that needs a person most, which then has no tile; none in a search or on a later page
/// - `unhealthy`, `healthy`: the clusters on this page that are not healthy, and those that are
/// - `late`: how far the watch is behind, if that matters
record OverviewPage(
        String title,
        List<Verdict> verdict,
        String summaryTone,
        List<StateFilter> filters,
        String query,
        String state,
        boolean searchable,
        List<ClusterTile> unhealthy,
        List<ClusterTile> healthy,
        String late,
        String range,
        String previous,
        String next,
        SiteLink self) {
    static final int CLUSTERS_PER_PAGE = 200;
    private static final int SEARCH_THRESHOLD = 12;
    private static final Pattern DIGITS = Pattern.compile("[0-9]+");
    private static final Duration MAX_WATCH_LAG = Duration.ofSeconds(30);

    record StateFilter(String tone, String label, String count, String href, boolean chosen) {}

    /// - `cause`: the first finding that matters; `more`: what else the cluster's page has
    record ClusterTile(
            String name,
            String href,
            Badge badge,
            List<MemberRow> members,
            String reserve,
            String headline,
            List<RichText> cause,
            String more,
            String run) {}

    /// Keeps the state, so that sorting does not derive it from the observation again.
    private record RankedCluster(ClusterStatus view, ClusterStatus.State state, String order, List<RunProgress> open) {
        /// Numbers get one length, so that edge-9 comes before edge-10.
        static RankedCluster of(ClusterStatus view, List<RunProgress> open) {
            var order = DIGITS.matcher(nameOf(view))
                    .replaceAll(digits ->
                            "0".repeat(Math.max(0, 9 - digits.group().length())) + digits.group());
            return new RankedCluster(view, view.state(), order, open);
        }

        boolean isHealthy() {
            return state == ClusterStatus.State.HEALTHY;
        }

        String searchText() {
            return nameOf(view) + " " + view.inventory().hosts();
        }
    }

    /// `open` is as in [RunIndex#listOpen].
    static OverviewPage of(
            WatchStatus watchStatus,
            Map<ClusterName, List<RunProgress>> open,
            People people,
            Viewer viewer,
            HttpCall call,
            Instant now) {
        var all = watchStatus.clusters().stream()
                .filter(view -> viewer.canSee(view.inventory().name()))
                .map(view -> RankedCluster.of(
                        view, open.getOrDefault(view.inventory().name(), List.of())))
                .sorted(Comparator.comparing(RankedCluster::state)
                        .thenComparing(cluster -> quorumOf(cluster.view()).isPresent())
                        .thenComparingInt(cluster -> toleranceForSorting(cluster.view()))
                        .thenComparing(RankedCluster::order))
                .toList();
        var query = SearchQuery.of(call);
        var state = call.query("state").orElse("");
        var found = all.stream()
                .filter(cluster -> state.isEmpty() || cluster.state().word().equals(state))
                .filter(cluster -> query.isEmpty() || query.matches(cluster.searchText()))
                .toList();
        var pages = Math.max(1, Math.ceilDiv(found.size(), CLUSTERS_PER_PAGE));
        var page = Math.clamp(SearchQuery.intParameter(call, "page").orElse(1), 1, pages);
        var from = (page - 1) * CLUSTERS_PER_PAGE;
        var shown = found.subList(from, Math.min(found.size(), from + CLUSTERS_PER_PAGE));
        var unhealthy = new ArrayList<ClusterTile>();
        var healthy = new ArrayList<ClusterTile>();
        var worst = shown.stream()
                .filter(cluster -> !cluster.isHealthy() || !cluster.open().isEmpty())
                .limit(page == 1 && query.isEmpty() && state.isEmpty() ? 1 : 0)
                .toList();
        shown.stream()
                .filter(cluster -> !worst.contains(cluster))
                .forEach(cluster -> (cluster.isHealthy() ? healthy : unhealthy).add(toTile(cluster, now)));
        var range = String.format(Locale.ROOT, "%,d to %,d of %,d", from + 1, from + shown.size(), found.size());
        var searched = SiteLink.to("/").withParam("q", query.text());
        var first = searched.withParam("state", state);
        return new OverviewPage(
                buildTitle(all),
                worst.stream()
                        .map(cluster -> Verdict.of(cluster.view(), cluster.open(), people, now))
                        .toList(),
                all.isEmpty() ? Badge.IDLE : Badge.of(all.getFirst().state()).tone(),
                buildFilters(all, searched, state),
                query.text(),
                state,
                all.size() > SEARCH_THRESHOLD || !query.isEmpty(),
                unhealthy,
                healthy,
                watchStatus.lag().compareTo(MAX_WATCH_LAG) > 0
                        ? RichText.formatTimeBetween(now.minus(watchStatus.lag()), now)
                        : "",
                pages == 1 ? "" : range,
                page == 1 ? "" : first.withParam("page", page - 1).toString(),
                page == pages ? "" : first.withParam("page", page + 1).toString(),
                page == 1 ? first : first.withParam("page", page));
    }

    /// Healthy clusters all rank the same and so sort by name, which keeps their tiles from moving.
    private static int toleranceForSorting(ClusterStatus view) {
        return quorumOf(view)
                .filter(quorum -> quorum.healthy() < quorum.voters())
                .map(Quorum::failureTolerance)
                .orElse(Integer.MAX_VALUE);
    }

    private static String buildTitle(List<RankedCluster> all) {
        if (all.isEmpty()) {
            return "No cluster belongs to your chat rooms";
        }
        var unwell = all.stream().filter(cluster -> !cluster.isHealthy()).count();
        if (all.size() == 1) {
            return nameOf(all.getFirst().view()) + (unwell == 0 ? " is healthy" : " needs attention");
        }
        if (unwell == 0) {
            return "All " + RichText.formatCount(all.size(), "cluster") + " are healthy";
        }
        var need = Amounts.plural(unwell, "needs", "need");
        return String.format(Locale.ROOT, "%,d of %,d clusters %s attention", unwell, all.size(), need);
    }

    private static List<StateFilter> buildFilters(List<RankedCluster> all, SiteLink link, String chosen) {
        var filters = new ArrayList<>(List.of(
                new StateFilter("all", "all", Amounts.groupThousands(all.size()), link.toString(), chosen.isEmpty())));
        for (var state : ClusterStatus.State.values()) {
            var count = all.stream().filter(cluster -> cluster.state() == state).count();
            var isChosen = state.word().equals(chosen);
            if (count > 0 || isChosen) {
                filters.add(new StateFilter(
                        Badge.of(state).tone(),
                        state.word(),
                        Amounts.groupThousands(count),
                        link.withParam("state", state.word()).toString(),
                        isChosen));
            }
        }
        return filters;
    }

    private static ClusterTile toTile(RankedCluster cluster, Instant now) {
        var view = cluster.view();
        var cause = Verdict.describeCause(view);
        var others = view.findings().size() - cause.size();
        var more = new ArrayList<String>();
        if (others > 0) {
            more.add(RichText.formatCount(others, cause.isEmpty() ? "note" : "more finding"));
        }
        var quietUntil = view.quietUntil().filter(now::isBefore);
        quietUntil.ifPresent(until -> more.add("no calls for " + RichText.formatTimeBetween(now, until)));
        return new ClusterTile(
                nameOf(view),
                SiteLink.to(view.inventory().name()),
                Badge.of(cluster.state()),
                view.seen().map(MemberRow::of).orElse(List.of()),
                quorumOf(view).map(Quorum::words).orElse(""),
                view.headline(),
                cause,
                String.join(" · ", more),
                cluster.open().stream()
                        .findFirst()
                        .map(run -> describeRun(run, view))
                        .orElse(""));
    }

    private static String describeRun(RunProgress run, ClusterStatus view) {
        var card = Card.of(run, view.inventory().endpoints().getFirst());
        return CardHeadline.describeState(card) + ": " + CardHeadline.titleWithoutCluster(card);
    }

    private static Optional<Quorum> quorumOf(ClusterStatus view) {
        return view.seen()
                .flatMap(seen -> ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear
                        ? Optional.of(clear.quorum())
                        : Optional.empty());
    }

    private static String nameOf(ClusterStatus view) {
        return view.inventory().name().value();
    }
}
