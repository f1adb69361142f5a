package dev.quorate.deploy.cli;

import dev.quorate.core.port.Clock;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Operand;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.store.OpenStore;
import dev.quorate.store.SqlAuditRecord;
import dev.quorate.store.StoreBackup;
import java.util.List;
import java.util.Optional;

/// `quorate record backup`.
record RecordBackupCommand(Arguments given, Clock clock, CommandOutput streams) implements Command {
    private static final Operand FILE = Operand.required("FILE", "A new file. The signing key goes to FILE.key.");

    static final Usage USAGE = Usage.of("backup", """
        Writes a whole, verified copy of the store and its key.
        The bot can keep running. No file is overwritten.\
        """, RecordBackupCommand::new)
            .withOptions(Option.CONFIG)
            .withOperands(FILE)
            .withExamples("record backup /var/backups/quorate-2026-11-22.db");

    @Override
    public int run() {
        var backup = new StoreBackup(Arguments.parsePath(given.get(FILE).orElseThrow()));
        var store = ConfigurationFile.readStore(given.configFile());
        return new AuditRecordReader(given.configFile(), streams).withAuditRecord(audit -> {
            var key = OpenStore.readSigningKey(store);
            var end = writeBackup(backup, audit, key);
            return streams.print(List.of(
                    "Wrote " + backup.file()
                            + key.map(_ -> " and its key " + backup.keyFile()).orElse("") + ".",
                    "It matches its hashes, up to " + end.position() + ":" + end.head(),
                    "Keep it private: it contains the settings of etcd's systemd units, including any passwords."));
        });
    }

    private AuditCheckpoint writeBackup(StoreBackup backup, SqlAuditRecord audit, Optional<String> key) {
        try (var _ = streams.showProgress("copying the record")) {
            return backup.write(audit, key, clock.now());
        }
    }
}
