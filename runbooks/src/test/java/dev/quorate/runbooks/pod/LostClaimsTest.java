package dev.quorate.runbooks.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.PodBot;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Two pods of three get new claims.
class LostClaimsTest {
    private static final String RECOVER = "recover cluster from etcd-1";

    private final RebuildStage stage = new RebuildStage(3);
    private final PodBot bot = stage.bot;

    @AfterEach
    void close() {
        stage.close();
    }

    /// From pods that still terminate to a cluster that they have formed.
    @ParameterizedTest
    @ValueSource(ints = {0, 2, 4, 8, 20, 200})
    void the_answer_begins_with_the_holds(int seconds) throws InterruptedException {
        stage.pods.useProbesThatNeedQuorum();
        loseClaims(seconds);

        assertHoldsComeFirst(bot.answer("alice", "health"));
        assertHoldsComeFirst(bot.answer("alice", "diagnose"));
        holdAndRecover();
    }

    @Test
    void after_a_restore_the_empty_pods_are_held_while_they_serve() throws InterruptedException {
        stage.saveSnapshot();
        stage.run("restore cluster from latest", RunState.DONE);
        stage.write();
        bot.answer("alice", "health");
        // The empty pods get no answer from the survivor, and form a cluster.
        bot.cluster.freeze(2);
        loseClaims(20);
        bot.cluster.thaw(2);

        var answer = bot.answer("alice", "diagnose");

        assertHoldsComeFirst(answer);
        assertThat(answer).contains("is split").endsWith(RECOVER);
        holdAndRecover();
        assertThat(stage.remarks()).anyMatch(remark -> remark.contains("may have served clients as an empty cluster"));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void a_claim_is_new_although_the_cluster_has_served_once_more_after_it_was_made(int seconds)
            throws InterruptedException {
        stage.pods.deleteClaim(0);
        stage.pods.evict(0);
        stage.pods.kill(0);
        pass(seconds);

        loseClaims(0, List.of(2));

        assertHoldsComeFirst(bot.answer("alice", "diagnose"));
    }

    @Test
    void a_pod_that_runs_under_a_removed_id_is_held_with_the_empty_one() throws InterruptedException {
        stage.pods.removeMember(2);
        pass(20);
        stage.pods.wipe(0);
        pass(20);

        assertHoldsComeFirst(bot.answer("alice", "diagnose"));
        holdAndRecover();
    }

    @Test
    void any_other_question_gets_the_holds_and_the_recovery() throws InterruptedException {
        loseClaims(20);

        for (var question : List.of("members", "snapshots", "space", "what does this mean for Patroni?")) {
            assertThat(bot.answer("alice", question)).as(question).containsSubsequence(PodTemplate.HELD_IMAGE, RECOVER);
        }
    }

    @Test
    void members_whose_claims_a_repair_has_replaced_are_not_held_after_a_crash() throws InterruptedException {
        loseClaims(20);
        holdAndRecover();
        bot.answer("alice", "health");

        stage.pods.evict(0);
        stage.pods.evict(2);
        pass(3);

        assertThat(bot.answer("alice", "diagnose")).contains("without quorum").doesNotContain(PodTemplate.HELD_IMAGE);
    }

    @Test
    void when_all_claims_are_new_the_holds_are_followed_by_a_restore() throws InterruptedException {
        stage.saveSnapshot();
        loseClaims(200, List.of(0, 1, 2));

        assertThat(bot.answer("alice", "diagnose"))
                .containsSubsequence("Run this now, unless", "kubectl get pv/", "If not:", "restore cluster from");
        List.of(0, 1, 2).forEach(stage.pods::hold);
        bot.waitAWhile();

        assertThat(bot.answer("alice", "diagnose"))
                .containsSubsequence("kubectl get pv/", "If not:", "restore cluster from")
                .doesNotContain("recover cluster");
        stage.run("restore cluster from latest", RunState.DONE);
        stage.assertServesAllWrites(3);
    }

    private void loseClaims(int seconds) throws InterruptedException {
        loseClaims(seconds, List.of(0, 2));
    }

    private void loseClaims(int seconds, List<Integer> ordinals) throws InterruptedException {
        bot.answer("alice", "health");
        pass(1);
        for (var ordinal : ordinals) {
            stage.pods.deleteClaim(ordinal);
            stage.pods.evict(ordinal);
            stage.pods.kill(ordinal);
        }
        pass(seconds);
    }

    private void pass(int seconds) {
        for (var second = 0; second < seconds; second++) {
            bot.clock.advance(Duration.ofSeconds(1));
            stage.pods.advance();
        }
    }

    private static void assertHoldsComeFirst(String answer) {
        var opening = answer.substring(0, answer.indexOf("\n\n")).lines().toList();
        assertThat(opening.get(1)).as(answer).contains("Run this now");
        assertThat(opening)
                .as(answer)
                .filteredOn(line -> line.contains(PodTemplate.HELD_IMAGE))
                .anyMatch(line -> line.contains("etcd-0"))
                .anyMatch(line -> line.contains("etcd-2"));
    }

    private void holdAndRecover() throws InterruptedException {
        pass(4);
        stage.pods.hold(0);
        stage.pods.hold(2);
        bot.waitAWhile();
        assertThat(bot.answer("alice", "diagnose")).contains(RECOVER).doesNotContain("Run this now");
        stage.run(RECOVER, RunState.DONE);
        stage.assertServesAllWrites(3);
    }
}
