package dev.quorate.core.delivery;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.run.Place;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;

/// Limits the messages that wait for a chat. The least important go first, and among those the oldest. A room that has
/// lost some gets one note about it.
public record OutboxLimit(Outbox outbox, String chat) {
    /// A recovery writes about 300.
    static final int MAX_ENTRIES = 5_000;

    private static final int PAGE_SIZE = 500;
    private static final Notice NOTE = new Notice.Answered("I could not post here for a long time, so I dropped some"
            + " of the waiting messages. The audit record has every run and incident. Say `status` or `history`.");

    private enum Importance {
        HOST_OUTPUT,
        LINE,
        RESULT
    }

    private record Waiting(long number, Instant at, String room, Importance importance) {}

    /// Also drops the entries from before `oldest`. Returns whether it has dropped any.
    public boolean enforce(Instant oldest, Instant now) {
        var waiting = new ArrayList<Waiting>();
        var roomsWithNote = new HashSet<String>();
        for (var page = outbox.pending(chat, 0, PAGE_SIZE);
                !page.isEmpty();
                page = outbox.pending(chat, page.getLast().number(), PAGE_SIZE)) {
            for (var entry : page) {
                var room = entry.outgoing().place().room();
                var notice = entry.outgoing().notice();
                if (notice.equals(NOTE)) {
                    roomsWithNote.add(room);
                } else {
                    waiting.add(new Waiting(entry.number(), entry.at(), room, importanceOf(notice)));
                }
            }
        }
        var dropped = new ArrayList<>(
                waiting.stream().filter(one -> one.at().isBefore(oldest)).toList());
        waiting.removeIf(one -> one.at().isBefore(oldest));
        waiting.sort(Comparator.comparing(Waiting::importance));
        dropped.addAll(waiting.subList(0, Math.max(0, waiting.size() - MAX_ENTRIES)));
        if (dropped.isEmpty()) {
            return false;
        }
        var notes = dropped.stream()
                .map(Waiting::room)
                .distinct()
                .filter(room -> !roomsWithNote.contains(room))
                .map(room -> new Outbox.Outgoing(new Place(room, "announcement"), NOTE));
        outbox.put(now, notes.toList());
        outbox.markDelivered(chat, dropped.stream().map(Waiting::number).toList(), Map.of());
        return true;
    }

    private static Importance importanceOf(Notice notice) {
        if (notice instanceof Notice.HostLines || notice instanceof Notice.HostSpill) {
            return Importance.HOST_OUTPUT;
        }
        return notice instanceof Notice.CardShown
                        || notice instanceof Notice.RunChanged
                        || notice instanceof Notice.Incident
                ? Importance.RESULT
                : Importance.LINE;
    }
}
