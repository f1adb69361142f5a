package dev.quorate.core.detect.facts;

import dev.quorate.core.cluster.logs.LogPattern;

/// Patterns that say which other member a line is about. Use them with [LogPattern#captures].
public final class PeerLines {
    /// Matches `host:port` as two groups. An IPv6 address loses its brackets.
    public static final String HOST_AND_PORT_REGEX = "\\[?([\\w.:-]{0,253}?)\\]?:(\\d{1,5})(?![\\w.]|:[\\w:])";

    /// The member's id.
    public static final LogPattern PEER_ID = LogPattern.of(
                    "\\bpeer ([0-9a-f]{1,16})\\b", "peer-id=([0-9a-f]{1,16})\\b", "failed to dial ([0-9a-f]{1,16})\\b")
            .orFrom("etcd v3.4.23 etcdserver/api/rafthttp/peer.go", "message to ([0-9a-f]{1,16})\\b")
            .reading("remote-peer-id", "peer-id");

    /// The address of a caller that was turned away. etcd 3.4 does not say at which port.
    public static final LogPattern REJECTED_CALLER = LogPattern.of(
                    "^rejected connection from \"" + HOST_AND_PORT_REGEX,
                    "^rejected connection.* remote-addr=" + HOST_AND_PORT_REGEX)
            .reading("remote-addr");

    private PeerLines() {}
}
