package dev.quorate.kubernetes.api;

import dev.quorate.core.network.VirtualSocket;
import dev.quorate.core.port.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// A port-forward as a socket.
final class PortForwardSocket extends VirtualSocket {
    private final PortForwardStream stream;
    private final Consumer<PortForwardSocket> onClose;

    PortForwardSocket(PortForwardStream stream, Consumer<PortForwardSocket> onClose) {
        this.stream = stream;
        this.onClose = onClose;
    }

    @Override
    protected int receive(byte[] into, int from, int length) throws IOException {
        var timeout = Optional.of(Duration.ofMillis(getSoTimeout())).filter(Duration::isPositive);
        return stream.read(into, from, length, timeout.map(Deadline::afterExactly));
    }

    @Override
    protected void send(byte[] bytes, int from, int length) throws IOException {
        stream.write(bytes, from, length);
    }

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
