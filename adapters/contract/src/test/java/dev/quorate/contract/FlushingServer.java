package dev.quorate.contract;

import dev.quorate.core.testing.Await;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.java_websocket.server.WebSocketServer;

/// A WebSocket server on loopback that always flushes. The library's server can miss a message that is sent just as
/// its selector finds nothing to write (about 1 in 20,000 on two cores). That message waits for the next one, and the
/// client seems to answer late.
public abstract class FlushingServer extends WebSocketServer {
    private static final Duration AT_MOST = Duration.ofMillis(20);

    private final CountDownLatch listening = new CountDownLatch(1);
    private volatile boolean stopped;

    protected FlushingServer() {
        super(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    /// Starts the server and returns once it listens at `getPort()`.
    public final void listen() throws InterruptedException {
        setReuseAddr(true);
        setDaemon(true);
        start();
        Await.latch("the WebSocket server listens", listening);
    }

    @Override
    public final void onStart() {
        Thread.ofVirtual().name("prompter").start(this::prompt);
        listening.countDown();
    }

    private void prompt() {
        while (!stopped) {
            getConnections().forEach(this::onWriteDemand);
            LockSupport.parkNanos(AT_MOST.toNanos());
        }
    }

    @Override
    public final void stop(int timeout, String closeMessage) throws InterruptedException {
        stopped = true;
        super.stop(timeout, closeMessage);
    }
}
