package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.MemoryAuditRecord;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunState;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The members change, and nobody edits `endpoints`.
@Tag("slow")
final class KnownMembersTest {
    private static final String MOVE = "move member 10.0.1.3 to 10.0.1.4";
    private static final String SUFFIX = "quorate-20261122T021140Z";

    private TestBot bot = start(3, 2);

    enum Watcher {
        SAME_BOT,
        RESTARTED_BOT,
        STANDBY
    }

    /// The configuration stays as it is at the start.
    private static TestBot start(int members, int spares) {
        var bot = new TestBot(new SimulatedCluster.Size(members, 0, spares));
        var configured = bot.watched();
        bot.entries = _ -> List.of(configured);
        var onCall = Map.of(configured.inventory().name(), Set.of("etcd-oncall"));
        bot.configuration.watch(
                new WatchSettings(onCall, true, WatchSettings.DEFAULT_INTERVAL, Map.of(), Map.of(), true));
        bot.dieAndReturn();
        bot.cluster.write();
        return bot;
    }

    @AfterEach
    void close() {
        bot.close();
    }

    @ParameterizedTest
    @EnumSource
    void an_outage_after_a_move_is_seen_through_the_new_member(Watcher watcher) throws InterruptedException {
        assertThat(runs(MOVE).text()).doesNotContain("`endpoints`");
        bot.cluster.powerOff(3);
        if (watcher == Watcher.STANDBY) {
            var shared = bot.journal.toStore();
            var folder = new MemoryAuditRecord().toStore().revisions();
            bot.configuration.store(new Store(
                    shared.auditRecord(),
                    shared.outbox(),
                    shared.inbox(),
                    Disk.UNLIMITED,
                    HostOutputSpool.NONE,
                    folder,
                    shared.incidents()));
        }
        bot.cluster.wipeMemberData(1);
        bot.cluster.wipeMemberData(2);
        if (watcher != Watcher.SAME_BOT) {
            bot.dieAndReturn();
        }

        assertThat(watch())
                .isNotEmpty()
                .allSatisfy(alarm -> assertThat(alarm)
                        .contains("recover cluster from 10.0.1.4")
                        .doesNotContain("10.0.1.3"));
        assertThat(bot.answer("alice", "diagnose"))
                .contains("recover cluster from 10.0.1.4")
                .doesNotContain("10.0.1.3");
        assertThat(runs("recover cluster from 10.0.1.4").text()).contains("3 of 3 members up");
    }

    @Test
    void a_retired_host_is_advised_neither_as_a_member_nor_as_a_spare() throws InterruptedException {
        restartWith(3, 1);
        var _ = runs(MOVE);
        assertThat(watch()).isEmpty();
        assertThat(bot.answer("alice", "diagnose")).doesNotContain("10.0.1.3");

        bot.cluster.powerOff(1);
        assertThat(bot.answer("alice", "diagnose"))
                .contains("remove member 10.0.1.1")
                .doesNotContain("10.0.1.3");
    }

    @Test
    void a_retired_host_can_be_added_again() throws InterruptedException {
        var _ = runs(MOVE);
        var _ = runs("move member 10.0.1.4 to 10.0.1.3");

        assertThat(endpoints()).contains("10.0.1.3").doesNotContain("10.0.1.4");
    }

    @Test
    void the_cluster_is_still_seen_when_no_configured_endpoint_is_left() throws InterruptedException {
        restartWith(3, 3);
        for (var old = 1; old <= 3; old++) {
            var _ = runs("move member 10.0.1." + old + " to 10.0.1." + (old + 3));
            bot.cluster.powerOff(old);
        }
        bot.dieAndReturn();

        assertThat(watch()).isEmpty();
        assertThat(bot.answer("alice", "diagnose")).contains("3 of 3").doesNotContain("Most members", "10.0.1.1");
    }

    @Test
    void members_that_were_removed_by_hand_do_not_count_in_an_outage() throws InterruptedException {
        restartWith(5, 0);
        bot.leads(1);
        for (var number : List.of(4, 5)) {
            bot.cluster.powerOff(number);
            var _ = bot.cluster.call(new EtcdCall.Remove(bot.cluster.memberOn(number)), url(1), Duration.ofSeconds(1));
        }
        assertThat(watch()).isEmpty();

        bot.cluster.kill(2);
        bot.cluster.kill(3);
        assertThat(watch())
                .isNotEmpty()
                .allSatisfy(alarm ->
                        assertThat(alarm).contains("start member 10.0.1.2").doesNotContain("10.0.1.4", "10.0.1.5"));
    }

