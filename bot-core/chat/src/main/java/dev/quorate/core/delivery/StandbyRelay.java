package dev.quorate.core.delivery;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.run.Place;
import java.time.Instant;
import java.util.List;

/// Shows the users of a standby bot what the leader posts in a shared chat (ChatPort.Shared). It only reads the outbox
/// and keeps its position in memory, so a bot that goes away leaves nothing behind.
public final class StandbyRelay {
    /// This many of the newest entries are kept for readers: several runs, and twice what a room shows to newcomers.
    static final int MAX_KEPT_ENTRIES = 1_000;

    private static final int PAGE_SIZE = 200;

    private final Outbox outbox;
    private final String chat;
    private final Screen screen;
    private long lastShownEntry;
    private boolean hasReadBefore;

    /// Displays the notices to people.
    public interface Screen {
        /// - `at`: when the leader posted the notice
        void show(Place place, Notice notice, Instant at);
    }

    public StandbyRelay(Outbox outbox, String chat, Screen screen) {
        this.outbox = outbox;
        this.chat = chat;
        this.screen = screen;
    }

    /// Drops old entries, which are never marked delivered and would pile up. The leader calls it about once a minute.
    public static void dropOldEntries(Outbox outbox, String chat) {
        outbox.keepNewest(chat, MAX_KEPT_ENTRIES);
    }

    /// Shows the entries since the last call; on the first call, all that are kept. Returns true if earlier lines may
    /// be missing, because more arrived than are kept. Throws while the store is unavailable.
    public boolean showNewEntries() {
        var count = 0;
        for (var page = nextPage(); !page.isEmpty(); page = nextPage()) {
            for (var entry : page) {
                screen.show(entry.outgoing().place(), entry.outgoing().notice(), entry.at());
                lastShownEntry = entry.number();
            }
            count += page.size();
        }
        var isMissing = hasReadBefore && count >= MAX_KEPT_ENTRIES;
        hasReadBefore = true;
        return isMissing;
    }

    private List<Outbox.OutboxEntry> nextPage() {
        return outbox.pending(chat, lastShownEntry, PAGE_SIZE);
    }
}
