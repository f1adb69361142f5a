package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotLogin;
import dev.quorate.core.plan.Action;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A restore of a snapshot whose users are not those of the cluster.
@Tag("slow")
class LoginAfterRestoreTest {
    private static final String RESTORE = "restore cluster from latest because it is time";

    private final TestBot bot = new TestBot(new SimulatedCluster.Size(5, 0, 0), "3.6.7");

    @BeforeEach
    void save() throws InterruptedException {
        bot.runs("save snapshot");
        bot.outcome();
        bot.clock.pause(Duration.ofMinutes(5));
    }

    @AfterEach
    void close() {
        bot.close();
    }

    @ParameterizedTest
    @EnumSource
    void a_restore_that_locks_the_bot_out_starts_all_members(SnapshotLogin.Cause cause) throws InterruptedException {
        bot.interceptor.snapshotLogin = new SnapshotLogin.Fails(cause, "quorate");
        // A password is only checked with a quorum.
        bot.interceptor.before(
                "Start",
                () -> bot.interceptor.denies = view ->
                        cause == SnapshotLogin.Cause.NO_CREDENTIALS || view.reading() instanceof EndpointView.Current);
        var told = bot.told();
        bot.approve(bot.plan(RESTORE));

        assertThat(bot.outcomeAfter(told).text())
                .startsWith("done: ")
                .contains("passwords of the snapshot")
                .doesNotContain(" of 0 members");
        assertThat(bot.answer("alice", "diagnose")).contains("passwords of that snapshot");
        bot.interceptor.denies = _ -> false;
        assertThat(bot.answer("alice", "health")).contains("5 of 5 members");
    }

    @Test
    void the_card_warns_of_another_password() throws InterruptedException {
        assertThat(card(new SnapshotLogin.Fails(SnapshotLogin.Cause.OTHER_PASSWORD, "quorate")))
                .contains("locks me out", "a different password for my user quorate");
    }

    @Test
    void a_snapshot_from_before_auth_enable_is_restored_from_a_copy_with_the_login() throws InterruptedException {
        assertThat(card(new SnapshotLogin.NotNeeded(true)))
                .contains("a copy with authentication on", "Compare the data");
        assertThat(sentFiles()).hasSize(5).allMatch(path -> path.contains(Snapshot.RESTORE_COPY_PREFIX));
    }

    @Test
    void the_login_is_remembered_when_the_disks_die_and_the_bot_restarts() throws InterruptedException {
        bot.interceptor.snapshotLogin = new SnapshotLogin.NotNeeded(false);
        bot.interceptor.loginRequired = Optional.of(true);
        bot.answer("alice", "health");
        bot.interceptor.loginRequired = Optional.of(false);
        IntStream.rangeClosed(1, 5).forEach(bot.cluster::wipeMemberData);
        bot.dieAndReturn();

        bot.runs(RESTORE);

        bot.awaits(RunState.DONE);
        assertThat(sentFiles()).hasSize(5).allMatch(path -> path.contains(Snapshot.RESTORE_COPY_PREFIX));
    }

    @Test
    void a_login_that_people_have_turned_off_stays_off() throws InterruptedException {
        bot.interceptor.loginRequired = Optional.of(true);
        bot.answer("alice", "health");
        bot.interceptor.loginRequired = Optional.of(false);

        assertThat(card(new SnapshotLogin.NotNeeded(false))).doesNotContain("Authentication");
        assertThat(sentFiles()).hasSize(5).noneMatch(path -> path.contains(Snapshot.RESTORE_COPY_PREFIX));
    }

    private List<String> sentFiles() {
        return bot.newestRun()
                .plan()
                .actions(Action.SendSnapshot.class)
                .map(Action.SendSnapshot::fileName)
                .toList();
    }

    @Test
    void the_card_says_from_when_the_users_are() throws InterruptedException {
        assertThat(card(new SnapshotLogin.Works()))
                .contains(
                        "Compare the data", "Users, passwords and roles go back to the snapshot of 2026-11-22 02:11:40")
                .doesNotContain("locks me out", "Authentication");
    }

    @Test
    void a_cluster_without_authentication_has_no_users_to_warn_of() throws InterruptedException {
        assertThat(card(new SnapshotLogin.NotNeeded(false)))
                .contains("Compare the data")
                .doesNotContain("password");
    }

    private String card(SnapshotLogin login) throws InterruptedException {
        bot.interceptor.snapshotLogin = login;
        return bot.answer("alice", RESTORE);
    }
}
