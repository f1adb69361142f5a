package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A check that was not made gives no assurance, and stops nothing.
final class AssurancesTest {
    private static final String REPLACE = "replace member 10.0.1.2";

    @Test
    void equal_hashes_give_the_assurance() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            assertThat(replaceMember(bot)).contains("All members hold the same data.");
        }
    }

    @Test
    void without_hashes_the_run_finishes_and_says_that_it_has_not_compared() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            var etcd = new ForwardingEtcd() {
                @Override
                public EtcdPort etcd() {
                    return bot.interceptor;
                }

                @Override
                public DataHash readHash(Url endpoint, long revision, Duration deadline) {
                    return new DataHash.Unable("its etcd cannot hash its keys");
                }
            };
            bot.entries = entry -> List.of(new TestCluster(entry.inventory(), etcd, entry.hosts()));
            bot.dieAndReturn();

            assertThat(replaceMember(bot))
                    .contains("data could not be compared")
                    .doesNotContain("same data");
            assertThat(bot.answer("alice", "brief"))
                    .contains("data could not be compared")
                    .doesNotContain("same data");
        }
    }

    @Test
    void the_hidden_keys_of_etcd_2_are_not_called_equal() throws InterruptedException {
        try (var bot = startWithEtcd2()) {
            assertThat(replaceMember(bot))
                    .contains("Hidden keys were not compared")
                    .doesNotContain("same data");
        }
    }

    @Test
    void a_restart_of_etcd_2_announces_no_backup() throws InterruptedException {
        try (var bot = startWithEtcd2()) {
            assertThat(bot.answer("alice", "restart members"))
                    .contains("stop the leader")
                    .doesNotContain("etcdctl backup");
        }
    }

    @Test
    void the_writes_of_a_stopped_etcd_2_are_not_called_safe_if_no_other_log_shows_them() throws InterruptedException {
        try (var bot = startWithEtcd2()) {
            bot.entries =
                    cluster -> List.of(new TestCluster(cluster.inventory(), cluster.etcd(), new ForwardingHosts() {
                        @Override
                        public HostPort hosts() {
                            return bot.interceptor;
                        }

                        @Override
                        public Shared hasWalEntry(
                                Address host, String dataDirectory, LogEntry entry, Duration deadline) {
                            return Shared.UNKNOWN;
                        }
                    }));
            bot.dieAndReturn();
            bot.answer("alice", "health");
            bot.cluster.kill(2);

            assertThat(bot.answer("alice", "health")).contains("I have not checked for lost writes.");
            assertThat(bot.answer("alice", REPLACE))
                    .contains("I could not compare its writes", "I cannot confirm that the cluster has the last writes")
                    .doesNotContain("has all of its writes", "loses no data", "keeps its data");
        }
    }

    private static TestBot startWithEtcd2() {
        return new TestBot(new SimulatedCluster.Size(3, 0, 0), "2.3.8");
    }

    private static String replaceMember(TestBot bot) throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        bot.runs(REPLACE);
        return bot.awaits(RunState.DONE).text();
    }
}
