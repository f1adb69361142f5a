package dev.quorate.core.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.notice.UpgradeCheckText;
import dev.quorate.core.plan.Probe;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Hosts of these scenes have `ETCD_DISCOVERY` in their settings, which 3.7 ignores.
final class UpgradeCheckTest {
    private final Map<MemberId, StoredMembers> stored = new HashMap<>();

    private static Scene running(String... versions) {
        var scene = Scene.of(versions.length);
        for (var number = 1; number <= versions.length; number++) {
            scene.version(number, versions[number - 1]);
        }
        return scene;
    }

    /// Gives each member a database that lists all members, with the given ones as learners.
    private void databases(int members, int... learners) {
        var records = new ArrayList<StoredMembers.One>();
        for (var number = 1; number <= members; number++) {
            var is = number;
            records.add(new StoredMembers.One(
                    Scene.id(number),
                    Arrays.stream(learners).anyMatch(learner -> learner == is),
                    Scene.peer(number).toString()));
        }
        for (var number = 1; number <= members; number++) {
            stored.put(Scene.id(number), new StoredMembers.Listed(records));
        }
    }

    private String answer(Scene scene, String to) {
        var release = TargetRelease.parse(to).orElseThrow();
        var state = scene.state();
        return UpgradeCheckText.of(state, release, new UpgradeCheck(state, release, stored, V2Use.UNREAD).judge());
    }

    @Test
    void a_clean_cluster_is_ready_and_is_told_how_to_go_on() {
        databases(3);
        assertThat(answer(running("3.5.36", "3.5.36", "3.5.36"), "3.6")).isEqualTo("""
            prod-eu is ready for etcd 3.6: 3 members run 3.5.36, all healthy, no alarm, no learner, and their databases list the same members, observed 02:11:40 UTC
              Save a snapshot first: there is no simple downgrade once all members run 3.6.
              If a member ever ran with `--enable-v2`, upgrade with `restart members`, which checks each write-ahead log first. If you upgrade by hand, first run `etcdutl check v2store` of 3.5.32 or a later 3.5. Older releases miss the entries that make 3.6 panic.
              Install 3.6.18 on one member at a time, the leader last; continue with the next member when `health` shows that all members are up.
            etcd 3.5.36 may return to its old database if its host loses power just after a defragmentation (github.com/etcd-io/etcd/blob/v3.6.18/server/storage/backend/backend.go). Support for 3.5 ends on 2027-07-08 (etcd.io/blog/2026/etcd-370-beta).
            etcd 3.6.18 has every fix that I know of.
            I know etcd's releases and bugs up to 2026-12-16, and its security advisories up to 2026-08-21. docs/reference/versions.md lists them with their sources.\
            """);
    }

    private String answer(V2Use use) {
        databases(3);
        var release = TargetRelease.parse("3.6").orElseThrow();
        var state = running("3.5.36", "3.5.36", "3.5.36").state();
        return UpgradeCheckText.of(state, release, new UpgradeCheck(state, release, stored, use).judge());
    }

    private static V2Use withMetrics(String lines) {
        var sample = Metrics.parse(Instant.EPOCH, "etcd_server_proposals_committed_total 9\n" + lines)
                .orElseThrow();
        return new V2Use(Map.of(new Address("10.0.1.1"), sample), Map.of());
    }

    @Test
    void writers_and_watchers_of_the_v2_api_are_found() {
        var use = withMetrics("etcd_http_received_total{method=\"PUT\"} 120\netcd_debugging_store_watchers 2");
        assertThat(answer(use)).contains("Switch all clients to the v3 API", "120 v2 writes", "2 v2 watchers");
    }

    @Test
    void reads_may_be_those_of_the_bot_and_are_named_as_unseen() {
        var use = withMetrics("etcd_http_received_total{method=\"GET\"} 120\netcd_debugging_store_watchers 0");
        assertThat(answer(use)).startsWith("prod-eu is ready").contains("I cannot see clients that only read");
    }

