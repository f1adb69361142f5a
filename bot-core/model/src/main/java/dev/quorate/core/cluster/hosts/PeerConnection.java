package dev.quorate.core.cluster.hosts;

import java.time.Duration;

/// A TCP connection between two members, as the kernel of one end reports it.
///
/// - `peer`: the IP address of the other end
/// - `mtu`: the size of the largest packet that this end sends there
/// - `packetsInFlight`, `bytesInFlight`: what was sent and is not acknowledged
/// - `timeouts`: how often in a row that was sent again in vain
/// - `silence`: the time since the last acknowledgment
public record PeerConnection(
        String peer, long mtu, long packetsInFlight, long bytesInFlight, long timeouts, Duration silence) {}
