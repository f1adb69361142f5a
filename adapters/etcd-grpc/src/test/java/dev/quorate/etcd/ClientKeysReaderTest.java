package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quorate.contract.RealCluster;
import dev.quorate.core.cluster.keys.Clients;
import dev.quorate.core.cluster.keys.Clients.PatroniMode;
import dev.quorate.core.cluster.keys.Clients.PatroniScope;
import dev.quorate.core.testing.Await;
import dev.quorate.etcd.connection.GrpcDeadlines;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("programs")
final class ClientKeysReaderTest {
    private final RealCluster cluster = RealCluster.start(2);

    @AfterEach
    void end() {
        cluster.close();
    }

    private <T> T call(Function<KVGrpc.KVBlockingStub, T> call) {
        var results = new ArrayList<T>();
        RawGrpc.to(
                cluster.endpoints().getFirst(),
                channel -> results.add(call.apply(KVGrpc.newBlockingStub(channel)
                        .withWaitForReady()
                        .withDeadline(GrpcDeadlines.after(Await.DEADLINE)))));
        return results.getFirst();
    }

    private void put(Stream<String> keys, String value) {
        var request = PutRequest.newBuilder().setValue(ByteString.copyFromUtf8(value));
        call(etcd -> keys.map(key ->
                        etcd.put(request.setKey(ByteString.copyFromUtf8(key)).build()))
                .toList());
    }

    private void putScope(String folder, String config) {
        put(Stream.of("/config", "/initialize", "/failsafe").map(folder::concat), config);
        put(Stream.of(folder + "/leader"), "node1");
    }

    private Clients read() {
        return call(etcd -> new ClientKeysReader(etcd).readClients());
    }

    @Test
    void only_scopes_of_patroni_are_found_also_without_a_quorum() {
        put(Stream.of("/service/dns/config", "/service/dns/leader"), "{\"ttl\": 30}");
        assertThat(read()).isEqualTo(Clients.UNKNOWN);

        putScope("/db/shop", "{\"failsafe_mode\": true}");
        putScope("/service/`@all\n", "{}");
        putScope("/service/huge", " ".repeat(300_000) + "{}");
        cluster.killMember(1);

        var scopes = List.of(
                new PatroniScope("/db/shop", PatroniMode.FAILSAFE, 10, 30, "node1"),
                new PatroniScope("??all?", PatroniMode.DEMOTES, 10, 30, "node1"),
                new PatroniScope("huge", PatroniMode.UNREADABLE, 0, 0, "node1"));
        assertThat(read()).isEqualTo(new Clients(false, scopes, false, false));
    }

    @Test
    void the_search_is_bounded_and_says_when_it_was_cut_off() {
        put(IntStream.range(0, ClientKeysReader.MAX_LISTED_KEYS).mapToObj(number -> "/app/" + number), "");
        putScope("/db/beyond", "{}");
        putScope("/service/main", "{}");
        var main = List.of(new PatroniScope("main", PatroniMode.DEMOTES, 10, 30, "node1"));
        assertThat(read()).isEqualTo(new Clients(false, main, true, false));

        put(Stream.of("/registry/namespaces/default"), "");
        assertThat(read()).isEqualTo(new Clients(true, main, false, false));

        IntStream.range(0, ClientKeysReader.MAX_SCOPES).forEach(number -> putScope("/service/" + number, "{}"));
        assertThat(read().patroni()).hasSize(ClientKeysReader.MAX_SCOPES);
        assertThat(read().hasUnreadScopes()).isTrue();
    }
}