    @Test
    void v2_keys_that_are_left_behind_a_closed_api_are_found() {
        var use = new V2Use(Map.of(), Map.of(new Address("10.0.1.2"), new Probe.Result.Unmet("it holds keys")));
        assertThat(answer(use))
                .contains("Clear the v2 store on 10.0.1.2: it holds keys.")
                .doesNotContain("is ready for");
    }

    @Test
    void another_release_of_the_same_minor_version_asks_for_no_database() {
        assertThat(answer(running("3.5.16", "3.5.16"), "3.5.36")).startsWith("""
            prod-eu is ready for etcd 3.5.36: 2 members run 3.5.16, all healthy, no alarm, no learner, observed \
            02:11:40 UTC
              Install 3.5.36 on one member at a time, the leader last; continue with the next member when `health` shows that all members are up.
              Clients must wait while a member restarts, because a cluster of 2 members has no quorum without it.\
            """);
    }

    @Test
    void a_promoted_member_is_a_learner_in_the_databases_of_3_5_16() {
        databases(3, 3);
        assertThat(answer(running("3.5.16", "3.5.16", "3.5.16"), "3.6")).startsWith("""
            prod-eu is not ready for etcd 3.6, observed 02:11:40 UTC. To do, in this order:
             1 Install the newest 3.5, 3.5.26 or later, on every member (now 3.5.16), one after the other and \
            the leader last; continue with the next member when `health` shows that all members are up. 3.6 may fail to start on the data of 3.5.16 (etcd-io/etcd#19557, etcd-io/etcd#20995).
             2 Then restart etcd on 10.0.1.3: the members' databases still list it as a learner, and 3.6 trusts the database.
             3 Ask `check upgrade 3.6` again.\
            """);
    }

    @Test
    void records_that_are_still_wrong_under_the_newest_3_5_want_one_more_start_of_their_members() {
        databases(3, 2, 3);
        assertThat(answer(running("3.5.36", "3.5.36", "3.5.36"), "3.6"))
                .contains(
                        " 1 Restart etcd on 10.0.1.2, 10.0.1.3, one after the other: the members' databases still list"
                                + " them as learners, and 3.6 trusts the database.\n"
                                + " 2 Ask `check upgrade 3.6` again.");
    }

    @Test
    void where_every_member_corrects_records_the_newest_release_is_start_enough() {
        databases(3, 3);
        assertThat(answer(running("3.5.21", "3.5.21", "3.5.21"), "3.6"))
                .contains(" 1 Install the newest 3.5, 3.5.26 or later,")
                .contains("\n 2 Ask `check upgrade 3.6` again.");
    }

    @Test
    void a_removed_member_in_a_database_would_come_back() {
        databases(4);
        assertThat(answer(running("3.5.36", "3.5.36", "3.5.36"), "3.6"))
                .contains(" 1 Restart etcd on 10.0.1.1: its database still lists removed members"
                        + " (http://10.0.1.4:2380), and 3.6 would add them to the cluster again.");
    }

    @Test
    void a_database_that_nobody_could_read_is_no_proof() {
        databases(3);
        stored.put(Scene.id(2), new StoredMembers.Unread("no answer within 20 s"));
        assertThat(answer(running("3.5.36", "3.5.36", "3.5.36"), "3.6"))
                .contains("not ready")
                .contains(" 1 I could not read the database of 10.0.1.2 (no answer within 20 s)");
    }

    @Test
    void what_is_wrong_now_comes_before_what_would_go_wrong_later() {
        databases(4);
        var scene = running("3.5.36", "3.5.36", "3.5.16")
                .learner(4)
                .version(4, "3.5.36")
                .silent(2)
                .alarm(Scene.id(1), Alarm.Kind.NOSPACE);
        assertThat(answer(scene, "3.6")
                        .lines()
                        .filter(line -> line.startsWith(" "))
                        .map(line -> line.substring(0, 20)))
                .containsExactly(
                        " 1 Bring back 10.0.1",
                        " 2 Free space in the",
                        " 3 Promote or remove",
                        " 4 Install the newes",
                        " 5 Ask `check upgrad");
    }