    @Test
    void a_cluster_that_was_shrunk_to_one_member_on_purpose_misses_nobody() throws InterruptedException {
        var _ = runs("remove member 10.0.1.3");
        var _ = runs("remove member 10.0.1.2");

        assertThat(bot.answer("alice", "diagnose")).doesNotContain("Most members", "add member");
    }

    @Test
    void lost_members_are_missed_until_others_have_taken_their_place() throws InterruptedException {
        bot.cluster.powerOff(2);
        bot.cluster.powerOff(3);
        var _ = runs("recover cluster from 10.0.1.1 lost 10.0.1.2,10.0.1.3");
        assertThat(bot.answer("alice", "diagnose")).contains("Most members are gone");

        var _ = runs("add members 10.0.1.4,10.0.1.5");
        assertThat(bot.answer("alice", "diagnose")).contains("3 of 3").doesNotContain("10.0.1.2", "10.0.1.3");
    }

    @Test
    void a_member_that_is_down_keeps_its_endpoint() throws InterruptedException {
        bot.cluster.powerOff(3);
        assertThat(watch()).isNotEmpty();

        assertThat(endpoints()).contains("10.0.1.1", "10.0.1.2", "10.0.1.3");
    }

    @Test
    void the_last_copy_on_a_retired_host_can_be_recovered_without_an_edit() throws InterruptedException {
        bot.interceptor.before("Remove", () -> IntStream.range(0, 10).forEach(_ -> bot.cluster.write()));
        var _ = runs(MOVE);
        List.of(1, 2, 4).forEach(bot.cluster::kill);
        List.of(1, 2, 4).forEach(bot.cluster::wipeMemberData);

        assertThat(bot.answer("alice", "diagnose"))
                .containsSubsequence("mv -nT /var/lib/etcd2/member." + SUFFIX, "recover cluster from 10.0.1.3");

        var _ = bot.cluster.execute(
                new Action.PutBack(new Address("10.0.1.3"), "/var/lib/etcd2", SUFFIX), Duration.ZERO);
        assertThat(runs("recover cluster from 10.0.1.3").text()).contains("1 of 1 member up");
    }

    @Test
    void an_edit_of_the_endpoints_is_a_new_beginning() throws InterruptedException {
        var _ = runs(MOVE);
        configure(List.of(url(1), url(2), url(5)), List.of());

        assertThat(endpoints()).contains("10.0.1.5").doesNotContain("10.0.1.4");
    }

    @Test
    void a_member_on_a_host_that_has_left_the_configuration_is_named_and_not_asked() throws InterruptedException {
        var _ = runs(MOVE);
        configure(List.of(url(1), url(2), url(3)), List.of());

        assertThat(endpoints()).doesNotContain("10.0.1.4");
        assertThat(bot.answer("alice", "diagnose"))
                .contains("10.0.1.4 is a member, but it is not in my configuration", "--add-host 10.0.1.4");
    }

    private void restartWith(int members, int spares) {
        bot.close();
        bot = start(members, spares);
    }

    private void configure(List<Url> endpoints, List<Address> hosts) {
        var inventory = new Inventory(bot.watched().inventory().name(), endpoints, hosts, bot.rooms);
        bot.entries = ports -> List.of(new TestCluster(inventory, ports.etcd(), ports.hosts()));
        bot.dieAndReturn();
    }

    private Notice runs(String ask) throws InterruptedException {
        var told = bot.told();
        bot.runs(ask);
        var done = bot.awaitsAfter(told, RunState.DONE);
        return done;
    }

    private String endpoints() throws InterruptedException {
        return bot.answer("alice", "clusters");
    }

    /// Lets two minutes pass, and returns the alarms of that time.
    private List<String> watch() throws InterruptedException {
        var before = bot.chat.told().size();
        for (var round = 0; round < 12; round++) {
            bot.clock.advance(WatchSettings.DEFAULT_INTERVAL);
            bot.engine().watch().runOneRound();
        }
        return bot.chat.told().stream()
                .skip(before)
                .filter(told -> told.notice() instanceof Notice.Incident)
                .map(told -> told.notice().text())
                .toList();
    }

    private static Url url(int number) {
        return new Url("http", "10.0.1." + number, 2379);
    }
}
