package dev.quorate.deploy.cli;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Operand;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.store.OpenStore;
import dev.quorate.store.StoreBackup;
import dev.quorate.store.StoreRestorer;
import java.util.ArrayList;
import java.util.List;

/// `quorate record restore`.
record RecordRestoreCommand(Arguments given, CommandOutput streams) implements Command {
    private static final Operand FILE = Operand.required("FILE", "A file that `quorate record backup` wrote.");

    static final Usage USAGE = Usage.of("restore", """
        Replaces the bot's store with a backup. Does not touch etcd.
        Stop the bot first. A SQLite store is moved aside. A PostgreSQL database must be empty.\
        """, RecordRestoreCommand::new)
            .withOptions(Option.CONFIG)
            .withOperands(FILE)
            .withExamples("record restore /var/backups/quorate-2026-11-22.db");

    @Override
    public int run() {
        var backup = new StoreBackup(Arguments.parsePath(given.get(FILE).orElseThrow()));
        var store = ConfigurationFile.readStore(given.configFile());
        if (!backup.hasSqliteHeader()) {
            return streams.fail("I restored nothing: " + backup.file()
                    + " is not a backup that you can read. Name a file that `quorate record backup` wrote.");
        }
        try {
            var lines = new ArrayList<>(List.of("Restored " + backup.file() + ". It matches its hashes."));
            OpenStore.restore(store, new StoreRestorer(backup))
                    .ifPresent(aside -> lines.add("The previous store was moved to " + aside + "."));
            lines.add("At its next start, the bot closes the plans and runs that are open in the backup. It does not"
                    + " change etcd.");
            lines.add("Start the bot:  systemctl start quorate");
            return streams.print(lines);
        } catch (StoreException e) {
            return streams.fail(String.valueOf(e.getMessage()));
        }
    }
}
