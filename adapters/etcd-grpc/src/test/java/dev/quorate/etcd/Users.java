package dev.quorate.etcd;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.testing.Await;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.GrpcDeadlines;
import dev.quorate.etcd.connection.TlsContextCache;
import io.etcd.jetcd.api.AuthDisableRequest;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;

/// Switches etcd's authentication on, with one user who has the role root and one who may do nothing.
final class Users {
    static final EtcdAccess.Login ROOT = new EtcdAccess.Login("root", () -> "four words of secret");
    static final EtcdAccess.Login GUEST = new EtcdAccess.Login("guest", () -> "welcome");

    private Users() {}

    static void require(Url endpoint) {
        RawGrpc.to(endpoint, channel -> require(channel));
    }

    static void require(Url endpoint, TlsContextCache contextCache) {
        var channel = NettyChannelBuilder.forAddress(endpoint.host(), endpoint.port())
                .sslContext(contextCache.context())
                .build();
        try {
            require(channel);
        } finally {
            channel.shutdownNow();
        }
    }

    static void lift(Url endpoint) {
        RawGrpc.to(endpoint, channel -> {
            var auth = AuthGrpc.newBlockingStub(channel).withDeadline(GrpcDeadlines.after(Await.DEADLINE));
            var login = AuthenticateRequest.newBuilder()
                    .setName(ROOT.user())
                    .setPassword(ROOT.password().get());
            var headers = new Metadata();
            headers.put(
                    Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER),
                    auth.authenticate(login.build()).getToken());
            auth.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                    .authDisable(AuthDisableRequest.getDefaultInstance());
        });
    }

    private static void require(Channel channel) {
        var auth = AuthGrpc.newBlockingStub(channel).withDeadline(GrpcDeadlines.after(Await.DEADLINE));
        add(auth, ROOT, "root");
        add(auth, GUEST, "nothing");
        auth.authEnable(AuthEnableRequest.getDefaultInstance());
    }

    private static void add(AuthGrpc.AuthBlockingStub auth, EtcdAccess.Login login, String role) {
        auth.userAdd(AuthUserAddRequest.newBuilder()
                .setName(login.user())
                .setPassword(login.password().get())
                .build());
        auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(role).build());
        auth.userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                .setUser(login.user())
                .setRole(role)
                .build());
    }
}
