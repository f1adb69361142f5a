package dev.quorate.core.cluster;

/// The member and cluster that a WAL belongs to, from the first record after its checksum.
public record WalIdentity(MemberId member, ClusterId cluster) {}
