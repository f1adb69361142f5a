package dev.quorate.core.cluster.data;

import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;

/// The member and cluster that a WAL belongs to, from the first record after its checksum.
public record WalIdentity(MemberId member, ClusterId cluster) {}
