package dev.quorate.deploy.cli;

import dev.quorate.core.port.Clock;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.store.OpenStore;
import dev.quorate.journal.Backup;
import dev.quorate.journal.SqlJournal;
import java.util.List;
import java.util.Optional;

/// `quorate record backup`.
record RecordBackupCommand(Arguments given, Clock clock, Streams streams) implements Command {
    private static final Operand FILE = Operand.required("FILE", "A new file. The signing key goes to FILE.key.");

    static final Usage USAGE = Usage.of("backup", """
        Writes a whole, verified copy of the store and its key.
        The bot can keep running. No file is overwritten.\
        """, RecordBackupCommand::new)
            .with(Option.CONFIG)
            .taking(FILE)
            .asIn("record backup /var/backups/quorate-2026-11-22.db");

    @Override
    public int run() {
        var backup = new Backup(Arguments.path(given.get(FILE).orElseThrow()));
        var store = ConfigurationFile.readStore(given.config());
        return new RecordReader(given.config(), streams).withJournal(journal -> {
            var key = OpenStore.key(store);
            var end = written(backup, journal, key);
            return streams.print(List.of(
                    "Wrote " + backup.file()
                            + key.map(_ -> " and its key " + backup.key()).orElse("") + ".",
                    "It matches its hashes, up to " + end.position() + ":" + end.head(),
                    "Keep it private: it has the units' settings, with their passwords."));
        });
    }

    private AuditCheckpoint written(Backup backup, SqlJournal journal, Optional<String> key) {
        try (var _ = streams.waiting("copying the record")) {
            return backup.write(journal, key, clock.now());
        }
    }
}
