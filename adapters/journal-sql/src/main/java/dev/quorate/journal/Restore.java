package dev.quorate.journal;

import dev.quorate.core.port.store.AuditRecord.StoreException;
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
public record Restore(Backup backup) {
    /// A WAL that stayed behind would be applied to the restored file, and damage it.
    private static final List<String> ENDINGS = List.of("", "-wal", "-shm", "-journal", ".key");

    /// Returns the folder that the former store was moved to, if there was one.
    public Optional<Path> into(Path journal) {
        try {
            StateFiles.makeDirectory(StateFiles.directory(journal));
            var file = Files.exists(journal) ? journal.toRealPath() : journal;
            var owner = Files.getOwner(Files.exists(file) ? file : StateFiles.directory(file));
            try (var _ = SoleWriter.of(file)) {
                give(sibling(file, ".lock"), owner);
                return replace(file, owner);
            }
        } catch (IOException | SQLException | JdbiException e) {
            throw failed(journal.toString(), e);
        }
    }

    private Optional<Path> replace(Path file, UserPrincipal owner) throws IOException, SQLException {
        try (var copy = backup.staged(StateFiles.directory(file))) {
            give(copy.file(), owner);
            give(StagedCopy.keyOf(copy.file()), owner);
            var aside = setAside(file, owner);
            copy.publish(file);
            return aside;
        }
    }

    private static Optional<Path> setAside(Path file, UserPrincipal owner) throws IOException {
        var former = ENDINGS.stream()
                .map(ending -> sibling(file, ending))
                .filter(Files::exists)
                .toList();
        if (former.isEmpty()) {
            return Optional.empty();
        }
        var aside = Files.createTempDirectory(StateFiles.directory(file), "before-restore-");
        for (var one : former) {
            Files.move(one, aside.resolve(one.getFileName()));
        }
        give(aside, owner);
        return Optional.of(aside);
    }

    /// Root may restore for the bot's user. The packaged service may not call chown, not even to change nothing.
    private static void give(Path file, UserPrincipal owner) throws IOException {
        var view = Files.getFileAttributeView(file, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        if (Files.exists(file) && !view.getOwner().equals(owner)) {
            view.setOwner(owner);
        }
    }

    private static Path sibling(Path file, String ending) {
        return file.resolveSibling(file.getFileName() + ending);
    }

    /// Fills a database that has no runs, in one transaction.
    ///
    /// - `secret`: the bots' key, which must be the backup's
    public void into(PostgresqlAddress address, String password, Optional<String> secret) {
        try (var copy = backup.staged(Path.of(System.getProperty("java.io.tmpdir")));
                var pool = PostgresqlFault.told(address, () -> PostgresqlServer.pool(address, password, false))) {
            if (copy.isSigned() && !Backup.keyOf(backup.file()).equals(secret)) {
                throw new StoreException("I restored nothing: the backup is signed with another key than"
                        + " store-key-file. Copy " + backup.key() + " there, for each bot.");
            }
            Schema.ofPostgresql(address.toString(), pool).migrate();
            try (var from = SqliteFile.ofCopy(copy.file()).getConnection();
                    var to = pool.getConnection()) {
                TableCopy.begin(to);
                refuseUsed(address, to);
                TableCopy.all(TableCopy.names(from), from, to);
            }
        } catch (IOException | SQLException | JdbiException e) {
            throw failed(address.toString(), e);
        }
    }

    /// Locks the lease, so that no bot begins to lead meanwhile.
    private static void refuseUsed(PostgresqlAddress address, Connection database) throws SQLException {
        try (var statement = database.createStatement();
                var lease = statement.executeQuery(
                        "select owner <> '' or exists (select 1 from run) from lease for update")) {
            if (!lease.next() || lease.getBoolean(1)) {
                throw new StoreException("I restored nothing: " + address + " has runs, or a bot leads there."
                        + " Stop all bots, rename that database, and create an empty one in its place.");
            }
        }
    }

    private StoreException failed(String store, Exception cause) {
        return new StoreException(backup.file() + " was not restored to " + store + ": " + Backup.why(cause), cause);
    }
}
