package dev.quorate.deploy.serve;

import dev.quorate.core.approval.Policy;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.engine.Parts;
import dev.quorate.core.rehearsal.Roster;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.wiring.SystemClock;
import dev.quorate.journal.SqliteJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WarmUpTest {
    private static final String HALF = "half a record";

    @TempDir
    Path temporary;

    @Test
    void what_a_bot_left_that_was_killed_in_its_rehearsal_does_not_spoil_the_next() throws IOException {
        var folder = Files.createDirectory(temporary.resolve("rehearsal"));
        var record = Files.writeString(folder.resolve("rehearsal.db"), HALF).toFile();
        try (var journal = SqliteJournal.open(temporary.resolve("quorate.db"));
                var engine = engine(journal);
                var warmUp = new WarmUp(temporary, engine)) {
            warmUp.start();
            Await.until("a record of its own", () -> record.length() > HALF.length());
        }
        Await.until("nothing of it stays", () -> !Files.exists(folder));
    }

    private static Engine engine(SqliteJournal journal) {
        return new Engine(new Parts(
                List.of(), List.of(), Policy.standard(), new Roster(Map.of()), journal.store(), new SystemClock()));
    }
}
