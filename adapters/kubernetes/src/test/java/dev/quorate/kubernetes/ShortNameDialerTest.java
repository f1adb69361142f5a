package dev.quorate.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.members.Url;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ShortNameDialerTest {
    @ParameterizedTest
    @CsvSource({
        "etcd-0.peers, etcd-0.peers.store.svc.corp",
        "etcd-0.store, etcd-0.store.store.svc.corp",
        "etcd-0.store, etcd-0.store.svc.corp",
        "etcd-0, etcd-0.store.svc.corp",
        "etcd-0.peers.store, etcd-0.peers.store.svc.corp",
        "etcd-0.peers.store.svc, etcd-0.peers.store.svc.corp",
        "etcd-0.example, etcd-0.example"
    })
    void reachesAMemberFromAPodInAnotherNamespaceWhateverTheDomainIs(String host, String record) throws IOException {
        assertConnects(inPod(record), host);
    }

    @ParameterizedTest
    @CsvSource({
        "etcd-0.peers, etcd-0.peers.store.svc.cluster.local",
        "etcd-0.peers.store, etcd-0.peers.store.svc.cluster.local",
        "etcd-0.peers.store.svc, etcd-0.peers.store.svc.cluster.local",
        "etcd-0.peers, etcd-0.peers"
    })
    void reachesAMemberWithoutASearchPath(String host, String record) throws IOException {
        assertConnects(new ShortNameDialer(InMemoryKubernetes.SET, false, resolverWith(record, List.of(""))), host);
    }

    @Test
    void neverTakesThePodOfThatNameInTheBotsOwnNamespace() {
        var dialer = inPod("etcd-0.peers.bots.svc.corp");

        assertThatThrownBy(() -> dialer.open(new Url("http", "etcd-0.peers", 1), InMemoryKubernetes.DEADLINE))
                .isInstanceOf(UnknownHostException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd-0.peers.store.svc.corp", "etcd-0.example.com", "10.244.0.1", "localhost"})
    void leavesOtherNamesAlone(String host) {
        assertThat(inPod(host).carries(new Url("http", host, 2379))).isFalse();
    }

    private static void assertConnects(ShortNameDialer dialer, String host) throws IOException {
        try (var member = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var endpoint = new Url("https", host, member.getLocalPort());
            assertThat(dialer.carries(endpoint)).isTrue();
            assertThat(dialer.remoteUrl(endpoint)).isEqualTo(endpoint);
            try (var socket = dialer.open(endpoint, InMemoryKubernetes.DEADLINE)) {
                assertThat(socket.getRemoteSocketAddress()).isEqualTo(member.getLocalSocketAddress());
            }
        }
    }

    /// The bot runs in the namespace `bots` of a cluster with the domain `corp`.
    private static ShortNameDialer inPod(String record) {
        var searchPath = List.of(".bots.svc.corp", ".svc.corp", ".corp", "");
        return new ShortNameDialer(InMemoryKubernetes.SET, true, resolverWith(record, searchPath));
    }

    private static ShortNameDialer.Resolver resolverWith(String record, List<String> searchPath) {
        return name -> {
            if (name.equals(record + ".") || searchPath.stream().anyMatch(suffix -> record.equals(name + suffix))) {
                return InetAddress.getLoopbackAddress();
            }
            throw new UnknownHostException(name);
        };
    }
}
