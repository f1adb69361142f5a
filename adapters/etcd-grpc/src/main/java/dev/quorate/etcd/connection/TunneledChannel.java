package dev.quorate.etcd.connection;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.SshTunnelPort;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Carries gRPC over a tunnel's socket. That socket blocks, so each operation runs on a virtual thread, and hands its
/// result back to the event loop.
final class TunneledChannel extends AbstractChannel {
    private static final ChannelMetadata METADATA = new ChannelMetadata(false);
    private static final int BUFFER_BYTES = 64 << 10;

    private final SshTunnelPort tunnel;
    private final Url endpoint;
    private final ChannelConfig config = new DefaultChannelConfig(this) {
        // Netty would log a warning for each option of TCP, which has no meaning here.
        @Override
        public <T> boolean setOption(ChannelOption<T> option, T value) {
            var _ = super.setOption(option, value);
            return true;
        }
    };

    private final byte[] readBuffer = new byte[BUFFER_BYTES];
    private volatile @Nullable Socket socket;
    private volatile boolean isClosed;
    private boolean isReading;
    private boolean isWriting;

    TunneledChannel(SshTunnelPort tunnel, Url endpoint) {
        super(null);
        this.tunnel = tunnel;
        this.endpoint = endpoint;
    }

    private interface BlockingCall<T> {
        T run() throws IOException;
    }

    private <T> void runOffLoop(BlockingCall<T> work, Consumer<T> done, Consumer<IOException> failed) {
        Thread.ofVirtual().name("etcd-tunnel").start(() -> {
            try {
                var result = work.run();
                runOnLoop(() -> done.accept(result));
            } catch (IOException e) {
                runOnLoop(() -> failed.accept(e));
            }
        });
    }

    private void runOnLoop(Runnable task) {
        try {
            eventLoop().execute(task);
        } catch (RejectedExecutionException _) {
            doClose();
        }
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new AbstractUnsafe() {
            @Override
            public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
                runOffLoop(TunneledChannel.this::openSocket, _ -> onConnected(promise), failure -> {
                    promise.tryFailure(failure);
                    closeChannel();
                });
            }
        };
    }

    private Socket openSocket() throws IOException {
        var opened = tunnel.open(endpoint, Duration.ofMillis(config.getConnectTimeoutMillis()));
        socket = opened;
        if (isClosed) {
            opened.close();
        }
        return opened;
    }

    private void onConnected(ChannelPromise promise) {
        if (isClosed) {
            promise.tryFailure(new ClosedChannelException());
        } else {
            promise.trySuccess();
            pipeline().fireChannelActive();
        }
    }

    @Override
    protected void doBeginRead() {
        var from = socket;
        if (!isReading && from != null) {
            isReading = true;
            runOffLoop(() -> from.getInputStream().read(readBuffer), this::onReceived, this::onFailure);
        }
    }

    private void onReceived(int count) {
        isReading = false;
        if (count < 0 || isClosed) {
            closeChannel();
        } else {
            pipeline()
                    .fireChannelRead(Unpooled.copiedBuffer(readBuffer, 0, count))
                    .fireChannelReadComplete();
        }
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer waiting) throws Exception {
        var to = socket;
        if (isWriting || to == null) {
            return;
        }
        isWriting = true;
        var count = waiting.size();
        var bytes = new ByteArrayOutputStream();
        waiting.forEachFlushedMessage(message -> {
            var buffer = (ByteBuf) message;
            buffer.getBytes(buffer.readerIndex(), bytes, buffer.readableBytes());
            return true;
        });
        runOffLoop(
                () -> {
                    bytes.writeTo(to.getOutputStream());
                    return count;
                },
                written -> onSent(waiting, written),
                this::onFailure);
    }

    private void onSent(ChannelOutboundBuffer waiting, int count) {
        for (var done = 0; done < count && !isClosed; done++) {
            waiting.remove();
        }
        isWriting = false;
        unsafe().flush();
    }

    private void onFailure(IOException failure) {
        if (!isClosed) {
            pipeline().fireExceptionCaught(failure);
            closeChannel();
        }
    }

    private void closeChannel() {
        unsafe().close(unsafe().voidPromise());
    }

    @Override
    protected void doClose() {
        isClosed = true;
        var open = socket;
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException _) {
            // Nobody waits for this connection any more.
        }
    }

    @Override
    protected void doDisconnect() {
        doClose();
    }

    @Override
    protected void doBind(SocketAddress local) {
        throw new UnsupportedOperationException("a tunnel has no local address");
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    @Override
    protected SocketAddress localAddress0() {
        return InetSocketAddress.createUnresolved("tunnel", 0);
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return InetSocketAddress.createUnresolved(endpoint.host(), endpoint.port());
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return !isClosed;
    }

    @Override
    public boolean isActive() {
        return socket != null && !isClosed;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }
}
