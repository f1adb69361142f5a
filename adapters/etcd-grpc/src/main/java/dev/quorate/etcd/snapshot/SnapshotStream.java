package dev.quorate.etcd.snapshot;

import dev.quorate.etcd.connection.GrpcDialer;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Receives one snapshot on a thread of its own, which also writes it. etcd sends pieces of 32 KiB; handing each to
/// another thread, as jetcd does, costs more than hashing it. A slow disk slows the sender down and fills no memory.
public final class SnapshotStream implements AutoCloseable {
    private static final int WINDOW_BYTES = 8 << 20;

    private final EventLoopGroup loop;
    private final ManagedChannel channel;

    public SnapshotStream(NettyChannelBuilder builder) {
        loop = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("etcd-snapshot", true), NioIoHandler.newFactory());
        channel = builder.eventLoopGroup(loop)
                .directExecutor()
                .flowControlWindow(WINDOW_BYTES)
                .build();
    }

    /// Takes the pieces on the stream's thread. An exception ends the snapshot.
    public interface Sink {
        void accept(SnapshotResponse piece) throws IOException;
    }

    /// Has no deadline: a snapshot may take as long as it keeps arriving, and the caller watches that.
    public CompletableFuture<Boolean> streamTo(Sink sink, Function<ManagedChannel, Channel> login) {
        var whole = new CompletableFuture<Boolean>();
        var etcd = MaintenanceGrpc.newStub(login.apply(channel));
        etcd.snapshot(SnapshotRequest.getDefaultInstance(), new StreamObserver<>() {
            @Override
            public void onNext(SnapshotResponse piece) {
                try {
                    sink.accept(piece);
                } catch (IOException e) {
                    whole.completeExceptionally(e);
                }
            }

            @Override
            public void onError(Throwable thrown) {
                whole.completeExceptionally(thrown);
            }

            @Override
            public void onCompleted() {
                whole.complete(true);
            }
        });
        return whole;
    }

    @Override
    public void close() {
        channel.shutdownNow();
        GrpcDialer.shutDown(loop);
    }
}