    @Test
    void flags_that_are_gone_are_named_where_a_login_exists_and_to_be_looked_for_where_not() {
        databases(3);
        var scene = running("3.5.36", "3.5.36", "3.5.36")
                .host(1, host -> host.arguments = List.of("/usr/bin/etcd", "--name=a", "-enable-v2", "--proxy", "off"))
                .host(2, host -> host.environment.put("ETCD_PROXY", "off"))
                .host(3, host -> host.isUnreached(HostView.Obstacle.LOGIN, "no login", "make one"));
        assertThat(answer(scene, "3.6"))
                .contains(" 1 On 10.0.1.1, remove --enable-v2 from", ", and remove --proxy from", "3.6 does not start")
                .contains("`--snapshot-count=1`", "`etcdutl check v2store` of 3.5.32 or a later 3.5 finds nothing")
                .contains(" 2 On 10.0.1.2, remove ETCD_PROXY from")
                .contains("! I did not see the settings of etcd on 10.0.1.3. Check them for --enable-v2, ");
    }

    @Test
    void a_flag_with_a_successor_is_replaced_in_its_own_spelling_and_never_just_taken_out() {
        var scene = running("3.6.17", "3.6.17", "3.6.17")
                .host(
                        1,
                        host -> host.arguments = List.of(
                                "/usr/bin/etcd",
                                "--experimental-initial-corrupt-check",
                                "--experimental-txn-mode-write-with-shared-buffer=false",
                                "--experimental-watch-progress-notify-interval=5s"))
                .host(2, host -> host.environment.put("ETCD_EXPERIMENTAL_PEER_SKIP_CLIENT_SAN_VERIFICATION", "true"))
                .host(3, host -> host.environment.put("ETCD_EXPERIMENTAL_UNHEARD_OF", "true"));
        assertThat(answer(scene, "3.7"))
                .contains(
                        "replace --experimental-initial-corrupt-check with InitialCorruptCheck=true in a single,"
                                + " comma-separated --feature-gates",
                        "with TxnModeWriteWithSharedBuffer=false in",
                        "with --watch-progress-notify-interval",
                        "replace ETCD_EXPERIMENTAL_PEER_SKIP_CLIENT_SAN_VERIFICATION with"
                                + " ETCD_PEER_SKIP_CLIENT_SAN_VERIFICATION",
                        "ETCD_EXPERIMENTAL_UNHEARD_OF from the")
                .doesNotContain("Remove --experimental", "VERIFICATION from the");
    }

    @Test
    void a_dropped_flag_is_one_step_and_the_detector_names_it_too_once_the_new_version_is_installed() {
        databases(3);
        var scene = running("3.5.36", "3.5.36", "3.5.36")
                .host(1, host -> host.arguments = List.of("/usr/bin/etcd", "--proxy=off"));
        assertThat(answer(scene, "3.6")).containsOnlyOnce("remove --proxy");

        scene.host(1, host -> host.installed = Optional.of(new Version(3, 6, 17)));
        assertThat(Findings.detect(scene.state()))
                .filteredOn(finding -> finding.isOn(new Address("10.0.1.1")))
                .singleElement()
                .extracting(Finding::summary)
                .asString()
                .contains("--proxy");
    }

    @Test
    void it_needs_no_login_on_a_host() {
        databases(3);
        var scene = running("3.5.36", "3.5.36", "3.5.36")
                .withoutHost(1)
                .withoutHost(2)
                .withoutHost(3);
        assertThat(answer(scene, "3.6"))
                .startsWith("prod-eu is ready for etcd 3.6")
                .contains("! I did not see the settings of etcd on any host. Check them for");
    }

    @Test
    void the_way_to_3_7_asks_for_no_database_and_for_a_late_3_6() {
        var scene = running("3.6.4", "3.6.17", "3.6.17");
        assertThat(UpgradeCheck.membersToRead(
                        scene.state(), TargetRelease.parse("3.7").orElseThrow()))
                .isEmpty();
        assertThat(answer(scene, "3.7"))
                .contains("On 10.0.1.1, remove ETCD_DISCOVERY from")
                .contains("Install the newest 3.6, 3.6.11 or later, on 10.0.1.1 (now 3.6.4), one after the other");
    }

