package dev.quorate.etcd.connection;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import org.jspecify.annotations.Nullable;

/// The I/O threads that all clusters of a bot share. They end when their last user releases them.
public final class SharedEventLoops {
    private static final int THREADS = 2;

    private @Nullable EventLoopGroup group;
    private int users;

    synchronized EventLoopGroup acquire() {
        if (group == null) {
            group = new MultiThreadIoEventLoopGroup(
                    THREADS, new DefaultThreadFactory("etcd-wire", true), NioIoHandler.newFactory());
        }
        users++;
        return group;
    }

    synchronized void release() {
        if (--users == 0 && group != null) {
            GrpcDialer.shutDown(group);
            group = null;
        }
    }
}
