package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ElectionDuringRunTest {
    private final AtomicReference<Instant> electedAt = new AtomicReference<>(Instant.EPOCH);

    @ParameterizedTest
    @CsvSource({"8, done:", "600, needs a person:"})
    void a_step_waits_for_an_election_but_not_for_ever(int seconds, String outcome) throws InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.entries =
                    entry -> List.of(new TestCluster(entry.inventory(), new Leaderless(bot, electedAt), entry.hosts()));
            bot.dieAndReturn();
            var wiped = bot.following();
            bot.cluster.wipeMemberData(wiped);
            bot.interceptor.before("Fence", () -> electedAt.set(bot.clock.now().plusSeconds(seconds)));
            bot.runs("replace member 10.0.1." + wiped);

            assertThat(bot.outcome().text()).startsWith(outcome);
        }
    }

    /// The members have just read through the quorum, and then name no leader.
    private record Leaderless(TestBot bot, AtomicReference<Instant> until) implements ForwardingEtcd {
        @Override
        public EtcdPort etcd() {
            return bot.interceptor;
        }

        @Override
        public EndpointView observe(Url endpoint, Duration deadline) {
            var view = etcd().observe(endpoint, deadline);
            if (!(view instanceof EndpointView.Answered answered)
                    || !bot.clock.now().isBefore(until.get())) {
                return view;
            }
            var was = answered.status();
            var status = was.withLeader(MemberId.NOBODY).withV2(V2Store.OFF);
            return new EndpointView.Answered(endpoint, answered.evidence(), status, answered.reading());
        }
    }
}
