package dev.quorate.core.testing;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/// Hands out TCP ports on loopback, for a server that starts later or starts again.
///
/// The slower the machine, the longer such a port is unbound, and the likelier it is that somebody else takes it. So
/// these ports lie below the kernel's ephemeral range. To keep other test processes away, this one holds the UDP port
/// of the same number until it ends.
public final class FreePorts {
    private static final int LOWEST = 20_000;
    private static final int HIGHEST = 32_000;
    private static final List<DatagramSocket> CLAIMS = new ArrayList<>();

    private FreePorts() {}

    public static int claim() {
        return ThreadLocalRandom.current()
                .ints(HIGHEST - LOWEST, LOWEST, HIGHEST)
                .filter(FreePorts::tryToClaim)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no port on loopback can be bound"));
    }

    static synchronized boolean tryToClaim(int port) {
        try {
            // The claim comes first, because the probe would be in the way of another process's server.
            CLAIMS.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
