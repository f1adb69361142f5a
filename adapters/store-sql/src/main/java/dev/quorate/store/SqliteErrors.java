package dev.quorate.store;

import com.google.common.base.Throwables;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Optional;
import org.sqlite.NativeLibraryNotFoundException;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/// Turns an error with a store's file into one sentence for a person, chosen by SQLite's result code. The library's
/// message stays in the cause, for the log.
public final class SqliteErrors {
    /// The lower byte of a result code is its family.
    private static final int PRIMARY_CODE_MASK = 0xff;

    private SqliteErrors() {}

    /// Wraps an external failure in a StoreException. Returns an exception from a bug of ours unchanged.
    public static RuntimeException translate(Path file, Exception fault) {
        if (fault instanceof StoreException known) {
            return known;
        }
        return describe(findRootCause(fault))
                .<RuntimeException>map(clause -> new StoreException("the store " + file + clause, fault))
                .orElseGet(() -> fault instanceof RuntimeException bug ? bug : new IllegalStateException(fault));
    }

    /// Returns whether the disk failed a write. After that, the kernel's cache of the file may differ from the disk,
    /// and a repeated sync can succeed although pages are lost.
    static boolean isDiskFailure(Throwable fault) {
        return findRootCause(fault) instanceof SQLiteException sqlite
                && primaryCode(sqlite.getResultCode()) == SQLiteErrorCode.SQLITE_IOERR;
    }

    static StoreException damagedException(Path file) {
        return new StoreException("the store " + file + describe(SQLiteErrorCode.SQLITE_CORRUPT));
    }

    private static Optional<String> describe(Throwable root) {
        return switch (root) {
            case SQLiteException sqlite -> Optional.of(describe(sqlite.getResultCode()));
            case NativeLibraryNotFoundException _ ->
                Optional.of(" cannot be opened: SQLite's native library does not load from "
                        + System.getProperty("org.sqlite.tmpdir", "the directory for temporary files")
                        + ", which may be mounted noexec");
            case InterruptedException _ -> Optional.of(" did not finish a query, because the query was interrupted");
            case SQLTransientConnectionException _ -> Optional.of(" was busy with other writes for too long");
            case SQLException _ -> Optional.of(" cannot be used: the driver of SQLite gave no connection");
            case AccessDeniedException denied ->
                Optional.of(" cannot be used: permission denied for " + denied.getFile());
            case IOException _ -> Optional.of(" cannot be used: its directory or lock could not be made");
            default -> Optional.empty();
        };
    }

    private static String describe(SQLiteErrorCode code) {
        return switch (primaryCode(code)) {
            case SQLITE_NOTADB -> " is not a store: the file holds something else";
            case SQLITE_CORRUPT -> " is damaged: restore it from a backup";
            case SQLITE_FULL -> " cannot be written: the disk is full";
            case SQLITE_READONLY -> " cannot be written: the file or its directory is read-only for the bot's user";
            case SQLITE_CANTOPEN, SQLITE_PERM, SQLITE_AUTH ->
                " cannot be opened: check the permissions of the file and its directory";
            case SQLITE_IOERR -> " cannot be read or written: the disk reports an error";
            case SQLITE_BUSY, SQLITE_LOCKED -> " was locked by another program for too long";
            case SQLITE_CONSTRAINT -> " already holds another event in that place, or forbids the change";
            case SQLITE_NOMEM -> " cannot be used: memory is exhausted";
            default -> " cannot be used: SQLite answers " + code.name();
        };
    }

    private static SQLiteErrorCode primaryCode(SQLiteErrorCode code) {
        return SQLiteErrorCode.getErrorCode(code.code & PRIMARY_CODE_MASK);
    }

    /// Returns SQLite's own exception if there is one, otherwise the innermost cause.
    private static Throwable findRootCause(Throwable fault) {
        return Throwables.getCausalChain(fault).stream()
                .filter(SQLiteException.class::isInstance)
                .findFirst()
                .orElseGet(() -> Throwables.getRootCause(fault));
    }
}
