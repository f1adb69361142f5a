package dev.quorate.deploy.serve;

import dev.quorate.core.delivery.OutboxLimit;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.deploy.chats.ChatKind;
import dev.quorate.deploy.store.OpenStore;
import dev.quorate.store.file.ReserveFile;
import dev.quorate.store.file.SpoolFolder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Enforces the limits of what the bot keeps beside its audit record, at the start and then every hour.
final class Housekeeping {
    private static final Duration INTERVAL = Duration.ofHours(1);

    /// For the messages to a chat that is no longer in the configuration.
    private static final Duration REMOVED_CHAT_RETENTION = Duration.ofDays(30);

    private final OpenStore store;
    private final List<ChatPort> chats;
    private final Clock clock;
    private Duration dueAt;

    Housekeeping(OpenStore store, List<ChatPort> chats, Clock clock) {
        this.store = store;
        this.chats = chats;
        this.clock = clock;
        dueAt = clock.elapsed();
    }

    /// The files go first, because a full disk refuses even a deletion in the store.
    void runIfDue() {
        if (clock.elapsed().compareTo(dueAt) < 0) {
            return;
        }
        dueAt = clock.elapsed().plus(INTERVAL);
        var now = clock.retentionTime();
        SpoolFolder.inFolder(store.folder(), store.store().disk()).deleteExpired(now, SpoolFolder.MAX_FOLDER_BYTES);
        if (store.lease().isEmpty()) {
            new ReserveFile(store.folder()).restoreIfMissing();
        }
        var names = ChatKind.all().stream().map(ChatKind::name).toList();
        names.forEach(name -> limitOutbox(name, now));
        store.auditRecord().deleteExpired(names, now);
    }

    private void limitOutbox(String name, Instant now) {
        var chat = chats.stream().filter(one -> one.chat().equals(name)).findFirst();
        var oldest = chat.isPresent() ? Instant.MIN : now.minus(REMOVED_CHAT_RETENTION);
        if (new OutboxLimit(store.auditRecord().outbox(), name).enforce(oldest, clock.now())
                && chat.orElse(null) instanceof RemoteChat<?> remote) {
            remote.restartDelivery();
        }
    }
}
