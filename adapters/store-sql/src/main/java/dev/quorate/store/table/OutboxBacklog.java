package dev.quorate.store.table;

import java.time.Instant;
import java.util.Optional;

/// How many outbox entries wait for one chat, and when the oldest was written.
public record OutboxBacklog(long entries, Optional<Instant> oldest) {}
