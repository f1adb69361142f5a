package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.port.store.Store;
import dev.quorate.runbooks.stage.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The members change, and nobody edits `endpoints`.
@Tag("slow")
final class KnownMembersTest {
    private static final String SUFFIX = "quorate-20261122T021140Z";

    private UneditedBot site = new UneditedBot(3, 2);

    enum Watcher {
        SAME_BOT,
        RESTARTED_BOT,
        STANDBY
    }

    @AfterEach
    void close() {
        site.close();
    }

    @ParameterizedTest
    @EnumSource
    void an_outage_after_a_move_is_seen_through_the_new_member(Watcher watcher) throws InterruptedException {
        assertThat(site.runs(UneditedBot.MOVE)).doesNotContain("`endpoints`");
        site.cluster.powerOff(3);
        if (watcher == Watcher.STANDBY) {
            var shared = site.bot.journal.toStore();
            var folder = new MemoryAuditRecord().toStore().revisions();
            site.bot.configuration.store(new Store(
                    shared.auditRecord(),
                    shared.outbox(),
                    shared.inbox(),
                    Disk.UNLIMITED,
                    HostOutputSpool.NONE,
                    folder,
                    shared.incidents()));
        }
        site.cluster.wipeMemberData(1);
        site.cluster.wipeMemberData(2);
        if (watcher != Watcher.SAME_BOT) {
            site.start();
        }

        assertThat(site.watch())
                .isNotEmpty()
                .allSatisfy(alarm -> assertThat(alarm)
                        .contains("recover cluster from 10.0.1.4")
                        .doesNotContain("10.0.1.3"));
        assertThat(site.ask("diagnose"))
                .contains("recover cluster from 10.0.1.4")
                .doesNotContain("10.0.1.3");
        assertThat(site.runs("recover cluster from 10.0.1.4")).contains("3 of 3 members up");
    }

    @Test
    void a_retired_host_is_advised_neither_as_a_member_nor_as_a_spare() throws InterruptedException {
        restartWith(3, 1);
        var _ = site.runs(UneditedBot.MOVE);
        assertThat(site.watch()).isEmpty();
        assertThat(site.ask("diagnose")).doesNotContain("10.0.1.3");

        site.cluster.powerOff(1);
        assertThat(site.ask("diagnose")).contains("remove member 10.0.1.1").doesNotContain("10.0.1.3");
    }

    @Test
    void a_retired_host_can_be_added_again() throws InterruptedException {
        var _ = site.runs(UneditedBot.MOVE);
        var _ = site.runs("move member 10.0.1.4 to 10.0.1.3");

        assertThat(endpoints()).contains("10.0.1.3").doesNotContain("10.0.1.4");
    }

    @Test
    void the_cluster_is_still_seen_when_no_configured_endpoint_is_left() throws InterruptedException {
        restartWith(3, 3);
        for (var old = 1; old <= 3; old++) {
            var _ = site.runs("move member 10.0.1." + old + " to 10.0.1." + (old + 3));
            site.cluster.powerOff(old);
        }
        site.start();

        assertThat(site.watch()).isEmpty();
        assertThat(site.ask("diagnose")).contains("3 of 3").doesNotContain("Most members", "10.0.1.1");
    }

    @Test
    void members_that_were_removed_by_hand_do_not_count_in_an_outage() throws InterruptedException {
        restartWith(5, 0);
        site.bot.leads(1);
        for (var number : List.of(4, 5)) {
            site.cluster.powerOff(number);
            var _ = site.cluster.call(
                    new EtcdCall.Remove(site.cluster.memberOn(number)), url(1), Duration.ofSeconds(1));
        }
        assertThat(site.watch()).isEmpty();

        site.cluster.kill(2);
        site.cluster.kill(3);
        assertThat(site.watch())
                .isNotEmpty()
                .allSatisfy(alarm ->
                        assertThat(alarm).contains("start member 10.0.1.2").doesNotContain("10.0.1.4", "10.0.1.5"));
    }

    @Test
    void a_cluster_that_was_shrunk_to_one_member_on_purpose_misses_nobody() throws InterruptedException {
        var _ = site.runs("remove member 10.0.1.3");
        var _ = site.runs("remove member 10.0.1.2");

        assertThat(site.ask("diagnose")).doesNotContain("Most members", "add member");
    }

    @Test
    void lost_members_are_missed_until_others_have_taken_their_place() throws InterruptedException {
        site.cluster.powerOff(2);
        site.cluster.powerOff(3);
        var _ = site.runs("recover cluster from 10.0.1.1 lost 10.0.1.2,10.0.1.3");
        assertThat(site.ask("diagnose")).contains("Most members are gone");

        var _ = site.runs("add members 10.0.1.4,10.0.1.5");
        assertThat(site.ask("diagnose")).contains("3 of 3").doesNotContain("10.0.1.2", "10.0.1.3");
    }

    @Test
    void a_member_that_is_down_keeps_its_endpoint() throws InterruptedException {
        site.cluster.powerOff(3);
        assertThat(site.watch()).isNotEmpty();

        assertThat(endpoints()).contains("10.0.1.1", "10.0.1.2", "10.0.1.3");
    }

    @Test
    void the_last_copy_on_a_retired_host_can_be_recovered_without_an_edit() throws InterruptedException {
        site.bot.interceptor.before("Remove", () -> IntStream.range(0, 10).forEach(_ -> site.cluster.write()));
        var _ = site.runs(UneditedBot.MOVE);
        List.of(1, 2, 4).forEach(site.cluster::kill);
        List.of(1, 2, 4).forEach(site.cluster::wipeMemberData);

        assertThat(site.ask("diagnose"))
                .containsSubsequence("mv -nT /var/lib/etcd2/member." + SUFFIX, "recover cluster from 10.0.1.3");

        var _ = site.cluster.execute(
                new Action.PutBack(new Address("10.0.1.3"), "/var/lib/etcd2", SUFFIX), Duration.ZERO);
        assertThat(site.runs("recover cluster from 10.0.1.3")).contains("1 of 1 member up");
    }

    @Test
    void an_edit_of_the_endpoints_is_a_new_beginning() throws InterruptedException {
        var _ = site.runs(UneditedBot.MOVE);
        configure(List.of(url(1), url(2), url(5)), List.of());

        assertThat(endpoints()).contains("10.0.1.5").doesNotContain("10.0.1.4");
    }

    @Test
    void a_member_on_a_host_that_has_left_the_configuration_is_named_and_not_asked() throws InterruptedException {
        var _ = site.runs(UneditedBot.MOVE);
        configure(List.of(url(1), url(2), url(3)), List.of());

        assertThat(endpoints()).doesNotContain("10.0.1.4");
        assertThat(site.ask("diagnose"))
                .contains("10.0.1.4 is a member, but it is not in my configuration", "--add-host 10.0.1.4");
    }

    private void restartWith(int members, int spares) {
        site.close();
        site = new UneditedBot(members, spares);
    }

    private void configure(List<Url> endpoints, List<Address> hosts) {
        var inventory = Inventory.of(site.bot.watched().inventory().name(), endpoints, hosts, site.bot.rooms);
        site.bot.entries = ports -> List.of(new TestCluster(inventory, ports.etcd(), ports.hosts()));
        site.start();
    }

    private String endpoints() throws InterruptedException {
        return site.ask("clusters");
    }

    private static Url url(int number) {
        return new Url("http", "10.0.1." + number, 2379);
    }
}
