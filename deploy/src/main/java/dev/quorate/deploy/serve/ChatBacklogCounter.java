package dev.quorate.deploy.serve;

import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.http.monitoring.LeaderResources;
import dev.quorate.store.SqlAuditRecord;
import dev.quorate.store.table.OutboxBacklog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Counts what waits for each chat ahead of time, so that a scrape never waits for the store.
final class ChatBacklogCounter {

    private final List<ChatPort> chats;
    private final SqlAuditRecord audit;
    private final Map<String, OutboxBacklog> backlogByChat = new ConcurrentHashMap<>();

    ChatBacklogCounter(List<ChatPort> chats, SqlAuditRecord audit) {
        this.chats = List.copyOf(chats);
        this.audit = audit;
    }

    void refresh() {
        chats.forEach(chat -> backlogByChat.put(chat.chat(), audit.countUndelivered(chat.chat())));
    }

    List<LeaderResources.ChatStatus> latestCounts() {
        return chats.stream().map(this::latestCount).toList();
    }

    private LeaderResources.ChatStatus latestCount(ChatPort chat) {
        var backlog = backlogByChat.getOrDefault(chat.chat(), new OutboxBacklog(0, Optional.empty()));
        var isConnected = chat.receiveFailure().isEmpty();
        return new LeaderResources.ChatStatus(chat.chat(), isConnected, backlog.entries(), backlog.oldest());
    }
}
