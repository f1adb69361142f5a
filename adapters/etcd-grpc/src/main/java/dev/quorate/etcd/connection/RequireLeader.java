package dev.quorate.etcd.connection;

import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;

/// etcd's `hasleader` header. With it, a member without a leader says so at once.
public final class RequireLeader {
    private RequireLeader() {}

    public static ClientInterceptor interceptor() {
        var headers = new Metadata();
        headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }
}
