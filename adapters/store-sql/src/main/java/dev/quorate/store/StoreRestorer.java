package dev.quorate.store;

import dev.quorate.core.file.PrivateFiles;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.store.file.StoreFile;
import dev.quorate.store.file.WriterLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.JdbiException;

/// Puts a backup in the place of a store that no bot uses. It verifies the backup first, and deletes nothing.
public record StoreRestorer(StoreBackup backup) {
    /// A WAL that stayed behind would be applied to the restored file, and damage it.
    private static final List<String> FILE_SUFFIXES = List.of("", "-wal", "-shm", "-journal", ".key");

    /// Returns the folder that the former store was moved to, if there was one.
    public Optional<Path> restoreTo(Path storeFile) {
        try {
            PrivateFiles.createFolder(StoreFile.parentOf(storeFile));
            var file = Files.exists(storeFile) ? storeFile.toRealPath() : storeFile;
            var owner = Files.getOwner(Files.exists(file) ? file : StoreFile.parentOf(file));
            try (var _ = WriterLock.acquire(file)) {
                setOwner(withSuffix(file, ".lock"), owner);
                return replaceWithBackup(file, owner);
            }
        } catch (IOException | SQLException | JdbiException e) {
            throw restoreException(storeFile.toString(), e);
        }
    }

    private Optional<Path> replaceWithBackup(Path file, UserPrincipal owner) throws IOException, SQLException {
        try (var copy = backup.stageCopy(StoreFile.parentOf(file))) {
            setOwner(copy.file(), owner);
            setOwner(StagedStoreCopy.keyFileOf(copy.file()), owner);
            var aside = moveOldFilesAside(file, owner);
            copy.publish(file);
            return aside;
        }
    }

    private static Optional<Path> moveOldFilesAside(Path file, UserPrincipal owner) throws IOException {
        var former = FILE_SUFFIXES.stream()
                .map(ending -> withSuffix(file, ending))
                .filter(Files::exists)
                .toList();
        if (former.isEmpty()) {
            return Optional.empty();
        }
        var aside = Files.createTempDirectory(StoreFile.parentOf(file), "before-restore-");
        for (var one : former) {
            Files.move(one, aside.resolve(one.getFileName()));
        }
        setOwner(aside, owner);
        return Optional.of(aside);
    }

    /// Root may restore for the bot's user. The packaged service may not call chown, not even to change nothing.
    private static void setOwner(Path file, UserPrincipal owner) throws IOException {
        var view = Files.getFileAttributeView(file, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        if (Files.exists(file) && !view.getOwner().equals(owner)) {
            view.setOwner(owner);
        }
    }

    private static Path withSuffix(Path file, String ending) {
        return file.resolveSibling(file.getFileName() + ending);
    }

    /// Fills a database that has no runs, in one transaction.
    ///
    /// - `secret`: the bots' key, which must be the backup's
    public void restoreTo(PostgresqlAddress address, String password, String secret) {
        try (var copy = backup.stageCopy(Path.of(System.getProperty("java.io.tmpdir")));
                var pool = PostgresqlErrors.runTranslating(
                        address, () -> PostgresqlConnections.openPool(address, password, false))) {
            if (copy.isSigned() && !StoreBackup.readKey(backup.file()).equals(Optional.of(secret))) {
                throw new StoreException("I restored nothing: the backup is signed with another key than"
                        + " store-key-file. Copy " + backup.keyFile() + " there, for each bot.");
            }
            SchemaMigrator.ofPostgresql(address.toString(), pool).migrate();
            try (var from = SqliteFile.openCopy(copy.file()).getConnection();
                    var to = pool.getConnection()) {
                TableCopier.beginTransaction(to);
                requireUnused(address, to);
                TableCopier.copyTables(TableCopier.listTables(from), from, to);
            }
        } catch (IOException | SQLException | JdbiException e) {
            throw restoreException(address.toString(), e);
        }
    }

    /// Locks the lease, so that no bot begins to lead meanwhile.
    private static void requireUnused(PostgresqlAddress address, Connection database) throws SQLException {
        try (var statement = database.createStatement();
                var lease = statement.executeQuery(
                        "select owner <> '' or exists (select 1 from run) from lease for update")) {
            if (!lease.next() || lease.getBoolean(1)) {
                throw new StoreException("I restored nothing: " + address + " has runs, or a bot is active there."
                        + " Stop all bots, rename that database, and create an empty one in its place.");
            }
        }
    }

    private StoreException restoreException(String store, Exception cause) {
        return new StoreException(
                backup.file() + " was not restored to " + store + ": " + StoreBackup.describeFailure(cause), cause);
    }
}
