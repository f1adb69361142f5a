package dev.quorate.store.table;

import dev.quorate.core.text.Sha256;

/// An event as it is stored, with its place in the whole record and the hash over everything up to it.
///
/// - `position`: counts from 1 without gaps over all runs
/// - `previous`: the head before it, 64 hex digits; empty for the first
/// - `body`: JSON, byte for byte as it was written
public record SealedEvent(
        long position, String previous, String run, long sequence, String at, String kind, String body, String head) {
    /// Returns the SHA-256 of the previous head and all fields, one per line. Only the last field can contain a line
    /// break, so no two events give the same text.
    public static String computeChainHash(
            long position, String previous, String run, long sequence, String at, String kind, String body) {
        return Sha256.of(
                String.join("\n", String.valueOf(position), previous, run, String.valueOf(sequence), at, kind, body));
    }

    /// Extends the run's own SHA-256 chain with this event's head. `before` is empty for the run's first event.
    public String extendRunHash(String before) {
        return extendRunHash(before, head);
    }

    static String extendRunHash(String before, String head) {
        return Sha256.of(before + "\n" + head);
    }

    boolean isIntact() {
        return head.equals(computeChainHash(position, previous, run, sequence, at, kind, body));
    }

    String describe() {
        return "event " + sequence + " of run " + run + ", position " + position;
    }
}
