package dev.quorate.core.recording;

import dev.quorate.core.notice.EventNotices;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.CheckpointRecipients;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunProgress;
import java.util.List;

/// Sends the audit record's checkpoint to the witnesses when a run ends. The outbox entries for their rooms are
/// written together with the end. The log line follows. If the bot dies in between, the next run's checkpoint covers
/// it.
public record CheckpointSender(CheckpointRecipients witness, Notifier notifier) {

    /// Returns the notices for this checkpoint; none while the run continues.
    List<Notice> createNotices(RunProgress now, AuditCheckpoint sealed) {
        return EventNotices.checkpointLine(now, sealed).stream()
                .map(line -> (Notice) new Notice.Answered(line))
                .toList();
    }

    List<Outbox.Outgoing> outboxEntries(List<Notice> notices) {
        return notifier.outboxEntries(recipientPlaces(), notices);
    }

    /// Called once these notices are recorded.
    void sendRecordedNotices(List<Notice> notices) {
        notifier.sendRecordedNotices(recipientPlaces(), notices);
        notices.forEach(notice -> witness.log().accept(notice.text()));
    }

    private List<Place> recipientPlaces() {
        return witness.rooms().stream().map(room -> new Place(room, "")).toList();
    }
}
