package dev.quorate.runbooks.simulation;

import java.util.Locale;

/// Defines how a seed becomes a story. Never change what a draw uses its random numbers for, or their order: a seed
/// that once broke a promise reproduces its story only under its original draw. For other stories, add a draw. The
/// promises are checked under all draws.
enum SeedVersion {
    /// From November 2026. Asks come one at a time, and nothing takes time unless something goes wrong.
    FIRST,
    /// Several people make concurrent asks on one cluster, approve them all and give orders to each other's runs.
    /// Looks and actions take time. The bot receives nothing until it has read its record.
    CROWD,
    /// Like CROWD, and the hosts answer probes and closer reads. These take time, get lost, and the bot dies in them.
    PROBING;

    static SeedVersion of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    boolean isCrowded() {
        return this != FIRST;
    }

    boolean triesHosts() {
        return compareTo(PROBING) >= 0;
    }
}
