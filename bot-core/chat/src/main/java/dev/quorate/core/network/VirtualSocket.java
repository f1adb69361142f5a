package dev.quorate.core.network;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.Socket;

/// A stream of bytes as the socket that Java's TLS, OkHttp and sshj want. It has no port on this machine.
public abstract class VirtualSocket extends Socket {
    private volatile int readTimeoutMillis;

    protected VirtualSocket() {
        super(Proxy.NO_PROXY);
    }

    /// Reads at least one byte, or returns -1 at the end. `getSoTimeout` says how long the reader wants to wait.
    protected abstract int receive(byte[] into, int from, int length) throws IOException;

    protected abstract void send(byte[] bytes, int from, int length) throws IOException;

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                var one = new byte[1];
                return receive(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                return length == 0 ? 0 : receive(into, from, length);
            }
        };
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                send(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                send(bytes, from, length);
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

    /// What was written is on its way, and cannot be taken back.
    @Override
    public void setSoLinger(boolean on, int seconds) {}

    @Override
    public int getSoLinger() {
        return -1;
    }

    /// The stream cannot be closed in one direction alone.
    @Override
    public void shutdownInput() {}

    @Override
    public void shutdownOutput() {}
}
