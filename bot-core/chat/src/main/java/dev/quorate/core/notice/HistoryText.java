package dev.quorate.core.notice;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.text.Utc;
import java.util.ArrayList;
import java.util.List;

/// The answer to `history`: the last incidents and plans of a cluster, the newest first.
public final class HistoryText {
    /// Each run is folded from all its events, so only a few are read.
    public static final int MAX_RUNS = 10;

    public static final int MAX_INCIDENTS = 5;

    private HistoryText() {}

    /// - `all`: how many runs of the cluster the record has
    public static String of(ClusterName cluster, List<IncidentSummary> incidents, List<RunProgress> newest, int all) {
        if (incidents.isEmpty()) {
            return describePlans(cluster, newest, all);
        }
        var lines = new ArrayList<>(List.of("The last incidents on " + cluster + ", the newest first:"));
        incidents.forEach(incident -> lines.addAll(incident.historyLines()));
        lines.add("For more about the newest, say `brief "
                + incidents.getFirst().incident().id().shortId() + "`.");
        return String.join("\n", lines) + "\n\n" + describePlans(cluster, newest, all);
    }

    private static String describePlans(ClusterName cluster, List<RunProgress> newest, int all) {
        if (newest.isEmpty()) {
            return "Nobody has asked me for a plan on " + cluster + " yet.";
        }
        var lines = new ArrayList<>(List.of("Plans on " + cluster + ", the newest first"
                + (all > newest.size() ? " (" + newest.size() + " of " + all + "):" : ":")));
        for (var run : newest) {
            lines.add(Utc.day(run.request().posted()) + "  " + run.digest().brief() + "  " + run.stateLabel() + "  "
                    + run.plan().title());
            lines.add("  asked by " + run.request().asker() + describeVotes(run));
        }
        lines.add("For more about the newest, say `brief "
                + newest.getFirst().digest().brief() + "`.");
        return String.join("\n", lines);
    }

    static String describeVotes(RunProgress run) {
        var approvers = Vote.approvals(run.votes()).stream()
                .map(Vote::voterLabel)
                .distinct()
                .toList();
        return (approvers.isEmpty() ? "" : ", approved by " + String.join(" and ", approvers))
                + Vote.findDenial(run.votes())
                        .map(no -> ", denied by " + no.voterLabel())
                        .orElse("");
    }
}
