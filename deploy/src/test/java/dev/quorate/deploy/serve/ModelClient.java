package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.testing.Await;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Writes to a real etcd, and works out by itself what each revision must hold.
final class ModelClient implements AutoCloseable {
    /// Expires while there is no leader.
    private static final Duration QUORUM_PROBE_TIMEOUT = Duration.ofSeconds(1);

    private final Url endpoint;
    private final ManagedChannel channel;
    private final Map<Long, Long> leases = new HashMap<>();
    private final NavigableMap<Long, Map<String, Optional<Stored>>> changes = new TreeMap<>();
    private final NavigableMap<String, Stored> keys = new TreeMap<>();

    /// `ttl` is that of its lease, or 0.
    record Stored(int valueHash, long created, long modified, long version, long lease, long ttl) {}

    ModelClient(Url endpoint, ClientInterceptor... interceptors) {
        this.endpoint = endpoint;
        channel = connect(endpoint, interceptors);
    }

    static ModelClient logIn(Url endpoint, String user, String password) {
        var headers = new Metadata();
        var client = new ModelClient(endpoint, MetadataUtils.newAttachHeadersInterceptor(headers));
        var login = AuthenticateRequest.newBuilder().setName(user).setPassword(password);
        var answer = AuthGrpc.newBlockingStub(client.channel).authenticate(login.build());
        headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), answer.getToken());
        return client;
    }

    private static ManagedChannel connect(Url endpoint, ClientInterceptor... interceptors) {
        return NettyChannelBuilder.forAddress(endpoint.host(), endpoint.port())
                .intercept(interceptors)
                .usePlaintext()
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
    }

    long revision() {
        return changes.isEmpty() ? 1 : changes.lastKey();
    }

    List<Long> leases() {
        return leases.keySet().stream().sorted().toList();
    }

    Map<String, Stored> keysAt(long revision) {
        var then = new TreeMap<String, Stored>();
        changes.headMap(revision, true)
                .values()
                .forEach(changed -> changed.forEach(
                        (key, stored) -> stored.ifPresentOrElse(one -> then.put(key, one), () -> then.remove(key))));
        return then;
    }

    /// No write may end with an unknown outcome, so each fault is followed by this.
    void awaitQuorum() {
        Await.until("a quorum at " + endpoint, () -> {
            try {
                channel.resetConnectBackoff();
                var _ = KVGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(QUORUM_PROBE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .range(RangeRequest.newBuilder().setKey(bytes("any")).build());
                return true;
            } catch (StatusRuntimeException _) {
                return false;
            }
        });
    }

    void put(String key, String value) {
        write(Map.of(key, value), 0, "");
    }

    /// For a cluster that others write to. The model does not follow it.
    void putBesideOthers(String key, String value) {
        var _ = KVGrpc.newBlockingStub(channel)
                .put(PutRequest.newBuilder()
                        .setKey(bytes(key))
                        .setValue(bytes(value))
                        .build());
    }

    void deleteBesideOthers(String key) {
        var _ = KVGrpc.newBlockingStub(channel)
                .deleteRange(DeleteRangeRequest.newBuilder().setKey(bytes(key)).build());
    }

    /// One transaction: writes the values with this lease, and deletes the keys under the prefix unless it is empty.
    void write(Map<String, String> values, long lease, String deletedPrefix) {
        var txn = TxnRequest.newBuilder();
        var changed = new HashMap<String, Optional<Stored>>();
        var next = revision() + 1;
        if (!deletedPrefix.isEmpty()) {
            var range = DeleteRangeRequest.newBuilder()
                    .setKey(bytes(deletedPrefix))
                    .setRangeEnd(bytes(deletedPrefix + "~"));
            txn.addSuccess(RequestOp.newBuilder().setRequestDeleteRange(range));
            keys.subMap(deletedPrefix, deletedPrefix + "~").keySet().forEach(key -> changed.put(key, Optional.empty()));
        }
        values.forEach((key, value) -> {
            var put = PutRequest.newBuilder()
                    .setKey(bytes(key))
                    .setValue(bytes(value))
                    .setLease(lease);
            txn.addSuccess(RequestOp.newBuilder().setRequestPut(put));
            var old = Optional.ofNullable(keys.get(key));
            var created = old.map(Stored::created).orElse(next);
            var version = old.map(Stored::version).orElse(0L) + 1;
            changed.put(
                    key,
                    Optional.of(new Stored(
                            value.hashCode(), created, next, version, lease, leases.getOrDefault(lease, 0L))));
        });
        var answer = KVGrpc.newBlockingStub(channel).txn(txn.build());
        apply(changed);
        assertThat(answer.getHeader().getRevision()).isEqualTo(revision());
    }

    private void apply(Map<String, Optional<Stored>> changed) {
        if (!changed.isEmpty()) {
            changes.put(revision() + 1, changed);
            changed.forEach((key, stored) -> stored.ifPresentOrElse(one -> keys.put(key, one), () -> keys.remove(key)));
        }
    }

    long grant(long ttl) {
        var request = LeaseGrantRequest.newBuilder().setTTL(ttl).build();
        var id = LeaseGrpc.newBlockingStub(channel).leaseGrant(request).getID();
        leases.put(id, ttl);
        return id;
    }

    void revoke(long lease) {
        var _ = LeaseGrpc.newBlockingStub(channel)
                .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
        leases.remove(lease);
        apply(keys.entrySet().stream()
                .filter(entry -> entry.getValue().lease() == lease)
                .collect(Collectors.toMap(Map.Entry::getKey, _ -> Optional.empty())));
    }

    void compact(long revision) {
        var request = CompactionRequest.newBuilder().setRevision(revision).setPhysical(true);
        var _ = KVGrpc.newBlockingStub(channel).compact(request.build());
    }

    /// Reads what any etcd really has.
    static Map<String, Stored> readKeys(Url endpoint, long revision) {
        var channel = connect(endpoint);
        try {
            var all = RangeRequest.newBuilder().setKey(bytes("\0")).setRangeEnd(bytes("\0"));
            var answer = KVGrpc.newBlockingStub(channel).range(all.build());
            assertThat(answer.getHeader().getRevision()).isEqualTo(revision);
            var found = new TreeMap<String, Stored>();
            for (var one : answer.getKvsList()) {
                var lease = LeaseTimeToLiveRequest.newBuilder()
                        .setID(one.getLease())
                        .build();
                var ttl = one.getLease() == 0
                        ? 0
                        : LeaseGrpc.newBlockingStub(channel)
                                .leaseTimeToLive(lease)
                                .getGrantedTTL();
                found.put(
                        one.getKey().toStringUtf8(),
                        new Stored(
                                one.getValue().toStringUtf8().hashCode(),
                                one.getCreateRevision(),
                                one.getModRevision(),
                                one.getVersion(),
                                one.getLease(),
                                ttl));
            }
            return found;
        } finally {
            channel.shutdownNow();
        }
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
