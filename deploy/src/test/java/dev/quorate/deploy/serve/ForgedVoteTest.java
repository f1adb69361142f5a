package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.postgres.PostgresServer;
import dev.quorate.deploy.serve.ServedBot.Choices;
import dev.quorate.deploy.wiring.SystemClock;
import dev.quorate.store.PostgresqlAuditRecord;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Somebody who owns the database of several bots votes by writing a row into it.
@Tag("slow")
@Tag("programs")
final class ForgedVoteTest {
    private static final Choices CHOICES = new Choices("5m", "\"console:ops\"", "");

    @TempDir
    Path folder;

    @Test
    void a_vote_that_is_written_into_the_database_counts_as_nobodys_and_the_room_is_told_once() {
        var cluster = new SimulatedCluster(new ClusterName("lab"), 3, new SystemClock());
        cluster.wipeMemberData(2);
        try (var database = PostgresServer.in(folder);
                var bot = new ServedBot(folder.resolve("ada"), database, CHOICES, cluster, cluster)) {
            Await.until("a leader", () -> bot.leadership() == 1);
            try (var record = database.reading()) {
                bot.says("alice", "replace member 10.0.1.2 because its disk died");
                Await.until("a plan", () -> !record.runs().isEmpty());
                write(database, "x1", newest(record).digest().brief());
                write(database, "x2", newest(record).digest().brief());
                Await.until("a word about it", () -> told(record) > 0);
                bot.says("bob", "status").awaits("an answer", () -> told(record) > 0);
                assertThat(told(record)).isEqualTo(1);
                assertThat(newest(record).state()).isEqualTo(RunState.WAITING);
                assertThat(newest(record).votes()).isEmpty();
                assertThat(cluster.acts()).isEmpty();
            }
        }
    }

    private static RunProgress newest(PostgresqlAuditRecord record) {
        return RunProgress.of(record.entries(record.runs().getFirst()));
    }

    private static void write(PostgresServer database, String id, String plan) {
        database.sql("""
            insert into delivery (chat, id, number, kept_millis, stage, account_chat, account_id, room, thread, manner,
                said)
            select 'console', '%s', coalesce(max(number), 0) + 1, 1900000000000, 'kept', 'unix', 'bob', 'console:ops', '%s',
                'addressed', 'approve %s' from delivery\
            """.formatted(id, id, plan));
    }

    /// What other consoles read.
    private static long told(PostgresqlAuditRecord record) {
        return record.outbox().pending("console", 0, 1000).stream()
                .filter(entry -> entry.outgoing().notice().text().contains("has an entry without a valid signature"))
                .count();
    }
}
