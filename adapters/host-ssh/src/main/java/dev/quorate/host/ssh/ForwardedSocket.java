package dev.quorate.host.ssh;

import dev.quorate.host.script.ScriptOutcome;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A forwarded connection as the socket that sshj and Java's TLS want. It has no port on this machine.
final class ForwardedSocket extends Socket {
    private final ForwardedChannel channel;
    private final ScriptOutcome.NotSent failureIfBroken;
    private final Runnable onClose;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile int readTimeoutMillis;
    private InputStream input = newInputStream();

    /// `failureIfBroken` blames the sshd that forwards, for the case that the connection to it is lost.
    ForwardedSocket(ForwardedChannel channel, ScriptOutcome.NotSent failureIfBroken, Runnable onClose) {
        super(Proxy.NO_PROXY);
        this.channel = channel;
        this.failureIfBroken = failureIfBroken;
        this.onClose = onClose;
    }

    void wrapInput(UnaryOperator<InputStream> reader) {
        input = reader.apply(input);
    }

    @Override
    public InputStream getInputStream() {
        return input;
    }

    private InputStream newInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                var one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                try {
                    return length == 0 ? 0 : channel.read(into, from, length, readTimeoutMillis);
                } catch (IOException e) {
                    throw attributeFailure(e);
                }
            }
        };
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                try {
                    channel.write(bytes, from, length);
                } catch (IOException e) {
                    throw attributeFailure(e);
                }
            }
        };
    }

    private IOException attributeFailure(IOException failure) {
        return channel.isBroken() ? new ForwardingException(failureIfBroken) : failure;
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    /// sshj looks up the pinned key by this port.
    @Override
    public int getPort() {
        return channel.getRemotePort();
    }

    @Override
    public @Nullable InetAddress getInetAddress() {
        return null;
    }

    @Override
    public void setSoTimeout(int millis) {
        readTimeoutMillis = millis;
    }

    @Override
    public int getSoTimeout() {
        return readTimeoutMillis;
    }

    /// What was written is with the forwarding sshd, and cannot be taken back.
    @Override
    public void setSoLinger(boolean on, int seconds) {}

    @Override
    public int getSoLinger() {
        return -1;
    }

    @Override
    public void shutdownInput() {}

    @Override
    public void shutdownOutput() {}

    @Override
    public void close() throws IOException {
        if (closed.compareAndSet(false, true)) {
            channel.abandon();
            onClose.run();
            super.close();
        }
    }
}
