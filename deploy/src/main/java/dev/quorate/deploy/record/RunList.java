package dev.quorate.deploy.record;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import dev.quorate.store.SqlAuditRecord;
import dev.quorate.store.table.RunHeading;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// All runs, newest first, one line each: time, run, cluster, state, who asked, for what.
public final class RunList {
    private static final List<String> HEADINGS = List.of("TIME", "RUN", "CLUSTER", "STATE", "ASKED BY", "PLAN");

    /// This is shown in place of a state.
    static final String UNREADABLE = "unreadable";

    record Row(List<String> cells, ObjectNode json) {
        static Row of(ObjectNode json, String... cells) {
            return new Row(Stream.of(cells).map(TextEscaper::escapeLine).toList(), json);
        }
    }

    private final List<Row> rows;

    private final boolean hasAnyRun;

    private RunList(List<Row> rows, boolean hasAnyRun) {
        this.rows = rows;
        this.hasAnyRun = hasAnyRun;
    }

    /// Which runs are listed.
    public record Filter(Instant since, Optional<String> cluster, int limit) {}

    /// Reads a run's events only if its heading does not say how it ended.
    public static RunList of(SqlAuditRecord audit, Filter filter) {
        var headings = audit.listHeadings();
        var rows = headings.stream()
                .filter(one -> filter.cluster().stream().allMatch(one.cluster()::equalsIgnoreCase))
                .flatMap(one -> toRowIfSince(filter.since(), one, audit).stream())
                .limit(filter.limit())
                .toList();
        return new RunList(rows, !headings.isEmpty());
    }

    private static Optional<Row> toRowIfSince(Instant since, RunHeading one, AuditRecord auditRecord) {
        var time = Utc.parse(one.at());
        return time.filter(since::isAfter).isPresent()
                ? Optional.empty()
                : Optional.of(time.flatMap(at -> one.end()
                                .filter(RunList::hasUnambiguousState)
                                .map(end -> toRow(one, at, end, end.state())))
                        .orElseGet(() -> toRow(auditRecord, one.run())));
    }

    /// Lists a damaged run, or one from a newer version, as unreadable, so that it does not hide the others.
    private static Row toRow(AuditRecord auditRecord, RunId run) {
        try {
            var entries = auditRecord.entries(run);
            return entries.isEmpty() ? unreadableRow(run.value(), "it has no events") : toRow(entries);
        } catch (StoreException e) {
            return unreadableRow(run.value(), String.valueOf(e.getMessage()));
        }
    }

    private static Row toRow(List<RunEntry> entries) {
        var run = RunProgress.of(entries);
        var at = entries.getFirst().at();
        var plan = run.request().plan();
        var cluster = plan.ask().cluster().value();
        var heading = new RunHeading(
                run.run(), at.toString(), cluster, run.place(), run.digest().hex(), Optional.empty());
        var ending = new RunHeading.Ending(
                run.state().label(), plan.title(), run.request().asker());
        return toRow(heading, at, ending, run.stateLabel());
    }

    /// A plan that was withdrawn is stored as denied. Only its votes tell the two apart.
    private static boolean hasUnambiguousState(RunHeading.Ending end) {
        return !end.state().equals(RunState.DENIED.label());
    }

    /// `word` is the state as people read it.
    private static Row toRow(RunHeading one, Instant at, RunHeading.Ending end, String word) {
        var plan = one.digest().substring(0, Math.min(8, one.digest().length()));
        var json = toJson(one.run().value(), end.state(), end.title())
                .put("at", one.at())
                .put("room", one.place().room())
                .put("thread", one.place().thread())
                .put("plan", plan)
                .put("cluster", one.cluster())
                .put("person", end.asker());
        var time = Timestamps.formatToSecond(at);
        return Row.of(json, time, one.run().value(), one.cluster(), word, end.asker(), end.title());
    }

    static Row unreadableRow(String run, String why) {
        return new Row(List.of("", run, "", UNREADABLE, "", TextEscaper.escapeLine(why)), toJson(run, UNREADABLE, why));
    }

    /// Unknown fields of a run are null.
    private static ObjectNode toJson(String run, String state, String text) {
        return newJsonLine("run", state, text)
                .put("run", run)
                .putNull("cluster")
                .putNull("person");
    }

    /// The fields that each line of `--json` has, in their order. The caller fills in those that it knows.
    static ObjectNode newJsonLine(String kind, String state, String text) {
        var json = JsonNodeFactory.instance.objectNode().putNull("at").put("kind", kind);
        List.of("room", "thread", "plan", "run", "step").forEach(json::putNull);
        return json.put("state", state).put("text", text);
    }

    public List<String> toLines() {
        if (rows.isEmpty()) {
            return List.of(hasAnyRun ? "no run matches --since and --cluster" : "no runs on record yet");
        }
        return formatTable(HEADINGS, rows);
    }

    static List<String> formatTable(List<String> headings, List<Row> rows) {
        var table = new ArrayList<List<String>>();
        table.add(headings);
        rows.forEach(row -> table.add(row.cells()));
        var widths = new int[headings.size()];
        for (var cells : table) {
            Arrays.setAll(
                    widths, column -> Math.max(widths[column], cells.get(column).length()));
        }
        return table.stream().map(cells -> padCells(cells, widths)).toList();
    }

    public List<ObjectNode> toJson() {
        return rows.stream().map(Row::json).toList();
    }

    private static String padCells(List<String> cells, int[] widths) {
        var line = new StringBuilder();
        for (var column = 0; column < cells.size(); column++) {
            line.append(cells.get(column));
            line.repeat(" ", widths[column] - cells.get(column).length() + 2);
        }
        return line.toString().stripTrailing();
    }
}
