package dev.quorate.http.page;

import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.layout.CardHeadline;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.http.HttpCall;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The incidents and runs of a viewer's clusters, the newest first.
///
/// - `newest`, `older`, `olderIncidents`: links to other pages of the same search, where there are any
record AuditRecordPage(
        String query,
        String cluster,
        List<StateOption> states,
        List<IncidentIndex.IncidentRow> incidents,
        String olderIncidents,
        List<RunIndex.RunRow> runs,
        boolean filtered,
        boolean unreadable,
        String newest,
        String older,
        String export) {

    static final int RUNS_PER_PAGE = 50;
    private static final int INCIDENTS_PER_PAGE = 10;
    static final String CSV_PATH = "/record.csv";

    /// A long record is read in several requests, so that none outlasts its connection.
    private static final Duration READ_TIME_LIMIT = Duration.ofSeconds(5);

    private static final List<String> CSV_COLUMNS =
            List.of("time", "run", "cluster", "state", "plan", "asked by", "approved by", "reason");

    record StateOption(String value, String label, boolean chosen) {}

    /// What was asked for. Page and export share it, so they cannot differ in what they show.
    private record RunQuery(Viewer viewer, SearchQuery search, String cluster, String state) {
        static RunQuery of(Viewer viewer, HttpCall call) {
            var cluster = call.query("cluster").orElse("");
            var state = call.query("state").orElse("");
            return new RunQuery(viewer, SearchQuery.of(call), cluster, state);
        }

        List<RunId> candidateIds(RunIndex index) {
            var named = viewer.findCluster(cluster);
            return cluster.isEmpty() || named.isPresent() ? index.listIds(named) : List.of();
        }

        /// Incidents have none of the states of a run.
        List<IncidentId> candidateIds(IncidentIndex index) {
            var named = viewer.findCluster(cluster);
            return state.isEmpty() && (cluster.isEmpty() || named.isPresent()) ? index.listIds(named) : List.of();
        }

        boolean matches(RunIndex.RunRow run) {
            return viewer.canSee(run.cluster())
                    && (state.isEmpty() || run.state().label().equals(state))
                    && search.matches(run.searchText());
        }

        SiteLink linkTo(String path) {
            return SiteLink.to(path)
                    .withParam("q", search.text())
                    .withParam("cluster", cluster)
                    .withParam("state", state);
        }
    }

    /// `oldest=N` limits the page to the N oldest runs. Unlike a page's number, that stays the same as runs are added.
    /// `incidents=N` does the same for the incidents.
    static AuditRecordPage of(RunIndex index, IncidentIndex incidentIndex, Viewer viewer, HttpCall call) {
        var runQuery = RunQuery.of(viewer, call);
        var ids = runQuery.candidateIds(index);
        int oldest = SearchQuery.intParameter(call, "oldest").orElse(ids.size());
        var skipped = Math.max(0, ids.size() - oldest);
        var found = index.find(ids.subList(skipped, ids.size()), runQuery::matches, RUNS_PER_PAGE, READ_TIME_LIMIT);
        var incidentIds = runQuery.candidateIds(incidentIndex);
        var newerIncidents = Math.max(
                0,
                incidentIds.size() - SearchQuery.intParameter(call, "incidents").orElse(incidentIds.size()));
        var incidents = incidentIndex.find(
                incidentIds.subList(newerIncidents, incidentIds.size()), viewer, runQuery.search(), INCIDENTS_PER_PAGE);
        var first = runQuery.linkTo(SiteLink.RECORD_PATH);
        var chosen = runQuery.state();
        var states = Stream.of(RunState.values())
                .map(state -> new StateOption(state.label(), labelOf(state), chosen.equals(state.label())));
        return new AuditRecordPage(
                runQuery.search().text(),
                runQuery.cluster(),
                states.toList(),
                incidents.rows(),
                incidents.left() == 0
                        ? ""
                        : first.withParam("incidents", incidents.left()).toString(),
                found.runs(),
                !first.toString().equals(SiteLink.RECORD_PATH),
                found.unreadable() || incidents.unreadable(),
                skipped + newerIncidents == 0 ? "" : first.toString(),
                found.left() == 0 ? "" : first.withParam("oldest", found.left()).toString(),
                runQuery.linkTo(CSV_PATH).toString());
    }

    private static String labelOf(RunState state) {
        return CardHeadline.stateLabel(state)
                + (state == RunState.FAILED ? " or aborted" : state == RunState.DENIED ? " or withdrawn" : "");
    }

    /// Every run of the search. Empty if the time was too short for that; the next try begins where this one ended.
    static Optional<String> toCsv(RunIndex index, Viewer viewer, HttpCall call) {
        var runQuery = RunQuery.of(viewer, call);
        var searchResult =
                index.find(runQuery.candidateIds(index), runQuery::matches, Integer.MAX_VALUE, READ_TIME_LIMIT);
        var rows = searchResult.runs().stream()
                .map(run -> List.of(
                        run.at().toString(),
                        run.id().value(),
                        run.cluster().value(),
                        run.badge().label(),
                        run.title(),
                        run.asker(),
                        run.approvers(),
                        run.reason()));
        var lines = Stream.concat(Stream.of(CSV_COLUMNS), rows)
                .map(row -> row.stream().map(AuditRecordPage::escapeCsvCell))
                .map(cells -> cells.collect(Collectors.joining(",", "", "\r\n")));
        return searchResult.left() > 0 ? Optional.empty() : Optional.of(lines.collect(Collectors.joining()));
    }

    /// A spreadsheet would run a cell that begins like a formula. Some also begin a new cell after a semicolon.
    private static String escapeCsvCell(String text) {
        var harmless = TextEscaper.escapeLine(text).replaceAll("(^|;)(?=[\\s\"]*[=+@-])", "$1'");
        return '"' + harmless.replace("\"", "\"\"") + '"';
    }
}
