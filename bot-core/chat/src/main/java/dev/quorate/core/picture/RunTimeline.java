package dev.quorate.core.picture;

import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// The observations of a run, from its approval to its end.
///
/// - `rows`: the host and port of everything that was ever a member
record RunTimeline(RunProgress progress, List<TimelinePoint> moments, List<String> rows) {
    RunTimeline {
        moments = List.copyOf(moments);
        rows = List.copyOf(rows);
    }

    static RunTimeline of(List<RunEntry> entries) {
        var progress = RunProgress.of(entries);
        var plan = progress.plan();
        var began = progress.permitted().equals(Instant.EPOCH) ? plan.observedAt() : progress.permitted();
        var moments = new ArrayList<TimelinePoint>();
        moments.add(new TimelinePoint(0, began, plan.fingerprint(), TimelinePoint.countQuorum(plan.fingerprint())));
        for (var entry : entries) {
            if (entry.event()
                    instanceof RunEvent.Verified(var mark, _, _, var seen, var quorum, _, _)) {
                moments.add(new TimelinePoint(mark.isUndo() ? -mark.step() : mark.step(), entry.at(), seen, quorum));
            }
        }
        var rows = new TreeSet<String>();
        plan.start()
                .seats()
                .forEach(seat ->
                        rows.add(TimelinePoint.parsePeerAddress(seat.peerUrl().toString())));
        moments.forEach(point -> rows.addAll(point.peerAddresses()));
        return new RunTimeline(progress, moments, List.copyOf(rows));
    }

    Plan plan() {
        return progress.plan();
    }

    /// Returns a row, or its host, as people read it. A member that shares its host has a name of its own.
    String label(String row) {
        return plan().start().seats().stream()
                .filter(seat -> TimelinePoint.parsePeerAddress(seat.peerUrl().toString())
                        .equals(row))
                .filter(seat -> !seat.address().equals(seat.peerUrl().address()))
                .map(Arithmetic.Seat::where)
                .findFirst()
                .orElseGet(() -> PodNames.of(plan()).shorten(row));
    }

    List<TimelineColumn> columns() {
        return TimelineColumn.of(moments, rows);
    }
}
