package dev.quorate.core.cluster;

/// A `member` directory that was set aside or copied, and the revision of its database.
public record AsideCopy(Address host, String path, long revision) {}
