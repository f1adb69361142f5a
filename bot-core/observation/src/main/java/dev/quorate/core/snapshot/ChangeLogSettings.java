package dev.quorate.core.snapshot;

/// `maxBytes` limits the change log on the bot's disk, and again off-site.
public record ChangeLogSettings(long maxBytes) {
    public static final ChangeLogSettings DEFAULT = new ChangeLogSettings(2L << 30);
    public static final long MIN_BYTES = 1L << 20;
}
