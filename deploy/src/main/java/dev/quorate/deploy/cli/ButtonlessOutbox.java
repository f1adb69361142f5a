package dev.quorate.deploy.cli;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.ForwardingOutbox;
import dev.quorate.core.port.store.Outbox;
import java.time.Instant;
import java.util.List;

/// Takes the buttons off a rehearsal's calls and reports. They would outlive the rehearsal, and then send commands for
/// a simulated member to the real bot. A card keeps its buttons, because it loses them when its run ends.
record ButtonlessOutbox(Outbox outbox) implements ForwardingOutbox {

    private static Notice removeButtons(Notice notice) {
        if (notice instanceof Notice.Incident incident) {
            return incident.withReport(incident.report().offering(List.of()));
        }
        if (notice instanceof Notice.Reported(var run, var report, var audience)) {
            return new Notice.Reported(run, report.offering(List.of()), audience);
        }
        return notice instanceof Notice.Timed(var answer, var times)
                ? new Notice.Timed(removeButtons(answer), times)
                : notice;
    }

    @Override
    public void put(Instant at, List<Outgoing> outgoing) {
        outbox.put(
                at,
                outgoing.stream()
                        .map(one -> new Outgoing(one.place(), removeButtons(one.notice())))
                        .toList());
    }
}
