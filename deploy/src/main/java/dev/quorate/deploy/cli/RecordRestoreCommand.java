package dev.quorate.deploy.cli;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.store.OpenStore;
import dev.quorate.journal.Backup;
import dev.quorate.journal.Restore;
import java.util.ArrayList;
import java.util.List;

/// `quorate record restore`.
record RecordRestoreCommand(Arguments given, Streams streams) implements Command {
    private static final Operand FILE = Operand.required("FILE", "A file that `quorate record backup` wrote.");

    static final Usage USAGE = Usage.of("restore", """
        Puts a backup in the place of the bot's store. Does not touch etcd.
        Stop the bot first. A SQLite store is moved aside. A PostgreSQL database must be empty.\
        """, (given, _, streams) -> new RecordRestoreCommand(given, streams))
            .with(Option.CONFIG)
            .taking(FILE)
            .asIn("record restore /var/backups/quorate-2026-11-22.db");

    @Override
    public int run() {
        var backup = new Backup(Arguments.path(given.get(FILE).orElseThrow()));
        var store = ConfigurationFile.readStore(given.config());
        if (!backup.exists()) {
            return streams.failed("I restored nothing: " + backup.file()
                    + " is not a backup that you can read. Name a file that `quorate record backup` wrote.");
        }
        try {
            var lines = new ArrayList<>(List.of("Restored " + backup.file() + ". It matches its hashes."));
            OpenStore.restore(store, new Restore(backup))
                    .ifPresent(aside -> lines.add("The store from before is in " + aside + "."));
            lines.add("The bot will end the plans and runs that are open in it, and change nothing.");
            lines.add("Start the bot:  systemctl start quorate");
            return streams.print(lines);
        } catch (StoreException e) {
            return streams.failed(String.valueOf(e.getMessage()));
        }
    }
}
