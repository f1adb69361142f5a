package dev.quorate.contract;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/// A TCP proxy to a local server, which a test can degrade while connections are open. It needs no packet loss in the
/// kernel: a client only notices that bytes come late, slowly or not at all, or that the connection breaks.
public final class FaultyProxy implements AutoCloseable {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final int MOST = 64 * 1024;

    /// - `OPEN`: as if there were no detour
    /// - `LATE`: everything is delayed by `lag`, in both directions
    /// - `TRICKLE`: answers arrive at one byte a second
    /// - `HALF_OPEN`: affected connections never carry data again, and neither side is closed
    /// - `BREAKING`: the connection is reset instead of passing the first answer that matches `breaking`
    public enum Condition {
        OPEN,
        LATE,
        TRICKLE,
        HALF_OPEN,
        BREAKING
    }

    private final ServerSocket listener;
    private final int target;
    private final Set<Pair> pairs = ConcurrentHashMap.newKeySet();
    private volatile Condition road = Condition.OPEN;
    private volatile Duration lag = Duration.ZERO;
    private volatile Predicate<byte[]> breaking = _ -> true;

    private FaultyProxy(int target) throws IOException {
        this.target = target;
        listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().name("detour").start(this::welcome);
    }

    /// Opens a detour to the port of a server on the loopback.
    public static FaultyProxy to(int port) throws IOException {
        return new FaultyProxy(port);
    }

    public int port() {
        return listener.getLocalPort();
    }

    /// How many connections it has accepted so far.
    public int connections() {
        return pairs.size();
    }

    public void becomes(Condition next) {
        road = next;
        if (next == Condition.HALF_OPEN) {
            pairs.forEach(pair -> pair.dead = true);
        }
    }

    public void becomesLate(Duration by) {
        lag = by;
        road = Condition.LATE;
    }

    public void breaksAt(Predicate<byte[]> answer) {
        breaking = answer;
        road = Condition.BREAKING;
    }

    @Override
    public void close() throws IOException {
        listener.close();
        pairs.forEach(pair -> pair.hangUp(true));
    }

    private void welcome() {
        while (!listener.isClosed()) {
            try {
                var client = listener.accept();
                var pair = new Pair(client, new Socket(InetAddress.getLoopbackAddress(), target));
                pairs.add(pair);
                Thread.ofVirtual().name("detour there").start(() -> pair.carry(false));
                Thread.ofVirtual().name("detour back").start(() -> pair.carry(true));
            } catch (IOException _) {
                // The test is over, or its server is down.
            }
        }
    }

    private final class Pair {
        private final Socket client;
        private final Socket server;
        private volatile boolean dead;

        Pair(Socket client, Socket server) {
            this.client = client;
            this.server = server;
        }

        void carry(boolean isBack) {
            try {
                carry(
                        (isBack ? server : client).getInputStream(),
                        (isBack ? client : server).getOutputStream(),
                        isBack);
            } catch (IOException _) {
                // One side has hung up. The code below closes both directions.
            }
            if (!dead) {
                hangUp(false);
            }
        }

        private void carry(InputStream from, OutputStream to, boolean isBack) throws IOException {
            var buffer = new byte[MOST];
            for (var count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                var bytes = Arrays.copyOf(buffer, count);
                dead |= road == Condition.HALF_OPEN;
                if (!dead) {
                    pass(bytes, to, isBack);
                }
            }
        }

        private void pass(byte[] bytes, OutputStream to, boolean isBack) throws IOException {
            switch (road) {
                case OPEN -> to.write(bytes);
                case LATE -> {
                    LockSupport.parkNanos(lag.toNanos());
                    to.write(bytes);
                }
                case TRICKLE -> trickle(bytes, to, isBack);
                case HALF_OPEN -> dead = true;
                case BREAKING -> {
                    if (isBack && breaking.test(bytes)) {
                        hangUp(true);
                    } else {
                        to.write(bytes);
                    }
                }
            }
        }

        private void trickle(byte[] bytes, OutputStream to, boolean isBack) throws IOException {
            if (!isBack) {
                to.write(bytes);
                return;
            }
            for (var one : bytes) {
                to.write(one);
                LockSupport.parkNanos(SECOND.toNanos());
            }
        }

        /// Closes both sockets; `hard` sends a reset instead of an orderly close.
        private void hangUp(boolean hard) {
            for (var socket : new Socket[] {client, server}) {
                try {
                    if (hard) {
                        socket.setSoLinger(true, 0);
                    }
                    socket.close();
                } catch (IOException _) {
                    // It was closed already.
                }
            }
        }
    }
}