    @Test
    void in_the_middle_of_an_upgrade_only_the_members_before_it_are_looked_at() {
        databases(3);
        var scene = running("3.6.17", "3.5.36", "3.5.36");
        assertThat(UpgradeCheck.membersToRead(
                        scene.state(), TargetRelease.parse("3.6").orElseThrow()))
                .extracting(Member::where)
                .containsExactly("10.0.1.2", "10.0.1.3");
        assertThat(answer(scene, "3.6")).startsWith("prod-eu is ready for etcd 3.6: 3 members run 3.5.36 and 3.6.17");
    }

    @ParameterizedTest(name = "from {0} to {1}: {2}")
    @CsvSource(
            delimiter = '|',
            value = {
                "3.4.23 | 3.6 | etcd cannot go from 3.4 to 3.6 at once. It is upgraded by one minor version at a time,"
                    + " on all members. Ask `check upgrade 3.5` and upgrade; when every member runs it, `check upgrade"
                    + " 3.6`.",
                "3.6.17 | 3.5 | so that would be a downgrade",
                "3.7.4 | 3.8 | I know the changes in etcd 3.5, 3.6, 3.7, but not those in 3.8.",
                "2.3.8 | 3.6 | Follow etcd's own guide from 2.3 to 3.0",
                "3.6.17 | 3.6 | prod-eu runs 3.6.17 already",
                "3.6.17 | 3.6.4 | prod-eu runs 3.6.17 already",
                "3.5.36 | 3.6.2 | For the upgrade, use 3.6.4 or later instead of 3.6.2, which may panic at its next"
                        + " start",
            })
    void every_way_has_its_answer(String from, String to, String says) {
        databases(3);
        assertThat(answer(running(from, from, from), to)).contains(says);
    }

    @Test
    void without_a_quorum_nobody_can_say() {
        assertThat(answer(
                        running("3.5.36", "3.5.36", "3.5.36")
                                .silent(1)
                                .silent(2)
                                .silent(3),
                        "3.6"))
                .startsWith("I cannot say whether the upgrade to etcd 3.6 will work.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.6.17", "v3.6.17", "V3.6.17", " 3.6.17 ", "3.6.17-rc.1"})
    void one_release_is_understood_as_people_type_it(String typed) {
        assertThat(TargetRelease.parse(typed)).map(TargetRelease::toString).contains("3.6.17");
    }

    @Test
    void a_minor_version_is_enough_and_other_words_are_none() {
        assertThat(TargetRelease.parse("3.6")).map(TargetRelease::toString).contains("3.6");
        assertThat(TargetRelease.parse("v3.6.x")).map(TargetRelease::toString).contains("3.6");
        assertThat(List.of("3", "latest", "", "3.6.17.1", "3.6,", "99999999999.1"))
                .allMatch(word -> TargetRelease.parse(word).isEmpty());
    }

    @Test
    void a_release_that_is_newer_than_the_table_is_called_unknown() {
        assertThat(answer(running("3.6.18"), "3.6.19"))
                .contains("! etcd 3.6.19 is newer than the releases that I know", "up to 2026-12-16");
        assertThat(answer(running("3.6.19"), "3.6"))
                .contains("its bugs are unknown")
                .doesNotContain("every fix");
        assertThat(answer(running("3.7.5"), "3.8")).contains("but not those in 3.8", "up to 2026-12-16");
    }

    @Test
    void an_early_3_7_is_no_target_for_a_cluster_that_may_have_run_3_5() {
        assertThat(answer(running("3.6.18"), "3.7.1")).contains("use 3.7.4 or later instead of 3.7.1, which panics");
        assertThat(answer(running("3.6.18"), "3.7.4")).doesNotContain("instead of");
        assertThat(answer(running("3.7.0"), "3.7.1")).startsWith("prod-eu is ready");
    }
}
