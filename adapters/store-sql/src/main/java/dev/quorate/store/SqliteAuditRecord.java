package dev.quorate.store;

import com.zaxxer.hikari.HikariDataSource;
import dev.quorate.core.file.PrivateFiles;
import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.port.store.RevisionStore;
import dev.quorate.core.port.store.Store;
import dev.quorate.store.file.SigningKeyFile;
import dev.quorate.store.file.StoreDisk;
import dev.quorate.store.file.StoreFile;
import dev.quorate.store.file.WriterLock;
import dev.quorate.store.table.OutboxTables;
import dev.quorate.store.table.RowSigner;
import dev.quorate.store.table.SigningTable;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jdbi.v3.core.Jdbi;

/// The audit record in one file of SQLite. One process writes the file; others may read it meanwhile.
public final class SqliteAuditRecord extends SqlAuditRecord {
    private final Path file;
    private final HikariDataSource pool;
    private final Optional<WriterLock> writerLock;
    private final CompletableFuture<String> failure = new CompletableFuture<>();

    private SqliteAuditRecord(Path file, HikariDataSource pool, RowSigner signatures, Optional<WriterLock> writerLock) {
        super(Jdbi.create(pool), signatures);
        this.file = file;
        this.pool = pool;
        this.writerLock = writerLock;
    }

    /// For the bot. Makes the file (0600) and its directory (0700) where they are missing, and brings an older
    /// schema up to date. Refuses a file that another process writes, that is damaged, or that is not a store.
    public static SqliteAuditRecord open(Path file) {
        try {
            PrivateFiles.createFolder(StoreFile.parentOf(file));
            var writerLock = WriterLock.acquire(file);
            try {
                return openLocked(file, writerLock);
            } catch (IOException | SQLException | RuntimeException e) {
                writerLock.close();
                throw e;
            }
        } catch (IOException | SQLException | RuntimeException e) {
            throw SqliteErrors.translate(file, e);
        }
    }

    private static SqliteAuditRecord openLocked(Path file, WriterLock writerLock) throws IOException, SQLException {
        var isNew = StoreFile.create(file);
        try {
            var source = SqliteFile.openForWriting(file);
            SqliteFile.requireIntact(file, source);
            SchemaMigrator.ofSqlite(file, source).migrate();
            return openAndSign(file, source, writerLock);
        } catch (IOException | SQLException | RuntimeException e) {
            if (isNew) {
                StoreFile.deleteIfEmpty(file);
            }
            throw e;
        }
    }

    private static SqliteAuditRecord openAndSign(Path file, DataSource source, WriterLock writerLock)
            throws IOException {
        var key = SigningKeyFile.loadOrCreate(file);
        var pool = SqliteFile.openPool(source, false);
        try {
            var signatures = RowSigner.withKey(key.secret());
            var database = Jdbi.create(pool);
            new SigningTable(file.toString(), database, signatures).signFileIfUnsigned(key);
            new OutboxTables(database, signatures).upgradeEntries();
            return new SqliteAuditRecord(file, pool, signatures, Optional.of(writerLock));
        } catch (RuntimeException e) {
            pool.close();
            throw e;
        }
    }

    /// Opens the store read-only and without a lock, so `append` is refused. Serves records of past runs, even while
    /// a bot writes the file.
    public static SqliteAuditRecord openForReading(Path file) {
        try {
            var source = SqliteFile.openForReading(file);
            var schema = SchemaMigrator.ofSqlite(file, source);
            var key = schema.checkReadable() ? SigningKeyFile.readIfReadable(file) : Optional.<String>empty();
            var signatures = key.map(RowSigner::withKey).orElseGet(RowSigner::none);
            return new SqliteAuditRecord(file, SqliteFile.openPool(source, true), signatures, Optional.empty());
        } catch (IOException | SQLException | RuntimeException e) {
            throw SqliteErrors.translate(file, e);
        }
    }

    @Override
    public Store store() {
        return new Store(
                        this,
                        outbox(),
                        inbox(),
                        new StoreDisk(StoreFile.parentOf(file)),
                        HostOutputSpool.NONE,
                        RevisionStore.NONE,
                        IncidentRecord.NONE)
                .withIncidents(incidents());
    }

    /// Blocks until the disk fails a write, and returns the reason. Nothing is written after that, because only
    /// reopening the file shows what the disk really holds.
    public String awaitFailure() throws InterruptedException {
        try {
            return failure.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Writes nothing from now on, as after a failure of the disk.
    public void refuseWrites(String reason) {
        failure.complete(reason);
    }

    private <T> T writeUnlessFailed(Supplier<T> change) {
        if (failure.isDone()) {
            throw new StoreException(failure.join());
        }
        try {
            return change.get();
        } catch (RuntimeException e) {
            if (SqliteErrors.isDiskFailure(e)) {
                refuseWrites(String.valueOf(SqliteErrors.translate(file, e).getMessage()));
            }
            throw e;
        }
    }

    @Override
    void copyInto(Path copy) throws SQLException {
        SqliteFile.copy(pool, copy);
    }

    @Override
    <T> T query(Supplier<T> query) {
        if (pool.isClosed()) {
            throw new StoreException("the store " + file + " is closed");
        }
        try {
            return query.get();
        } catch (RuntimeException e) {
            throw SqliteErrors.translate(file, e);
        }
    }

    @Override
    boolean isWritable() {
        return writerLock.isPresent() && !pool.isClosed();
    }

    @Override
    <T> T write(Supplier<T> change) {
        if (writerLock.isEmpty()) {
            throw new StoreException("the store " + file + " was opened for reading only");
        }
        // Checks while holding the only connection, so a waiting write sees whether the previous one failed.
        return query(() -> database.withHandle(_ -> writeUnlessFailed(change)));
    }

    /// Waits for the only connection. The pool would abort one that is in use, and SQLite's driver then leaves it open.
    private void closePool() {
        try (var pooled = pool.getConnection();
                var _ = pooled.unwrap(Connection.class)) {
            pool.close();
        } catch (SQLException _) {
            pool.close();
        }
    }

    @Override
    public void close() {
        closePool();
        writerLock.ifPresent(lock -> {
            try {
                lock.close();
            } catch (IOException e) {
                throw SqliteErrors.translate(file, e);
            }
        });
    }
}
