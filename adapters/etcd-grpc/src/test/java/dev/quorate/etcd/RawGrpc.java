package dev.quorate.etcd;

import dev.quorate.core.cluster.members.Url;
import io.grpc.Channel;
import io.grpc.netty.NettyChannelBuilder;
import java.util.function.Consumer;

/// Raw gRPC, for tests that change etcd without going through our adapter.
final class RawGrpc {
    private RawGrpc() {}

    static void to(Url endpoint, Consumer<Channel> act) {
        var channel = NettyChannelBuilder.forAddress(endpoint.host(), endpoint.port())
                .usePlaintext()
                .build();
        try {
            act.accept(channel);
        } finally {
            channel.shutdownNow();
        }
    }
}
