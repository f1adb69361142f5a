package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.ScenePod;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Action;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A rebuild finds the peer URLs, the version and the owner where the usual setting is missing or hidden.
final class KnownFactsTest {
    private static final String ADVERTISE = "ETCD_INITIAL_ADVERTISE_PEER_URLS";
    private static final String LISTEN = "ETCD_LISTEN_PEER_URLS";

    @Test
    void peers_without_tls_keep_http_although_clients_have_tls() {
        var scene = onAllHosts(host -> host.environment.remove(ADVERTISE)).secure();

        assertThat(recover(scene).plan().actions(Action.Start.class))
                .extracting(Action.Start::peerUrl)
                .containsOnly(Scene.peer(2), Scene.peer(3));
        assertThat(recover(scene).plan().actions(Action.UpdatePeerUrl.class))
                .extracting(Action.UpdatePeerUrl::peerUrl)
                .containsOnly(Scene.peer(1));
        assertThat(restore(scene).plan().actions(Action.RestoreData.class))
                .extracting(Action.RestoreData::peerUrl)
                .containsExactly(Scene.peer(1), Scene.peer(2), Scene.peer(3));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a stored name | https://one:7001 | '' | https://0.0.0.0:7001 | https://one:7001
        a founder's name | '' | node1=https://one:7001 | https://0.0.0.0:7001 | https://one:7001
        another founder | '' | node2=https://two:7001 | https://0.0.0.0:7001 | https://10.0.1.1:7001
        lists from pre-TLS | http://one:2380 | node1=http://one:2380 | https://0.0.0.0:2380 | https://10.0.1.1:2380
        a former address | http://10.0.9.1:2380 | '' | http://10.0.1.1:2380 | http://10.0.1.1:2380
        former, or for peers | http://10.0.9.1:2380 | '' | http://0.0.0.0:2380 | unknown
        a founder's other address | '' | node1=http://10.0.9.1:2380 | http://0.0.0.0:2380 | unknown
        a network for peers | '' | '' | http://10.0.2.1:2380 | http://10.0.2.1:2380
        seen to be unset | '' | '' | '' | http://10.0.1.1:2380
        """)
    void the_peer_url_is_found(String name, String stored, String founders, String listen, String expected) {
        var scene = onAllHosts(host -> {
            host.environment.remove(ADVERTISE);
            host.environment.put("ETCD_INITIAL_CLUSTER", founders);
            host.environment.put(LISTEN, listen);
            host.environment.values().removeIf(String::isEmpty);
        });
        scene.secure()
                .host(
                        1,
                        host -> host.database = Optional.of(DatabaseEnd.of(41, 98)
                                .withMembersAndLearners(List.of(new StoredMembers.One(Scene.id(1), false, stored)))));

        assertThat(new PeerUrlFinder(Scene.address(1), scene.state()).find())
                .as(name)
                .isEqualTo(Url.parse(expected));
    }

    @ParameterizedTest
    @CsvSource({
        "http://$(POD_IP):7001, http://10.0.1.1:7001",
        "http://[::]:7001, http://10.0.1.1:7001",
        "$(FROM_A_SECRET), unknown"
    })
    void a_pod_has_the_scheme_and_the_port_on_which_it_listens(String listen, String expected) {
        var owner = ScenePod.of("uid", "etcd", new PodFacts.Running(Scene.AT), ScenePod.NO_REPAIR);
        ((HostView.Pod) owner.orElseThrow()).facts().template().environment().put(LISTEN, listen);
        var scene = onAllHosts(host -> host.owner = owner).secure();

        assertThat(new PeerUrlFinder(Scene.address(1), scene.state()).find()).isEqualTo(Url.parse(expected));
    }

    @Test
    void a_peer_url_that_a_script_hides_is_refused_until_the_remedy_is_followed() {
        var scene = SceneFactory.OLD.loneSurvivor(3).host(2, KnownFactsTest::hidePeerUrl);

        assertThat(recover(scene).refusal().text()).contains("peer URL of 10.0.1.2", LISTEN + "=URL");
        assertThat(restore(scene).refusal().text()).contains("peer URL of 10.0.1.2");

        scene.host(2, host -> host.environment.put(LISTEN, "http://0.0.0.0:2380"));
        assertThat(recover(scene).plan().steps()).isNotEmpty();
    }

    @Test
    void a_listed_address_that_may_be_on_a_network_for_peers_is_not_replaced_by_that_for_clients() {
        var forPeers = "http://192.168.0.1:2380";
        var scene = SceneFactory.OLD.loneSurvivor(3).host(1, host -> {
            host.environment.remove(ADVERTISE);
            host.environment.put(LISTEN, "http://0.0.0.0:2380");
            host.environment.put("ETCD_INITIAL_CLUSTER", "node1=" + forPeers);
        });

        assertThat(restore(scene).refusal().text()).contains(ADVERTISE + "=URL", forPeers);

        scene.host(1, host -> host.environment.put(ADVERTISE, forPeers));
        assertThat(restore(scene).plan().actions(Action.RestoreData.class))
                .extracting(Action.RestoreData::peerUrl)
                .startsWith(Url.parse(forPeers).orElseThrow());
    }

    @Test
    void the_url_is_explained_once_for_several_hosts() {
        assertThat(restore(onAllHosts(KnownFactsTest::hidePeerUrl)).refusal().text())
                .containsOnlyOnce("URL is where");
    }

    @Test
    void a_joint_start_needs_neither_the_peer_url_nor_the_version() {
        var scene =
                SceneFactory.OLD.stopped(3).host(1, KnownFactsTest::hidePeerUrl).host(1, KnownFactsTest::hideVersion);

        assertThat(recover(scene).plan().actions(Action.Start.class)).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"3.3.0, 0", "3.5.0, 2"})
    void a_hidden_version_is_read_from_the_data(String stored, int learners) {
        var scene = onAllHosts(KnownFactsTest::hideVersion)
                .host(
                        1,
                        host -> host.database =
                                Optional.of(DatabaseEnd.of(41, 98).withClusterVersion(Version.parse(stored))));

        var plan = recover(scene).plan();

        assertThat(plan.actions(Action.AddLearner.class)).hasSize(learners);
        assertThat(plan.toString()).as("the patch is unknown").doesNotContain(stored);
    }

    @Test
    void a_hidden_version_is_taken_from_the_running_survivor() {
        var scene = SceneFactory.OLD
                .dead(3, 2)
                .silent(3)
                .host(3, SceneHost::crashLoops)
                .host(3, SceneHost::wiped)
                .version(1, "3.3.11")
                .reading(1, EndpointView.NotCurrent.of("no leader"));
        List.of(1, 2, 3).forEach(number -> scene.host(number, KnownFactsTest::hideVersion));

        assertThat(recover(scene).plan().actions(Action.AddLearner.class)).isEmpty();
    }

    @Test
    void a_recovery_is_refused_if_nothing_tells_the_version() {
        assertThat(recover(onAllHosts(KnownFactsTest::hideVersion)).refusal().instead())
                .contains("ETCD_IMAGE_TAG");
    }

    @Test
    void a_restore_needs_no_version_but_raises_the_revision_only_with_a_tool_that_is_known_to() {
        var scene = onAllHosts(KnownFactsTest::hideVersion);
        assertThat(restore(scene).plan().toString())
                .contains("I cannot tell the version of /usr/bin/etcdutl")
                .doesNotContain("etcd 3.4");

        List.of(1, 2, 3)
                .forEach(number -> scene.host(
                        number, host -> host.toolVersions = Map.of("/usr/bin/etcdutl", new Version(3, 5, 16))));
        assertThat(restore(scene).plan().toString()).contains("I raise the revision");
    }

    @Test
    void a_missing_data_directory_is_restored_for_the_user_of_the_wrapper() {
        var scene = onAllHosts(host -> {
            host.arguments = List.of("/usr/lib/flatcar/etcd-wrapper");
            host.environment.put("ETCD_USER", "etcd");
            host.user = "";
        });

        assertThat(restore(scene).plan().actions(Action.RestoreData.class))
                .extracting(Action.RestoreData::owner)
                .containsOnly("etcd");
    }

    private static void hidePeerUrl(SceneHost host) {
        host.arguments = List.of("/opt/run-etcd");
        host.environment.remove(ADVERTISE);
        host.environment.remove(LISTEN);
    }

    private static void hideVersion(SceneHost host) {

        host.arguments = List.of("/opt/run-etcd");
        host.installed = Optional.empty();
    }

    private static Scene onAllHosts(Consumer<SceneHost> change) {
        return SceneFactory.OLD.loneSurvivor(3).host(1, change).host(2, change).host(3, change);
    }

    private static RunbookCall recover(Scene scene) {
        return new RunbookCall(new RecoverCluster(), "recover cluster from 10.0.1.1", scene);
    }

    private static RunbookCall restore(Scene scene) {
        var snapshot = Snapshot.of(Scene.AT, "/var/lib/quorate/a.db", 20_480, "0".repeat(64), 41);
        return new RunbookCall(new RestoreCluster(), "restore cluster from a.db", scene.snapshot(snapshot));
    }
}
