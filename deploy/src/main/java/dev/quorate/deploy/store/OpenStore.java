package dev.quorate.deploy.store;

import dev.quorate.core.port.Journal.JournalException;
import dev.quorate.deploy.config.Store;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.journal.Lease;
import dev.quorate.journal.PostgresqlJournal;
import dev.quorate.journal.SightingFiles;
import dev.quorate.journal.SpoolFolder;
import dev.quorate.journal.SqlJournal;
import dev.quorate.journal.SqliteJournal;
import dev.quorate.journal.StateDisk;
import dev.quorate.journal.Verification;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// The record as one bot has it, with the right to write and to act.
///
/// - `folder`: this bot's own
/// - `lease`: by which it leads; a bot that is alone by its store's nature has none
public record OpenStore(SqlJournal journal, Path folder, Optional<Lease> lease) {
    /// For the only bot on this file.
    public static OpenStore alone(Store.Sqlite store) {
        return alone(store, SqliteJournal.open(store.file()));
    }

    public static OpenStore alone(Store.Sqlite store, SqliteJournal journal) {
        return new OpenStore(journal, store.folder(), Optional.empty());
    }

    static OpenStore led(Store.Postgresql store, PostgresqlJournal journal) {
        return new OpenStore(journal, store.folder(), Optional.of(journal.lease()));
    }

    /// Everything that the engine keeps. Of a database on another machine only our own folder, where snapshots are
    /// saved, can be full before it says so.
    public dev.quorate.core.port.Store store() {
        var kept = journal.store();
        var disk = lease.isEmpty() ? kept.disk() : new StateDisk(folder);
        return new dev.quorate.core.port.Store(
                kept.journal(),
                kept.outbox(),
                kept.inbox(),
                disk,
                SpoolFolder.below(folder, disk),
                SightingFiles.below(folder));
    }

    /// For records, also while bots write.
    public static SqlJournal forReading(Store store) {
        return switch (store) {
            case Store.Sqlite(var file) -> SqliteJournal.openForReading(file);
            case Store.Postgresql(var address, var password, var key, _, _) ->
                PostgresqlJournal.openForReading(address, read(password), key.map(OpenStore::read));
        };
    }

    /// What in the record does not fit its hashes; empty when all does.
    public Optional<String> misfit() {
        return switch (journal.verify(Optional.empty())) {
            case Verification.Whole _ -> Optional.empty();
            case Verification.Broken(var first) -> Optional.of(first);
        };
    }

    /// Whether the bot may still act on clusters and hosts.
    public boolean mayAct() {
        return lease.map(Lease::isHeld).orElse(true);
    }

    static String read(SecretFile secret) {
        try {
            return secret.read();
        } catch (IOException e) {
            throw new JournalException("the file " + secret.path() + " of the store cannot be read", e);
        }
    }
}
