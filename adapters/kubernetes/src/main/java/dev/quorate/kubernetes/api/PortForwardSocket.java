package dev.quorate.kubernetes.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// A port-forward as the socket that Java's TLS wants. It has no port on this machine.
final class PortForwardSocket extends Socket {
    private final PortForwardStream stream;
    private final Consumer<PortForwardSocket> onClose;
    private volatile int readTimeoutMillis;

    PortForwardSocket(PortForwardStream stream, Consumer<PortForwardSocket> onClose) {
        super(Proxy.NO_PROXY);
        this.stream = stream;
        this.onClose = onClose;
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                var one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                var timeout = Optional.of(Duration.ofMillis(readTimeoutMillis)).filter(Duration::isPositive);
                return length == 0 ? 0 : stream.read(into, from, length, timeout.map(Deadline::afterExactly));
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
                stream.write(bytes, from, length);
            }
        };
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    @Override
    public void setSoTimeout(int millis) {
        readTimeoutMillis = millis;
    }

    @Override
    public int getSoTimeout() {
        return readTimeoutMillis;
    }

    @Override
    public int getSoLinger() {
        return -1;
    }

    /// The protocol cannot close one direction alone.
    @Override
    public void shutdownInput() {}

    @Override
    public void shutdownOutput() {}

    @Override
    public void close() throws IOException {
        abort();
        super.close();
    }

    void abort() {
        stream.close();
        onClose.accept(this);
    }
}
