package dev.quorate.host.ssh;

import dev.quorate.core.network.VirtualSocket;
import dev.quorate.host.script.ScriptOutcome;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A forwarded connection as a socket.
final class ForwardedSocket extends VirtualSocket {
    private final ForwardedChannel channel;
    private final ScriptOutcome.NotSent failureIfBroken;
    private final Runnable onClose;
    private final AtomicBoolean closed = new AtomicBoolean();
    private InputStream input = super.getInputStream();

    /// `failureIfBroken` blames the sshd that forwards, for the case that the connection to it is lost.
    ForwardedSocket(ForwardedChannel channel, ScriptOutcome.NotSent failureIfBroken, Runnable onClose) {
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

    @Override
    protected int receive(byte[] into, int from, int length) throws IOException {
        try {
            return channel.read(into, from, length, getSoTimeout());
        } catch (IOException e) {
            throw attributeFailure(e);
        }
    }

    @Override
    protected void send(byte[] bytes, int from, int length) throws IOException {
        try {
            channel.write(bytes, from, length);
        } catch (IOException e) {
            throw attributeFailure(e);
        }
    }

    private IOException attributeFailure(IOException failure) {
        return channel.isBroken() ? new ForwardingException(failureIfBroken) : failure;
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
    public void close() throws IOException {
        if (closed.compareAndSet(false, true)) {
            channel.abandon();
            onClose.run();
            super.close();
        }
    }
}
