package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.Inventory;
import dev.quorate.runbooks.stage.TestCluster;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A second accident, after which the stored list of members is wrong or is all that there is.
@Tag("slow")
final class SecondAccidentAfterMoveTest {
    @AutoClose
    private final UneditedBot site = new UneditedBot();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_retired_host_that_has_rejoined_unseen_must_be_declared_lost(boolean doesSurvivorRun)
            throws InterruptedException {
        var _ = site.runs(UneditedBot.MOVE);
        site.changeUnseen("move member 10.0.1.4 to 10.0.1.3");
        site.bot.leads(2);
        site.cluster.kill(1);
        site.write(30);
        site.cluster.powerOff(3);
        site.cluster.wipeMemberData(2);
        if (doesSurvivorRun) {
            site.cluster.revive(1);
        }
        site.start();
        assertThat(site.cluster.writesOn(3).size() - site.cluster.writesOn(1).size())
                .as("premise")
                .isGreaterThanOrEqualTo(30);

        var diagnosis = site.ask("diagnose");
        var answer = site.ask("recover cluster from 10.0.1.1 because the quorum is lost");

        assertThat(answer).doesNotContain("is waiting").contains("lost 10.0.1.3");
        assertThat(diagnosis).doesNotContain("I know of no safe repair");
    }

    @Test
    void old_disks_with_the_old_member_list_do_not_retire_the_host_with_the_newest_data() throws InterruptedException {
        site.machines.copyDisks();
        var _ = site.runs(UneditedBot.MOVE);
        site.write(30);
        var _ = site.watch();
        site.cluster.powerOff(4);
        List.of(1, 2).forEach(site.machines::putOldDiskBack);
        List.of(1, 2).forEach(site.cluster::revive);

        assertThat(site.watch()).isNotEmpty();
        assertThat(site.ask("diagnose")).doesNotContain("is healthy").contains("10.0.1.4");
        assertThat(site.ask("clusters")).contains("10.0.1.4");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100})
    void the_lost_majority_returns_while_those_in_its_place_are_off(int writesToOldMajority)
            throws InterruptedException {
        site.cluster.powerOff(2);
        site.cluster.powerOff(3);
        var _ = site.runs("recover cluster from 10.0.1.1 lost 10.0.1.2,10.0.1.3");
        var _ = site.runs("add members 10.0.1.4,10.0.1.5");
        var _ = site.watch();
        site.write(30);
        var _ = site.watch();
        List.of(1, 4, 5).forEach(site.cluster::powerOff);
        site.cluster.powerOn(2);
        site.cluster.powerOn(3);
        site.write(writesToOldMajority);
        site.start();

        assertThat(site.watch()).isNotEmpty();
        assertThat(site.ask("diagnose")).doesNotContain("is healthy", "I see no lost writes");
        assertThat(site.ask("clusters")).contains("10.0.1.4", "10.0.1.5");
    }

    @Test
    void a_tidied_configuration_does_not_lose_the_new_member_in_an_outage() throws InterruptedException {
        var _ = site.runs(UneditedBot.MOVE);
        var old = site.bot.entries.apply(site.bot.watched()).getFirst().inventory();
        var tidied = Inventory.of(old.name(), old.endpoints().subList(0, 2), old.moreHosts(), old.rooms());
        site.bot.entries = ports -> List.of(new TestCluster(tidied, ports.etcd(), ports.hosts()));
        site.bot.leads(2);
        site.cluster.kill(1);
        site.write(30);
        site.cluster.kill(4);
        site.cluster.wipeMemberData(2);
        site.start();

        assertThat(site.ask("diagnose")).contains("10.0.1.4").doesNotContain("from 10.0.1.1");
    }
}
