package dev.quorate.core.picture;

import dev.quorate.core.run.RunEntry;
import java.util.ArrayList;
import java.util.List;

/// The picture of the quorum as a table, for a document that holds only text.
public final class QuorumTable {
    private QuorumTable() {}

    /// Returns the headings, and then a row for each stretch of steps in which no member changed.
    public static List<List<String>> of(List<RunEntry> entries) {
        var timeline = RunTimeline.of(entries);
        var hosts = timeline.rows().stream()
                .map(place -> place.replaceFirst(":\\d+$", ""))
                .toList();
        var names = hosts.stream().distinct().count() == hosts.size() ? hosts : timeline.rows();
        var labels = names.stream().map(timeline::label).toList();
        var table = new ArrayList<>(List.of(toRow("When", labels, "Cluster")));
        for (var column : timeline.columns()) {
            table.add(toRow(
                    AltText.describeStepRange(column),
                    column.cells().stream().map(MemberState::label).toList(),
                    column.quorum().words()));
        }
        return table;
    }

    private static List<String> toRow(String first, List<String> members, String last) {
        var row = new ArrayList<>(List.of(first));
        row.addAll(members);
        row.add(last);
        return row;
    }
}
