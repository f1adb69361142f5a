package dev.quorate.journal;

import com.zaxxer.hikari.HikariDataSource;
import dev.quorate.core.port.store.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jdbi.v3.core.Jdbi;

/// The audit record in one file of SQLite. One process writes the file; others may read it meanwhile.
public final class SqliteJournal extends SqlJournal {
    private final Path file;
    private final HikariDataSource pool;
    private final Optional<SoleWriter> right;
    private final CompletableFuture<String> failure = new CompletableFuture<>();

    private SqliteJournal(Path file, HikariDataSource pool, Signatures signatures, Optional<SoleWriter> right) {
        super(Jdbi.create(pool), signatures);
        this.file = file;
        this.pool = pool;
        this.right = right;
    }

    /// For the bot. Makes the file (0600) and its directory (0700) where they are missing, and brings an older
    /// schema up to date. Refuses a file that another process writes, that is damaged, or that is not a store.
    public static SqliteJournal open(Path file) {
        try {
            StateFiles.makeDirectory(StateFiles.directory(file));
            var right = SoleWriter.of(file);
            try {
                return openAlone(file, right);
            } catch (IOException | SQLException | RuntimeException e) {
                right.close();
                throw e;
            }
        } catch (IOException | SQLException | RuntimeException e) {
            throw SqlFault.of(file, e);
        }
    }

    private static SqliteJournal openAlone(Path file, SoleWriter right) throws IOException, SQLException {
        var isNew = StateFiles.makeJournal(file);
        try {
            var source = SqliteFile.forWriting(file);
            SqliteFile.refuseDamaged(file, source);
            Schema.ofSqlite(file, source).migrate();
            return signed(file, source, right);
        } catch (IOException | SQLException | RuntimeException e) {
            if (isNew) {
                StateFiles.removeEmpty(file);
            }
            throw e;
        }
    }

    private static SqliteJournal signed(Path file, DataSource source, SoleWriter right) throws IOException {
        var key = KeyFile.of(file);
        var pool = SqliteFile.pool(source, false);
        try {
            var journal = new SqliteJournal(file, pool, Signatures.by(key.secret()), Optional.of(right));
            journal.sign(file.toString(), key, () -> {});
            return journal;
        } catch (RuntimeException e) {
            pool.close();
            throw e;
        }
    }

    /// Opens the store read-only and without a lock, so `append` is refused. Serves records of past runs, even while
    /// a bot writes the file.
    public static SqliteJournal openForReading(Path file) {
        try {
            var source = SqliteFile.forReading(file);
            var schema = Schema.ofSqlite(file, source);
            var signatures = schema.check() ? Signatures.by(KeyFile.find(file)) : Signatures.none();
            return new SqliteJournal(file, SqliteFile.pool(source, true), signatures, Optional.empty());
        } catch (IOException | SQLException | RuntimeException e) {
            throw SqlFault.of(file, e);
        }
    }

    @Override
    public Store store() {
        return new Store(this, outbox(), inbox(), new StateDisk(StateFiles.directory(file))).with(incidents());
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

    private <T> T watched(Supplier<T> change) {
        if (failure.isDone()) {
            throw new StoreException(failure.join() + "; nothing is written until the bot is restarted");
        }
        try {
            return change.get();
        } catch (RuntimeException e) {
            if (SqlFault.isOfTheDisk(e)) {
                failure.complete(String.valueOf(SqlFault.of(file, e).getMessage()));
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
            throw SqlFault.of(file, e);
        }
    }

    @Override
    boolean isWritable() {
        return right.isPresent();
    }

    @Override
    <T> T write(Supplier<T> change) {
        if (right.isEmpty()) {
            throw new StoreException("the store " + file + " was opened for reading only");
        }
        // Checks while holding the only connection, so a waiting write sees whether the previous one failed.
        return query(() -> database.withHandle(_ -> watched(change)));
    }

    @Override
    public void close() {
        pool.close();
        right.ifPresent(lock -> {
            try {
                lock.close();
            } catch (IOException e) {
                throw SqlFault.of(file, e);
            }
        });
    }
}
