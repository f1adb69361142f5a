package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.EtcdV2Contract;
import dev.quorate.contract.RealCluster;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.EtcdHttpClient;
import dev.quorate.etcd.connection.SharedEventLoops;
import dev.quorate.etcd.connection.TlsContextCache;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the port's contract tests over the v2 API of a real etcd 3.4, the last version available here that serves it.
/// The strict reconfiguration check is off, as it is by default in etcd 2.
@Tag("long")
@Tag("adapters")
final class HttpEtcdTest extends EtcdV2Contract {
    private static final List<String> AS_ETCD_2 = List.of("--enable-v2", "--strict-reconfig-check=false");

    private final WallClock clock = new WallClock();
    private RealCluster cluster;
    private HttpEtcd etcd;

    @BeforeEach
    void startCluster() {
        cluster = RealCluster.start("http", 3, AS_ETCD_2);
        etcd = new HttpEtcd(
                new EtcdAccess(
                        Optional.empty(),
                        Optional.empty(),
                        cluster.directory().resolve("snapshots"),
                        new SharedEventLoops(),
                        Optional.empty(),
                        Optional::empty),
                clock,
                new EtcdHttpClient(new TlsContextCache(Optional.empty()), Optional.empty()));
    }

    @AfterEach
    void endCluster() {
        etcd.close();
        cluster.close();
    }

    /// As in a recovery of etcd 2, adding the voter costs the quorum, and the lone member reports that.
    @Test
    void a_voter_that_is_added_to_a_lone_one_is_listed_without_a_quorum_and_heals_it_by_its_start() {
        try (var lone = RealCluster.start("http", 1, AS_ETCD_2)) {
            var endpoint = lone.endpoints().getFirst();
            eventuallyReading(endpoint);
            var url = newPeerUrl();
            assertThat(etcd.call(new EtcdCall.Add(url, false), endpoint, Await.DEADLINE))
                    .isInstanceOf(CallOutcome.Done.class);
            assertThat(etcd.observe(endpoint, SHORT))
                    .isInstanceOfSatisfying(
                            EndpointView.Answered.class,
                            answered -> assertThat(answered.reading())
                                    .isInstanceOfSatisfying(
                                            EndpointView.NotCurrent.class,
                                            reading -> assertThat(reading.members())
                                                    .hasSize(2)
                                                    .anyMatch(member -> member.hasPeerUrl(url) && !member.started())));
            lone.join(url);
            assertThat(eventuallyReading(endpoint).members()).hasSize(2);
        }
    }

    /// A key's remaining TTL differs at each look.
    @Test
    void a_hash_of_v2_keys_is_of_their_values_and_not_of_their_time() throws Exception {
        var at = cluster.endpoints().getFirst();
        eventuallyReading(at);
        put(at, "value=one&ttl=600");
        var one = etcd.readV2Hash(at, Long.MAX_VALUE, Await.DEADLINE);
        letTimePass(Duration.ofMillis(1100));
        assertThat(etcd.readV2Hash(at, Long.MAX_VALUE, Await.DEADLINE))
                .isEqualTo(one)
                .isInstanceOf(DataHash.Hashed.class);
        put(at, "value=two&ttl=600");
        assertThat(etcd.readV2Hash(at, Long.MAX_VALUE, Await.DEADLINE)).isNotEqualTo(one);
    }

    private static void put(Url endpoint, String form) throws Exception {
        try (var client = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(URI.create(endpoint + "/v2/keys/some?" + form))
                    .PUT(HttpRequest.BodyPublishers.noBody())
                    .build();
            assertThat(client.send(request, HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .isLessThan(300);
        }
    }

    private EndpointView.Current eventuallyReading(Url endpoint) {
        return Await.value(
                endpoint + " reads",
                () -> etcd.observe(endpoint, SHORT) instanceof EndpointView.Answered answered
                                && answered.reading() instanceof EndpointView.Current current
                        ? Optional.of(current)
                        : Optional.empty());
    }

    @Override
    protected EtcdPort etcd() {
        return etcd;
    }

    @Override
    protected List<Url> endpoints() {
        return cluster.endpoints();
    }

    @Override
    protected Url newPeerUrl() {
        return new Url("http", "127.0.0.1", FreePorts.claim());
    }

    @Override
    protected void killMember(int index) {
        cluster.killMember(index);
    }

    @Override
    protected void freezeMember(int index) {
        cluster.freezeMember(index);
    }

    @Override
    protected void thawMember(int index) {
        cluster.thawMember(index);
    }

    @Override
    protected void letTimePass(Duration time) {
        try {
            clock.pause(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
