package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.store.CheckpointRecipients;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.run.Place;
import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.stage.AwayChat;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.store.SqliteAuditRecord;
import dev.quorate.store.table.RecordVerification;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// When a run ends, a checkpoint of the record is posted elsewhere, and the store can be checked against it.
final class WitnessTest {
    private static final Pattern LINE = Pattern.compile(
            "checkpoint ([0-9]+:[0-9a-f]{32}:[0-9a-f]{32}) of the record: run (\\S+) on prod-eu denied, its event 3");

    private final List<String> log = Collections.synchronizedList(new ArrayList<>());

    @TempDir
    Path temporary;

    @Test
    void the_end_of_a_run_is_told_in_the_witness_rooms_and_the_log_with_a_checkpoint_that_fits() throws Exception {
        try (var journal = SqliteAuditRecord.open(temporary.resolve("quorate.db"));
                var bot = start(journal, List.of("console:ops", "console:audit", "slack:C0AUDIT"))) {
            var plan = bot.plan("replace member 10.0.1.2 because its disk died");
            assertThat(log).isEmpty();
            bot.says("bob", "deny " + plan + " because it is alive");
            Await.until("the line in the log, which follows those in all rooms", () -> !log.isEmpty());

            var told = bot.chat.told().stream()
                    .filter(one -> LINE.matcher(one.notice().text()).matches())
                    .toList();
            assertThat(told)
                    .extracting(ScriptedChat.Told::place)
                    .containsExactly(new Place("console:ops", ""), new Place("console:audit", ""));
            var line = told.getFirst().notice().text();
            var outboxEntries = journal.store().outbox().pending("slack", 0, 100);
            assertThat(outboxEntries)
                    .extracting(OutboxEntry::outgoing)
                    .extracting(outboxEntry ->
                            outboxEntry.place() + " " + outboxEntry.notice().text())
                    .containsExactly(new Place("slack:C0AUDIT", "") + " " + line);
            assertThat(log).containsExactly(line);

            var parts = LINE.matcher(line);
            assertThat(parts.matches()).isTrue();
            assertThat(journal.openRuns()).isEmpty();
            assertThat(parts.group(2)).isEqualTo(journal.runs().getFirst().value());
            assertThat(journal.verify(AuditCheckpoint.parse(parts.group(1))))
                    .isInstanceOf(RecordVerification.Intact.class);
            assertThat(journal.verify(Optional.of(new AuditCheckpoint(2, "0".repeat(32), ""))))
                    .isNotInstanceOf(RecordVerification.Intact.class);
        }
    }

    private TestBot start(SqliteAuditRecord journal, List<String> witnesses) {
        var bot = TestBot.unstarted("prod-eu", TestBot.START);
        bot.cluster.kill(2);
        bot.configuration.store(journal.store()).witness(new CheckpointRecipients(witnesses, log::add));
        bot.otherChats = List.of(new AwayChat("slack", false));
        bot.start();
        return bot;
    }
}
