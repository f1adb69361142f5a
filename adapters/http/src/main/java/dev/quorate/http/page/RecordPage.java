package dev.quorate.http.page;

import dev.quorate.core.layout.CardHeadline;
import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import dev.quorate.http.HttpCall;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The runs of a viewer's clusters, the newest first.
///
/// - `newest`, `older`: links to other pages of the same search, where there are any
record RecordPage(
        String query,
        String cluster,
        List<Choice> states,
        List<RunIndex.Run> runs,
        boolean filtered,
        boolean unreadable,
        String newest,
        String older,
        String export) {

    static final int PER_PAGE = 50;
    static final String CSV = "/record.csv";

    /// A long record is read in several requests, so that none outlasts its connection.
    private static final Duration TIME_TO_READ = Duration.ofSeconds(5);

    private static final List<String> COLUMNS =
            List.of("time", "run", "cluster", "state", "plan", "asked by", "approved by", "reason");

    record Choice(String value, String label, boolean chosen) {}

    /// What was asked for. Page and export share it, so they cannot differ in what they show.
    private record Wish(Viewer viewer, Search search, String cluster, String state) {
        static Wish of(Viewer viewer, HttpCall call) {
            return new Wish(
                    viewer,
                    Search.of(call),
                    call.query("cluster").orElse(""),
                    call.query("state").orElse(""));
        }

        List<RunId> ids(RunIndex index) {
            var named = viewer.cluster(cluster);
            return cluster.isEmpty() || named.isPresent() ? index.ids(named) : List.of();
        }

        boolean fits(RunIndex.Run run) {
            return viewer.sees(run.cluster())
                    && (state.isEmpty() || run.state().label().equals(state))
                    && search.matches(run.searched());
        }

        Link at(String path) {
            return Link.to(path)
                    .with("q", search.text())
                    .with("cluster", cluster)
                    .with("state", state);
        }
    }

    /// `oldest=N` limits the page to the N oldest runs. Unlike a page's number, that stays the same as runs are added.
    static RecordPage of(RunIndex index, Viewer viewer, HttpCall call) {
        var wish = Wish.of(viewer, call);
        var ids = wish.ids(index);
        var skipped = Math.max(0, ids.size() - Search.number(call, "oldest").orElse(ids.size()));
        var found = index.find(ids.subList(skipped, ids.size()), wish::fits, PER_PAGE, TIME_TO_READ);
        var first = wish.at(Link.RECORD);
        return new RecordPage(
                wish.search().text(),
                wish.cluster(),
                Stream.of(RunState.values())
                        .map(state -> new Choice(
                                state.label(), label(state), state.label().equals(wish.state())))
                        .toList(),
                found.runs(),
                !first.toString().equals(Link.RECORD),
                found.unreadable(),
                skipped == 0 ? "" : first.toString(),
                found.left() == 0 ? "" : first.with("oldest", found.left()).toString(),
                wish.at(CSV).toString());
    }

    private static String label(RunState state) {
        return CardHeadline.stateLabel(state)
                + (state == RunState.FAILED ? " or aborted" : state == RunState.DENIED ? " or withdrawn" : "");
    }

    /// Every run of the search. Empty if the time was too short for that; the next try begins where this one ended.
    static Optional<String> csv(RunIndex index, Viewer viewer, HttpCall call) {
        var wish = Wish.of(viewer, call);
        var found = index.find(wish.ids(index), wish::fits, Integer.MAX_VALUE, TIME_TO_READ);
        var rows = found.runs().stream()
                .map(run -> List.of(
                        run.at().toString(),
                        run.id().value(),
                        run.cluster().value(),
                        run.badge().label(),
                        run.title(),
                        run.asker(),
                        run.approvers(),
                        run.reason()));
        return found.left() > 0
                ? Optional.empty()
                : Optional.of(Stream.concat(Stream.of(COLUMNS), rows)
                        .map(row -> row.stream().map(RecordPage::cell).collect(Collectors.joining(",", "", "\r\n")))
                        .collect(Collectors.joining()));
    }

    /// A spreadsheet would run a cell that begins like a formula. Some also begin a new cell after a semicolon.
    private static String cell(String text) {
        return '"'
                + TextEscaper.escapeLine(text)
                        .replaceAll("(^|;)(?=[\\s\"]*[=+@-])", "$1'")
                        .replace("\"", "\"\"")
                + '"';
    }
}
