package dev.quorate.runbooks.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.backups.KeptCopies;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.WalResult;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.PlanText;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `recover cluster from X backup DIR` on hosts. The backup has ten writes that the only survivor lacks.
class BackupRecoveryTest {
    private static final String SUFFIX = "quorate-20261122T020000Z";
    private static final String ASK = "recover cluster from 10.0.1.2 backup member." + SUFFIX;

    private final TestBot bot = new TestBot(3);

    @AfterEach
    void close() {
        bot.close();
    }

    private List<Integer> setNewestDataAside(String suffix) throws InterruptedException {
        bot.cluster.kill(1);
        IntStream.range(0, 10).forEach(_ -> bot.cluster.write());
        bot.answer("alice", "health");
        var writes = bot.cluster.writesOn(2);
        bot.cluster.kill(2);
        bot.cluster.wipeMemberData(3);
        setAside(suffix);
        return writes;
    }

    private void setAside(String suffix) {
        var _ = bot.cluster.execute(
                new Action.SetAside(new Address("10.0.1.2"), "/var/lib/etcd2", suffix), Duration.ZERO);
    }

    @Test
    void the_advised_plan_moves_the_backup_into_place_and_all_members_get_its_writes() throws InterruptedException {
        var writes = setNewestDataAside(SUFFIX);
        assertThat(bot.answer("alice", "diagnose")).endsWith(ASK).doesNotContain("mv -");

        bot.runs(ASK);

        assertThat(bot.awaits(RunState.DONE).text()).contains("3 of 3 members up");
        assertThat(bot.cluster.writesOn(1)).containsAll(writes);
        Golden.matches("recover-backup", PlanText.of(bot.newestRun().plan()));
    }

    @Test
    void a_wal_that_was_not_read_in_time_is_not_given_up() throws InterruptedException {
        setNewestDataAside(SUFFIX);
        bot.interceptor.faultyLog = "10.0.1.2:/var/lib/etcd2/member." + SUFFIX;
        bot.interceptor.logFault = _ -> new WalResult.NotRead("it was not read in time");

        assertThat(bot.card("alice", ASK + " because of a test").plan().actions(Action.RestoreData.class))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"damaged", "short", "foreign"})
    void a_backup_with_an_unusable_wal_is_restored_from_its_database(String fault) throws InterruptedException {
        var writes = setNewestDataAside(SUFFIX);
        var stranger = new WalIdentity(new MemberId(7), new ClusterId(7));
        bot.interceptor.faultyLog = "10.0.1.2:/var/lib/etcd2/member." + SUFFIX;
        bot.interceptor.logFault = read -> switch (fault) {
            case "damaged" -> new WalResult.Damaged("a checksum is wrong", read.database(), read.v2());
            case "short" -> new WalResult.Read(new LogEnd(1, 1, 1, 1, true), read.database(), read.v2());
            default -> new WalResult.Read(read.end(), read.database().map(one -> one.ownedBy(stranger)), read.v2());
        };

        bot.runs(ASK);

        bot.awaits(RunState.DONE);
        assertThat(bot.newestRun().plan().actions(Action.RestoreData.class))
                .map(Action.RestoreData::snapshotName)
                .containsExactly("member." + SUFFIX + "/snap/db");
        assertThat(bot.cluster.writesOn(2)).containsAll(writes);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_survivor_with_a_damaged_wal_is_restored_from_its_database(boolean isRunning) throws InterruptedException {
        bot.cluster.write();
        bot.answer("alice", "health");
        var writes = bot.cluster.writesOn(1);
        IntStream.of(2, 3).forEach(bot.cluster::wipeMemberData);
        if (!isRunning) {
            bot.cluster.kill(1);
        }
        bot.interceptor.faultyLog = "10.0.1.1:/var/lib/etcd2";
        bot.interceptor.before("RestoreData", () -> bot.interceptor.faultyLog = "");
        assertThat(bot.answer("alice", "diagnose")).contains("recover cluster from 10.0.1.1");

        bot.runs("recover cluster from 10.0.1.1");

        bot.awaits(RunState.DONE);
        assertThat(bot.newestRun().plan().actions(Action.RestoreData.class)).hasSize(1);
        assertThat(bot.cluster.writesOn(1)).containsAll(writes);
    }

    @Test
    void a_backup_from_before_auth_enable_is_refused_with_the_way_that_keeps_the_login() throws InterruptedException {
        bot.interceptor.loginRequired = Optional.of(true);
        bot.interceptor.backupsLackLogin = true;
        setNewestDataAside(SUFFIX);

        assertThat(bot.refusal("alice", ASK + " because I say so"))
                .contains("from before `auth enable`", "restore cluster from recovered-");
        assertThat(bot.answer("alice", "diagnose")).contains("restore cluster from recovered-");
    }

    @Test
    void a_backup_of_a_cluster_that_never_had_a_login_is_recovered() throws InterruptedException {
        bot.interceptor.loginRequired = Optional.of(false);
        bot.interceptor.backupsLackLogin = true;
        setNewestDataAside(SUFFIX);

        bot.runs(ASK);

        bot.awaits(RunState.DONE);
    }

    @Test
    void an_abort_leaves_the_backup_where_it_was() throws InterruptedException {
        setNewestDataAside(SUFFIX);
        bot.interceptor.before("CopyData", () -> bot.stops("alice"));
        bot.runs(ASK);
        bot.awaits(RunState.STOPPED);

        bot.says("alice", "abort");

        assertThat(bot.awaits(RunState.FAILED).text()).endsWith("`" + ASK + "`");
    }

    @Test
    void a_name_that_no_command_can_have_is_advised_in_a_form_that_works() throws InterruptedException {
        var writes = setNewestDataAside("2026-11-22T02:00:00+01:00");
        var ask = "recover cluster from 10.0.1.2 backup member.2026-11-22T02:00:00_01:00";

        assertThat(bot.answer("alice", "diagnose")).contains(ask);
        bot.runs(ask);

        bot.awaits(RunState.DONE);
        assertThat(bot.cluster.writesOn(1)).containsAll(writes);
    }

    @Test
    void data_that_a_recovery_has_displaced_is_not_advised_although_it_is_the_newest() throws InterruptedException {
        setNewestDataAside(SUFFIX + KeptCopies.DISPLACED);

        assertThat(bot.answer("alice", "diagnose")).endsWith("recover cluster from 10.0.1.1");
    }

    @Test
    void an_older_backup_is_refused() throws InterruptedException {
        bot.cluster.kill(2);
        setAside(SUFFIX);
        IntStream.range(0, 10).forEach(_ -> bot.cluster.write());
        bot.cluster.kill(1);
        bot.cluster.wipeMemberData(3);

        assertThat(bot.refusal("alice", ASK + " because I say so")).contains("10.0.1.1 has newer data");
    }

    @Test
    void an_unknown_name_is_refused_with_those_that_exist() throws InterruptedException {
        setNewestDataAside(SUFFIX);

        assertThat(bot.refusal("alice", "recover cluster from 10.0.1.2 backup member.old because I say so"))
                .contains("I found member.quorate-20261122T020000Z there");
    }

    @Test
    void a_cluster_that_has_its_data_is_not_stopped_for_a_backup() throws InterruptedException {
        bot.cluster.kill(2);
        setAside(SUFFIX);

        assertThat(bot.refusal("alice", ASK + " because I say so")).contains("has not lost its quorum");
    }
}
