package dev.quorate.deploy.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.watch.WatchSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WatchSectionTest {
    private static final ClusterName FIRST = new ClusterName("c1");

    @TempDir
    Path temporary;

    private static String fleet(int clusters, String defaults) {
        return """
            store: sqlite:quorate.db
            defaults: {rooms: ["console:ops"], %s}
            people:
              alice: {unix: alice, groups: [etcd-oncall, tonight]}
              bob: {unix: bob, groups: [etcd-oncall, dba]}
            chats: {console: {socket: chat.sock}}
            clusters:
            """.formatted(defaults)
                + IntStream.rangeClosed(1, clusters)
                        .mapToObj(n -> "  c%d: {endpoints: [\"http://127.0.0.1:%d\"]}\n".formatted(n, n))
                        .collect(Collectors.joining());
    }

    private WatchSettings read(String yaml) {
        return ConfigurationFile.read(ConfigurationFolder.in(temporary).write(yaml))
                .watch();
    }

    private String complaint(String yaml) {
        return ConfigurationFolder.in(temporary).complaint(yaml);
    }

    @Test
    void a_configuration_that_does_not_ask_for_the_watch_stays_silent() {
        assertThat(read(ConfigurationFolder.CONSOLE_ONLY).observes(new ClusterName("lab")))
                .isFalse();

        var withPage = read(fleet(1, "watch: off") + "http: {listen: 9390}");
        assertThat(withPage.observes(FIRST)).isTrue();
        assertThat(withPage.notifiesAbout(FIRST)).isFalse();
    }

    @Test
    void those_are_called_who_may_approve_unless_a_group_is_named() {
        assertThat(read(fleet(1, "watch: true, policy: {destructive: {from: [dba]}}"))
                        .onCall())
                .isEqualTo(Map.of(FIRST, Set.of("dba")));
        assertThat(read(fleet(1, "Watch: {Call: tonight}")).onCall()).isEqualTo(Map.of(FIRST, Set.of("tonight")));
        assertThat(complaint(fleet(1, "watch: {call: [tonite]}"))).contains("nobody is in the group tonite");
    }

    @Test
    void the_hosts_are_checked_only_where_the_configuration_says_so() {
        assertThat(read(fleet(1, "watch: true")).hostCheckInterval(FIRST)).isEmpty();
        assertThat(read(fleet(1, "watch: {check-hosts: Off}")).hostCheckInterval(FIRST))
                .isEmpty();
        assertThat(read(fleet(1, "watch: {check-hosts: true}")).hostCheckInterval(FIRST))
                .contains(Duration.ofHours(1));
        assertThat(read(fleet(1, "watch: {check-hosts: 15m}")).hostCheckInterval(FIRST))
                .contains(Duration.ofMinutes(15));
        assertThat(complaint(fleet(1, "watch: {check-hosts: 5s}"))).contains("from 1m to 24h");
    }

    @Test
    void a_cluster_can_leave_the_default() {
        var yaml = fleet(2, "watch: true").replace("c2: {", "c2: {watch: false, ");
        assertThat(read(yaml).onCall()).containsOnlyKeys(FIRST);
    }

    @Test
    void more_than_a_thousand_clusters_are_refused_only_if_they_are_watched() {
        assertThat(read(fleet(1000, "watch: true")).onCall()).hasSize(1000);
        assertThat(read(fleet(1001, "watch: false")).onCall()).isEmpty();
        assertThat(complaint(fleet(1001, "watch: true"))).contains("at most 1000 clusters", "run another bot");
    }

    @Test
    void the_time_for_a_member_that_is_down_can_be_set_for_each_cluster() {
        var yaml = fleet(2, "watch: {call: tonight}").replace("c1: {", "c1: {watch: {member-down: 0s}, ");
        assertThat(read(yaml).memberDownDelay(FIRST)).isZero();
        assertThat(read(yaml).memberDownDelay(new ClusterName("c2"))).hasMinutes(10);
        assertThat(read(fleet(1, "watch: {member-down: 1 hour}")).withoutStore().memberDownDelay(FIRST))
                .hasHours(1);
        assertThat(complaint(fleet(1, "watch: {member-down: 2d}"))).contains("from 0s to 24h");
    }
}
