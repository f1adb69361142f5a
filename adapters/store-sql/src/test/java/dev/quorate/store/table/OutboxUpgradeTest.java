package dev.quorate.store.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.store.SqliteAuditRecord;
import dev.quorate.store.file.SigningKeyFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OutboxUpgradeTest {
    private static final String AT = "2026-11-22T02:11:40Z";
    private static final String OLD = "{\"kind\":\"broken\",\"text\":\"oops\"}";

    @Test
    void an_old_message_is_read_without_a_write_that_could_fill_the_disk(@TempDir Path directory) throws Exception {
        var file = directory.resolve("quorate.db");
        SqliteAuditRecord.open(file).close();
        var signer = RowSigner.withKey(SigningKeyFile.loadOrCreate(file).secret());
        var database = Jdbi.create("jdbc:sqlite:" + file);
        var insert =
                "insert into letter (chat, number, at, room, thread, body, mac) values ('c', ?, ?, 'c:r', '', ?, ?)";
        database.useHandle(handle -> {
            handle.execute(insert, 1, AT, OLD, signer.sign("letter", "c", 1L, AT, "c:r", "", OLD));
            handle.execute(insert, 2, AT, OLD, "forged");
        });

        try (var store = SqliteAuditRecord.open(file)) {
            var waiting = store.outbox().pending("c", 0, 10);
            assertThat(waiting.getFirst().outgoing().notice()).isEqualTo(new Notice.Broken("", "oops"));
            assertThat(waiting.getLast().outgoing().notice().text()).startsWith("I cannot show this message");
        }
        try (var handle = database.open()) {
            assertThat(handle.select("select body from letter order by number")
                            .mapTo(String.class)
                            .list())
                    .containsExactly(OLD, OLD);
        }
    }

    @Test
    void opening_rewrites_an_old_entry_of_a_bot_and_signs_no_forged_one(@TempDir Path directory) {
        var file = directory.resolve("quorate.db");
        try (var store = SqliteAuditRecord.open(file)) {
            store.outbox().markDelivered("c", List.of(), Map.of("whole/own", "file"));
        }
        var forge = "insert into memo (chat, name, word, mac) values ('c', 'whole/forged', 'file', 'forged')";
        Jdbi.create("jdbc:sqlite:" + file).useHandle(handle -> handle.execute(forge));

        try (var store = SqliteAuditRecord.open(file)) {
            assertThat(store.outbox().metadata("c", "whole/own")).contains("missing");
            assertThat(store.outbox().metadata("c", "whole/forged")).isEmpty();
        }
    }
}
