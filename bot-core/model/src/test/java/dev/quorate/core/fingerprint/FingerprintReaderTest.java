package dev.quorate.core.fingerprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.members.Alarm;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Reads what `Fingerprint` really writes, because the two share no constants.
final class FingerprintReaderTest {
    @Test
    void a_serving_cluster_shows_its_id_its_leader_its_members_and_its_hosts() {
        var facts = read(Scene.of(3).leads(3).silent(2).host(2, SceneHost::fenced));

        assertThat(facts.clusterId()).contains(Scene.CLUSTER);
        assertThat(facts.isServedBy(Scene.CLUSTER)).isTrue();
        assertThat(facts.hasNoQuorum()).isFalse();
        assertThat(facts.leader()).contains(Scene.id(3));
        assertThat(facts.members()).containsOnlyKeys(Scene.id(1), Scene.id(2), Scene.id(3));
        assertThat(facts.members().keySet()).filteredOn(facts::isHealthy).containsOnly(Scene.id(1), Scene.id(3));
        assertThat(facts.bootIds().keySet())
                .filteredOn(facts::isRunningOn)
                .containsOnly(Scene.address(1), Scene.address(3));
        assertThat(facts.hasLogOf(Scene.id(1))).isTrue();
        assertThat(facts.hasLogOf(Scene.id(4))).isFalse();
    }

    @Test
    void without_a_quorum_there_is_no_id_and_no_member() {
        var facts = read(Scene.of(3).silent(1).silent(2).silent(3));

        assertThat(facts.hasNoQuorum()).isTrue();
        assertThat(facts.clusterId()).isEmpty();
        assertThat(facts.members()).isEmpty();
        assertThat(facts.isHealthy(Scene.id(1))).isFalse();
    }

    @Test
    void a_host_that_was_not_reached_has_no_machine_id() {
        assertThat(read(Scene.of(3).unconfigured(2)).machineIds()).containsOnlyKeys(Scene.address(1), Scene.address(3));
    }

    @Test
    void each_fact_of_a_cluster_on_hosts_has_a_kind_and_one_of_another_version_has_none() {
        var nothing = new Fingerprint(new TreeMap<>());
        var all = Fingerprint.of(
                Scene.of(3).alarm(Scene.id(1), Alarm.Kind.NOSPACE).state());

        assertThat(changes(nothing, all).stream().map(FactChange::kind).distinct())
                .hasSize(11)
                .doesNotContain(FactKind.OTHER);
        assertThat(changes(nothing, new Fingerprint(new TreeMap<>(Map.of("quota/a", "1")))))
                .extracting(FactChange::kind)
                .containsExactly(FactKind.OTHER);
    }

    @Test
    void a_change_is_on_its_own_host_and_not_on_one_whose_address_begins_alike() {
        for (var key : List.of("run/10.0.1.10", "manifest/10.0.1.10/etc/kubernetes/manifests/a.yaml")) {
            var change = new FactChange(new Fingerprint.Difference(key, "", "up"));

            assertThat(change.isOn(Scene.address(10))).isTrue();
            assertThat(change.isOn(Scene.address(1))).isFalse();
        }
    }

    @Test
    void taking_back_all_changes_gives_the_earlier_fingerprint() {
        var before = Fingerprint.of(Scene.of(3).state());
        var after = Fingerprint.of(
                Scene.of(3).gone(2).alarm(Scene.id(1), Alarm.Kind.NOSPACE).state());

        assertThat(after).isNotEqualTo(before);
        assertThat(new FingerprintReader(after).without(before.differences(after)))
                .isEqualTo(before);
    }

    private static FingerprintReader read(Scene scene) {
        return new FingerprintReader(Fingerprint.of(scene.state()));
    }

    private static List<FactChange> changes(Fingerprint before, Fingerprint after) {
        return before.differences(after).stream().map(FactChange::new).toList();
    }
}
