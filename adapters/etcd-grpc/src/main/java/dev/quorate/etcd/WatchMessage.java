package dev.quorate.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.WireFormat;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A `WatchResponse` whose events are decoded one by one. As objects, those of a large deletion would fill the heap.
/// It has only whole revisions.
final class WatchMessage {
    private final ByteString bytes;
    private final CodedInputStream rest;
    private final WatchResponse notice;
    private @Nullable Event next;

    private WatchMessage(ByteString bytes) throws IOException {
        this.bytes = bytes;
        rest = bytes.newCodedInput();
        next = decodeEvent(rest);
        notice = next == null ? WatchResponse.parseFrom(bytes) : WatchResponse.getDefaultInstance();
    }

    /// Asks for no fragments, because the time that etcd takes for one grows with the square of its events.
    static ClientCall<?, ?> watchAllKeys(
            Channel channel, long from, int maxBytes, StreamObserver<WatchMessage> receiver) {
        var plain = WatchGrpc.getWatchMethod();
        var method =
                plain.toBuilder(plain.getRequestMarshaller(), new Marshaller()).build();
        var call = channel.newCall(method, CallOptions.DEFAULT.withMaxInboundMessageSize(maxBytes));
        var create = WatchCreateRequest.newBuilder()
                .setKey(GrpcKeySpace.UNBOUNDED)
                .setRangeEnd(GrpcKeySpace.UNBOUNDED)
                .setStartRevision(from);
        ClientCalls.asyncBidiStreamingCall(call, receiver)
                .onNext(WatchRequest.newBuilder().setCreateRequest(create).build());
        return call;
    }

    int size() {
        return bytes.size();
    }

    /// A message without events tells that the watch has begun, or why it has ended. For any other, this is blank.
    WatchResponse notice() {
        return notice;
    }

    boolean hasEvent() {
        return next != null;
    }

    boolean hasEventOf(long revision) {
        return next != null && next.getKv().getModRevision() == revision;
    }

    Event takeEvent() throws IOException {
        var event = Objects.requireNonNull(next);
        next = decodeEvent(rest);
        return event;
    }

    private static @Nullable Event decodeEvent(CodedInputStream rest) throws IOException {
        for (var tag = rest.readTag(); tag != 0; tag = rest.readTag()) {
            if (WireFormat.getTagFieldNumber(tag) == WatchResponse.EVENTS_FIELD_NUMBER) {
                return rest.readMessage(Event.parser(), ExtensionRegistryLite.getEmptyRegistry());
            }
            rest.skipField(tag);
        }
        return null;
    }

    private static final class Marshaller implements MethodDescriptor.Marshaller<WatchMessage> {
        /// A small message is read in one piece, which needs no buffer to decode.
        private static final int MAX_PIECE_BYTES = 64 << 10;

        @Override
        public InputStream stream(WatchMessage message) {
            return message.bytes.newInput();
        }

        @Override
        public WatchMessage parse(InputStream in) {
            try {
                return new WatchMessage(ByteString.readFrom(in, Math.clamp(in.available(), 1, MAX_PIECE_BYTES)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
