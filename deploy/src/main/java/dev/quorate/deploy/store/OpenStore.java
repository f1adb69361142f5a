package dev.quorate.deploy.store;

import dev.quorate.core.network.WholeFile;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.deploy.config.StoreSettings;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.store.LeaderLease;
import dev.quorate.store.PostgresqlAuditRecord;
import dev.quorate.store.RecordScrubber;
import dev.quorate.store.SqlAuditRecord;
import dev.quorate.store.SqliteAuditRecord;
import dev.quorate.store.StoreBackup;
import dev.quorate.store.StoreRestorer;
import dev.quorate.store.StoreSigner;
import dev.quorate.store.file.RevisionFiles;
import dev.quorate.store.file.SharedSigningKey;
import dev.quorate.store.file.SpoolFolder;
import dev.quorate.store.file.StoreDisk;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// One bot's access to the record, with the right to write and to act.
///
/// - `folder`: this bot's own
/// - `lease`: the lease by which it leads; empty if the store allows only one bot
public record OpenStore(SqlAuditRecord auditRecord, Path folder, Optional<LeaderLease> lease) {

    /// For a file that only this bot uses.
    public static OpenStore forSingleBot(StoreSettings.Sqlite store, SqliteAuditRecord auditRecord) {
        return new OpenStore(auditRecord, store.folder(), Optional.empty());
    }

    static OpenStore forLeader(StoreSettings.Postgresql store, PostgresqlAuditRecord auditRecord) {
        return new OpenStore(auditRecord, store.folder(), Optional.of(auditRecord.lease()));
    }

    /// Returns everything that the engine stores. With a remote database, free space can be checked in advance only
    /// for our own folder, where snapshots are saved.
    public dev.quorate.core.port.store.Store store() {
        var kept = auditRecord.store();
        var disk = lease.isEmpty() ? kept.disk() : new StoreDisk(folder);
        return new dev.quorate.core.port.store.Store(
                kept.auditRecord(),
                kept.outbox(),
                kept.inbox(),
                disk,
                SpoolFolder.inFolder(folder, disk),
                RevisionFiles.inFolder(folder),
                kept.incidents());
    }

    /// Opens the record read-only, even while bots write.
    public static SqlAuditRecord openReadOnly(StoreSettings store) {
        return switch (store) {
            case StoreSettings.Sqlite(var file) -> SqliteAuditRecord.openForReading(file);
            case StoreSettings.Postgresql shared ->
                PostgresqlAuditRecord.openForReading(
                        shared.address(), readSecret(shared.password()), readSharedKey(shared));
        };
    }

    /// Returns the key that signs the record, if it has one.
    public static Optional<String> readSigningKey(StoreSettings store) {
        return switch (store) {
            case StoreSettings.Sqlite(var file) -> StoreBackup.readKey(file);
            case StoreSettings.Postgresql shared -> Optional.of(readKey(shared.key()));
        };
    }

    /// Returns the folder that the store from before was moved to, if any.
    public static Optional<Path> restore(StoreSettings store, StoreRestorer restore) {
        return switch (store) {
            case StoreSettings.Sqlite(var file) -> restore.restoreTo(file);
            case StoreSettings.Postgresql shared -> {
                restore.restoreTo(shared.address(), readSecret(shared.password()), readKey(shared.key()));
                yield Optional.empty();
            }
        };
    }

    /// Describes the first mismatch between the record and its hashes, or returns empty if there is none.
    public Optional<String> findHashMismatch() {
        return new RecordScrubber(auditRecord).verifyAtStart();
    }

    /// Whether the bot may still act on clusters and hosts.
    public boolean mayChangeClusters() {
        return lease.map(LeaderLease::isHeld).orElse(true);
    }

    public static StoreSigner signerFor(StoreSettings.Postgresql store) {
        return new StoreSigner(store.address(), readSecret(store.password()), readSharedKey(store));
    }

    static SharedSigningKey readSharedKey(StoreSettings.Postgresql store) {
        var marker = URLEncoder.encode(store.address().database(), StandardCharsets.UTF_8) + ".signed";
        return new SharedSigningKey(readKey(store.key()), store.folder().resolve(marker));
    }

    /// A byte order mark stays part of the key, because the store is signed with it.
    private static String readKey(SecretFile key) {
        try {
            return Files.readString(key.path()).strip();
        } catch (IOException e) {
            throw reportUnreadable(key, e);
        }
    }

    static String readSecret(SecretFile secret) {
        try {
            return secret.read();
        } catch (IOException e) {
            throw reportUnreadable(secret, e);
        }
    }

    private static StoreException reportUnreadable(SecretFile file, IOException e) {
        var isNoText = e instanceof WholeFile.NotTextException || e instanceof CharacterCodingException;
        return new StoreException(
                "the file " + file.path() + " of the store " + (isNoText ? "is not UTF-8 text" : "cannot be read"), e);
    }
}
