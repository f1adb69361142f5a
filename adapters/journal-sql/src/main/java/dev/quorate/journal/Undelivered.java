package dev.quorate.journal;

import java.time.Instant;
import java.util.Optional;

/// How many outbox entries wait for one chat, and when the oldest was written.
public record Undelivered(long entries, Optional<Instant> oldest) {}
