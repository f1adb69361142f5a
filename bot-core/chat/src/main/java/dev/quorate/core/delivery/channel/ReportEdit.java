package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.channel.AlarmThread.PostedReport;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.IncidentTurn;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.text.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// What one posted report of an incident must show after the latest turn. Pure.
///
/// - `position`: of the report in its thread, in which the alarm is the first
record ReportEdit(AlarmThread thread, int position, PendingTurn latest) {

    /// Returns the newest report that does not show what it must.
    static Optional<ReportEdit> findNext(AlarmThread thread, PendingTurn latest) {
        return IntStream.range(0, thread.reports().size())
                .mapToObj(position -> new ReportEdit(thread, position, latest))
                .filter(edit -> !edit.hash().equals(edit.posted().lastEdit()))
                .reduce((_, newer) -> newer);
    }

    /// Stands for all that an edit changes.
    static String hash(String state, boolean isOutdated, List<String> buttons) {
        return Sha256.of(state + isOutdated + buttons);
    }

    private String hash() {
        return hash(latest.turn().state(), isOutdated(), listButtons());
    }

    PostedReport posted() {
        return thread.reports().get(position);
    }

    private boolean isSuperseded() {
        return position < thread.reports().size() - 1;
    }

    private boolean isOutdated() {
        return isSuperseded() || latest.kind() == IncidentTurn.Kind.HELD;
    }

    /// A button stays only while the latest diagnosis offers it too.
    private List<String> listButtons() {
        var offered =
                isOutdated() ? List.<String>of() : latest.notice().report().buttons();
        return posted().report().buttons().stream().filter(offered::contains).toList();
    }

    <M> Edit<M> toEdit() {
        var notice = latest.notice();
        var report = posted().report().offering(listButtons());
        var message = new Notice.Incident(
                notice.id(), notice.cluster(), notice.stage(), report, posted().calls(), Optional.empty());
        var brief = latest.isOver() ? "Resolved at " : isOutdated() ? "Outdated since " : "Last updated at ";
        return new Edit.StateOnTop<>(describeState(), brief + formatTurnTime() + ".", message);
    }

    /// A superseded report is edited once, so it gets no state, which would go stale. Only the alarm is kept current.
    /// Nothing says that old advice is wrong, because it may be to keep a host stopped.
    private List<Report.Row> describeState() {
        var onward = latest.isOver() ? "" : " Before you act, read the first alarm's thread, or say `diagnose`.";
        if (isSuperseded() && position > 0) {
            return List.of(Report.Row.text("Outdated since " + formatTurnTime() + "." + onward));
        }
        var report = "My report of "
                + PendingTurn.formatTime(posted().at(), latest.turn().at()) + " follows.";
        return List.of(
                Report.Row.headline(formatTurnTime() + " " + latest.turn().state()),
                Report.Row.text(isOutdated() ? report + " It is outdated." + onward : report),
                Report.Row.GAP);
    }

    private String formatTurnTime() {
        return PendingTurn.formatTime(latest.turn().at(), posted().at());
    }

    /// Returns the thread once the chat has taken this edit, or has refused it for good.
    AlarmThread threadAfter() {
        var reports = new ArrayList<>(thread.reports());
        if (isSuperseded() && position > 0) {
            reports.remove(position);
        } else {
            reports.set(position, posted().withLastEdit(hash()));
        }
        return thread.withReports(reports);
    }
}
