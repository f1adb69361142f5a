package dev.quorate.core.delivery;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Outbox;
import dev.quorate.core.run.Place;
import java.time.Instant;
import java.util.List;

/// What the bot that leads tells in a shared chat (ChatPort.Shared), read from the outbox and shown to those who sit at
/// a bot that stands by. It only reads: where it has got to is known to itself alone, and a bot that goes away leaves
/// nothing behind.
public final class Relay {
    /// This many of the newest wait for a reader. That is several runs, and twice what a room shows to newcomers.
    static final int KEPT = 1_000;

    private static final int PAGE = 200;

    private final Outbox outbox;
    private final String chat;
    private final Screen screen;
    private long seen;
    private boolean begun;

    /// Where people see it.
    public interface Screen {
        /// - `at`: when the leader told it
        void show(Place place, Notice notice, Instant at);
    }

    public Relay(Outbox outbox, String chat, Screen screen) {
        this.outbox = outbox;
        this.chat = chat;
        this.screen = screen;
    }

    /// What the leader does about once a minute, so that what nobody calls delivered does not pile up.
    public static void trim(Outbox outbox, String chat) {
        outbox.keepNewest(chat, KEPT);
    }

    /// Shows what was told since the last time; the first time, what is kept. True if lines may be missing before
    /// those, because more was told in between than is kept. Throws a JournalException while the store is away.
    public boolean bring() {
        var count = 0;
        for (var page = page(); !page.isEmpty(); page = page()) {
            for (var entry : page) {
                screen.show(entry.outgoing().place(), entry.outgoing().notice(), entry.at());
                seen = entry.number();
            }
            count += page.size();
        }
        var isMissing = begun && count >= KEPT;
        begun = true;
        return isMissing;
    }

    private List<Outbox.OutboxEntry> page() {
        return outbox.waiting(chat, seen, PAGE);
    }
}
