package dev.quorate.core.delivery.channel;

import dev.quorate.core.delivery.chat.MessageKey;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/// Several waiting lines combined in one message, each still on its own line. Chats accept about one message a second,
/// and people must not wait a minute for the last line of a run, or an hour after an outage.
record LineBatch<M>(M message, MessageKey key) {
    static final int MAX_ENTRIES = 12;

    /// Combines as many outbox entries as one message holds, at least the first.
    ///
    /// - `rendered`: returns empty for an outbox entry that must be sent alone
    /// - `joined`: returns empty if two messages are too long together
    static <M> LineBatch<M> of(
            List<OutboxEntry> entries,
            Function<OutboxEntry, Optional<M>> rendered,
            BiFunction<M, M, Optional<M>> joined,
            M first) {
        var message = first;
        var with = new ArrayList<Long>();
        for (var entry : entries.subList(1, entries.size())) {
            var before = message;
            var longer = rendered.apply(entry).flatMap(next -> joined.apply(before, next));
            if (longer.isEmpty()) {
                break;
            }
            message = longer.get();
            with.add(entry.number());
        }
        return new LineBatch<>(message, new MessageKey(entries.getFirst().number(), with, ""));
    }
}
