package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.run.HaltCode;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A script learns from a code why the bot has refused or halted.
final class HaltCodesTest {
    private static final String REPLACE = "replace member 10.0.1.2";

    private final TestBot bot = new TestBot(3);

    @AfterEach
    void close() {
        bot.close();
    }

    @Test
    void refused_requests_have_the_code_of_their_reason() throws InterruptedException {
        assertThat(refusalOf("replace member 10.0.1.9")).isEqualTo(RefusalCode.UNKNOWN_MEMBER);
        assertThat(refusalOf(REPLACE)).isEqualTo(RefusalCode.MEMBER_RUNNING);
        bot.cluster.kill(2);
        assertThat(refusalOf("restart member 10.0.1.3")).isEqualTo(RefusalCode.QUORUM_AT_RISK);
        bot.cluster.kill(3);
        assertThat(refusalOf(REPLACE)).isEqualTo(RefusalCode.NO_QUORUM);
    }

    @Test
    void a_vote_for_one_s_own_plan_needs_a_second_person() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        bot.says("alice", "approve " + bot.plan(REPLACE));

        var vote = (Notice.VoteCast) bot.awaitNotice(Notice.VoteCast.class::isInstance);

        assertThat(vote.code()).isEqualTo(RefusalCode.SECOND_PERSON_NEEDED);
    }

    @Test
    void a_plan_is_void_because_the_cluster_has_changed() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        var plan = bot.plan(REPLACE + " because it is time");
        bot.cluster.kill(3);
        bot.approve(plan);

        assertThat(haltIn(RunState.VOID)).contains(HaltCode.CLUSTER_CHANGED);
    }

    @Test
    void an_action_that_etcd_refuses() throws InterruptedException {
        replaceWhileAnAddGets(() -> new CallOutcome.Refused("permission denied"));

        assertThat(haltIn(RunState.NEEDS_PERSON)).contains(HaltCode.ACTION_REFUSED);
    }

    @Test
    void an_action_whose_answer_is_always_lost() throws InterruptedException {
        replaceWhileAnAddGets(() -> new CallOutcome.Unknown("timeout"));

        assertThat(haltIn(RunState.NEEDS_PERSON)).contains(HaltCode.ACTION_WITHOUT_EFFECT);
    }

    @Test
    void a_success_that_no_observation_confirms() throws InterruptedException {
        replaceWhileAnAddGets(() -> new CallOutcome.Done(List.of()));

        assertThat(haltIn(RunState.NEEDS_PERSON)).contains(HaltCode.VERIFICATION_FAILED);
    }

    @Test
    void a_bug() throws InterruptedException {
        replaceWhileAnAddGets(() -> {
            throw new IllegalStateException("planted");
        });

        assertThat(haltIn(RunState.NEEDS_PERSON)).contains(HaltCode.INTERNAL_ERROR);
    }

    @Test
    void a_run_that_is_done_has_no_code() throws InterruptedException {
        bot.cluster.wipeMemberData(2);
        bot.runs(REPLACE);

        assertThat(haltIn(RunState.DONE)).isEmpty();
    }

    private void replaceWhileAnAddGets(Supplier<CallOutcome> answer) throws InterruptedException {
        var etcd = new ForwardingEtcd() {
            @Override
            public EtcdPort etcd() {
                return bot.interceptor;
            }

            @Override
            public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
                return call instanceof EtcdCall.Add ? answer.get() : etcd().call(call, via, deadline);
            }
        };
        bot.entries = entry -> List.of(new TestCluster(entry.inventory(), etcd, entry.hosts()));
        bot.dieAndReturn();
        bot.cluster.wipeMemberData(2);
        bot.runs(REPLACE);
    }

    private RefusalCode refusalOf(String words) throws InterruptedException {
        return ((Notice.Refused) bot.reply("alice", words)).refusal().code();
    }

    private Optional<HaltCode> haltIn(RunState state) throws InterruptedException {
        return ((Notice.RunChanged) bot.awaits(state)).halt();
    }
}
