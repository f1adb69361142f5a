package dev.quorate.http.monitoring;

import dev.quorate.core.recording.RunActivity;
import dev.quorate.core.watch.WatchStatus;
import dev.quorate.core.watch.alert.AlertReceiver;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The parts that a bot has only while it leads. Whatever a scrape reads here comes from memory.
///
/// - `heartbeat`: of the engine's tick, which needs the lock on the runs, and the store
public record LeaderResources(
        WatchStatus watch,
        AlertReceiver alerts,
        Supplier<RunActivity> activity,
        Supplier<List<ChatStatus>> chats,
        LoopHeartbeat heartbeat) {

    /// - `waiting`, `oldest`: of the messages in its outbox
    public record ChatStatus(String name, boolean connected, long waiting, Optional<Instant> oldest) {}
}
