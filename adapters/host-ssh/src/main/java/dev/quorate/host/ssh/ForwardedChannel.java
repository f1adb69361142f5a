package dev.quorate.host.ssh;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.port.Deadline;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.connection.Connection;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.connection.channel.direct.DirectConnection;

/// A connection that an sshd forwards for us. Many share one SSH connection, so none may hold up or break the others.
/// sshj's own channel would: it has one timeout for all, blocks their reader while it waits for a window, and ends the
/// SSH connection if data arrives for a stream that was closed. So all waiting is done here.
final class ForwardedChannel extends DirectConnection {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition stateChanged = lock.newCondition();
    private final Set<Message> receivedMessages = ConcurrentHashMap.newKeySet();
    private volatile boolean isAbandoned;
    private volatile boolean isBroken;

    ForwardedChannel(Connection connection, Address host, int port) {
        super(connection, host.value(), port);
    }

    /// Throws sshj's OpenFailException if sshd says no.
    void open(Deadline deadline) throws IOException {
        // A write blocks while the network takes nothing.
        Thread.ofVirtual().name("ssh-forward").start(this::requestOpen);
        var answers = List.of(Message.CHANNEL_OPEN_CONFIRMATION, Message.CHANNEL_OPEN_FAILURE);
        await(() -> answers.stream().anyMatch(receivedMessages::contains) || isBroken, deadline.remainingMillis());
        if (isBroken) {
            throw new ConnectionException("the connection broke");
        }
        openEvent.await(1, TimeUnit.SECONDS);
    }

    private void requestOpen() {
        try {
            trans.write(buildOpenReq());
        } catch (SSHException e) {
            notifyError(e);
        }
    }

    /// Waits for at least one byte; forever if `millis` is 0.
    int read(byte[] into, int from, int length, int millis) throws IOException {
        var stream = getInputStream();
        await(() -> stream.available() > 0 || receivedMessages.contains(Message.CHANNEL_EOF) || isEnded(), millis);
        return stream.read(into, from, length);
    }

    /// Waits as long as the other side takes nothing, like a socket.
    void write(byte[] bytes, int from, int length) throws IOException {
        var done = 0;
        while (done < length) {
            await(() -> getRemoteWinSize() > 0 || isEnded(), 0);
            var room = Math.clamp(getRemoteWinSize(), 1, getRemoteMaxPacketSize());
            var piece = Math.min(length - done, room);
            getOutputStream().write(bytes, from + done, piece);
            getOutputStream().flush();
            done += piece;
        }
    }

    /// Whether the SSH connection itself is lost.
    boolean isBroken() {
        return isBroken;
    }

    /// Ends all waiting at once, and tells sshd in the background. If sshd is still connecting, that is done later.
    void abandon() {
        isAbandoned = true;
        signalChange();
    }

    @Override
    public void handle(Message message, SSHPacket packet) throws SSHException {
        super.handle(message, packet);
        receivedMessages.add(message);
        signalChange();
    }

    @Override
    public void notifyError(SSHException error) {
        isBroken = true;
        super.notifyError(error);
        signalChange();
    }

    private boolean isEnded() {
        return isBroken || receivedMessages.contains(Message.CHANNEL_CLOSE);
    }

    private void signalChange() {
        if (isAbandoned && receivedMessages.contains(Message.CHANNEL_OPEN_CONFIRMATION) && !isEnded()) {
            Thread.ofVirtual().name("ssh-forward-end").start(this::closeQuietly);
        }
        lock.lock();
        try {
            stateChanged.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void closeQuietly() {
        try {
            sendClose();
        } catch (SSHException e) {
            // The whole connection is gone, and this channel with it.
        }
    }

    private interface WaitCondition {
        boolean isMet() throws IOException;
    }

    private void await(WaitCondition wanted, int millis) throws IOException {
        var left = millis == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(millis);
        lock.lock();
        try {
            while (!isAbandoned && !wanted.isMet()) {
                if (left <= 0) {
                    throw new SocketTimeoutException();
                }
                left = stateChanged.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } finally {
            lock.unlock();
        }
        if (isAbandoned) {
            throw new SocketException("Socket closed");
        }
    }
}
