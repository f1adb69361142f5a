package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.ByName;
import dev.quorate.runbooks.stage.TestBot;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The configuration has DNS names, and the members advertise addresses.
final class OtherNamesTest {
    private final TestBot bot = new TestBot(new SimulatedCluster.Size(3, 0, 1));

    @AfterEach
    void ends() {
        bot.close();
    }

    private ByName configured(String... moreHosts) {
        var entry = new ByName(
                "prod-eu", List.of("etcd1.corp.test", "etcd2.corp.test", "ETCD3.corp.test"), List.of(moreHosts));
        bot.entries = real -> List.of(entry.before(real));
        bot.dieAndReturn();
        return entry;
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.1.2", "etcd2.corp.test", "Etcd2"})
    void a_member_that_was_dead_at_the_start_is_replaced_by_any_of_its_names(String word) throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        configured();

        bot.runs("replace member " + word);

        assertThat(bot.outcome().text()).startsWith("done");
        assertThat(bot.cluster.acts()).contains("Fence 10.0.1.2");
    }

    @Test
    void names_that_were_learned_outlast_the_resolver() throws InterruptedException {
        var entry = configured();
        bot.answer("alice", "health");
        entry.resolves = false;
        bot.cluster.powerOff(2);

        assertThat(bot.answer("alice", "health")).contains("10.0.1.2").doesNotContain("I did not ask it");
    }

    @Test
    void a_run_goes_on_after_a_restart_without_dns_while_its_member_is_removed_and_masked()
            throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        var entry = configured();
        bot.interceptor.before("WriteDropIn", () -> bot.stops("bob"));
        bot.runs("replace member etcd2");
        bot.awaits(RunState.STOPPED);
        entry.resolves = false;
        bot.dieAndReturn();

        bot.says("bob", "resume");

        bot.awaits(RunState.DONE);
    }

    @Test
    void a_cluster_in_which_nobody_answers_is_recovered() throws InterruptedException {
        bot.cluster.kill(1);
        bot.cluster.wipeMemberData(2);
        bot.cluster.wipeMemberData(3);
        configured();

        bot.runs("recover cluster from etcd1");

        assertThat(bot.outcome().text()).startsWith("done");
    }

    @Test
    void a_spare_joins_under_the_address_that_it_advertises() throws InterruptedException {
        configured("etcd4");

        bot.runs("add member four at etcd4");

        assertThat(bot.outcome().text()).startsWith("done");
        assertThat(bot.cluster.memberOn(4)).isNotNull();
    }

    @Test
    void a_machine_under_two_names_is_one_host() throws InterruptedException {
        var plain = bot.answer("alice", "health");
        configured("10.0.1.1", "10.0.1.2", "etcd3", "10.0.1.4");

        assertThat(bot.answer("alice", "health")).isEqualTo(plain);
    }
}
