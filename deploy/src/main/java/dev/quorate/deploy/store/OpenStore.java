package dev.quorate.deploy.store;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.deploy.config.StoreSettings;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.journal.Backup;
import dev.quorate.journal.Lease;
import dev.quorate.journal.PostgresqlJournal;
import dev.quorate.journal.Restore;
import dev.quorate.journal.SightingFiles;
import dev.quorate.journal.SpoolFolder;
import dev.quorate.journal.SqlJournal;
import dev.quorate.journal.SqliteJournal;
import dev.quorate.journal.StateDisk;
import dev.quorate.journal.Verification;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// One bot's access to the record, with the right to write and to act.
///
/// - `folder`: this bot's own
/// - `lease`: the lease by which it leads; empty if the store allows only one bot
public record OpenStore(SqlJournal journal, Path folder, Optional<Lease> lease) {

    /// For a file that only this bot uses.
    public static OpenStore forSingleBot(StoreSettings.Sqlite store, SqliteJournal journal) {
        return new OpenStore(journal, store.folder(), Optional.empty());
    }

    static OpenStore forLeader(StoreSettings.Postgresql store, PostgresqlJournal journal) {
        return new OpenStore(journal, store.folder(), Optional.of(journal.lease()));
    }

    /// Returns everything that the engine stores. With a remote database, free space can be checked in advance only
    /// for our own folder, where snapshots are saved.
    public dev.quorate.core.port.store.Store store() {
        var kept = journal.store();
        var disk = lease.isEmpty() ? kept.disk() : new StateDisk(folder);
        return new dev.quorate.core.port.store.Store(
                kept.journal(),
                kept.outbox(),
                kept.inbox(),
                disk,
                SpoolFolder.below(folder, disk),
                SightingFiles.below(folder),
                kept.incidents());
    }

    /// Opens the record read-only, even while bots write.
    public static SqlJournal openReadOnly(StoreSettings store) {
        return switch (store) {
            case StoreSettings.Sqlite(var file) -> SqliteJournal.openForReading(file);
            case StoreSettings.Postgresql(var address, var password, var key, _, _) ->
                PostgresqlJournal.openForReading(address, readSecret(password), key.map(OpenStore::readSecret));
        };
    }

    /// Returns the key that signs the record, if it has one.
    public static Optional<String> readSigningKey(StoreSettings store) {
        return switch (store) {
            case StoreSettings.Sqlite(var file) -> Backup.keyOf(file);
            case StoreSettings.Postgresql shared -> shared.key().map(OpenStore::readSecret);
        };
    }

    /// Returns the folder that the store from before was moved to, if any.
    public static Optional<Path> restore(StoreSettings store, Restore restore) {
        return switch (store) {
            case StoreSettings.Sqlite(var file) -> restore.into(file);
            case StoreSettings.Postgresql shared -> {
                restore.into(shared.address(), readSecret(shared.password()), readSigningKey(shared));
                yield Optional.empty();
            }
        };
    }

    /// Describes the first mismatch between the record and its hashes, or returns empty if there is none.
    public Optional<String> findHashMismatch() {
        return switch (journal.verify(Optional.empty())) {
            case Verification.Whole _ -> Optional.empty();
            case Verification.Broken(var first) -> Optional.of(first);
        };
    }

    /// Whether the bot may still act on clusters and hosts.
    public boolean mayAct() {
        return lease.map(Lease::isHeld).orElse(true);
    }

    static String readSecret(SecretFile secret) {
        try {
            return secret.read();
        } catch (IOException e) {
            throw new StoreException("the file " + secret.path() + " of the store cannot be read", e);
        }
    }
}
