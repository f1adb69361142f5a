package dev.quorate.store;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Turns a PostgreSQL error into one sentence for a person, chosen by its SQLSTATE. The original message stays in the
/// cause, for the log.
final class PostgresqlErrors {
    /// The first two characters of an SQLSTATE are its class.
    private static final int STATE_CLASS_LENGTH = 2;

    private static final String DISK_FULL = "53100";

    private PostgresqlErrors() {}

    /// Wraps an external failure in a StoreException. Returns an exception from a bug of ours unchanged.
    static RuntimeException translate(PostgresqlAddress store, Exception fault) {
        if (fault instanceof StoreException known) {
            return known;
        }
        return findSqlState(fault)
                .<RuntimeException>map(state -> new StoreException("the store " + store + describeState(state), fault))
                .orElseGet(() -> fault instanceof RuntimeException bug ? bug : new IllegalStateException(fault));
    }

    static <T> T runTranslating(PostgresqlAddress store, Supplier<T> question) {
        try {
            return question.get();
        } catch (RuntimeException e) {
            throw translate(store, e);
        }
    }

    /// Returns whether the database clearly refused, and still answers. After any other error, the outcome of a
    /// change and the database's availability are unknown.
    static boolean isDefiniteRejection(Exception fault) {
        var state = findSqlState(fault).orElse("");
        return fault instanceof StoreException
                || state.startsWith("22")
                || state.startsWith("23")
                || state.equals(DISK_FULL);
    }

    private static String describeState(String state) {
        return switch (state) {
            case "3D000" -> " cannot be opened: there is no database of that name; create it first";
            case DISK_FULL -> " cannot be written: the disk of the server is full";
            case "53300" -> " cannot be opened: the server has no connection left";
            case "42501" -> " cannot be used: the user lacks a privilege; let it own the database";
            case "42703", "42P01" ->
                " has the tables of an older Quorate; stop all bots, and run `quorate record sign`";
            case "25006" -> " cannot be written: the server is read-only, so it may be a replica";
            case "57014" -> " hit the statement timeout: the server is overloaded, or the audit record is very large";
            case "25P03" -> " cannot be written: this bot stalled during a write";
            default -> describeStateClass(state.substring(0, Math.min(STATE_CLASS_LENGTH, state.length())));
        };
    }

    private static String describeStateClass(String family) {
        return switch (family) {
            case "08", "57" -> " cannot be reached: the server does not accept connections, or is stopping or starting";
            case "28" -> " cannot be opened: the server refuses the user or the password";
            case "22" -> " cannot be written: the server rejects the data";
            case "23" -> " already holds another event in that place, or forbids the change";
            case "40", "55" -> " was busy with other writes for too long";
            case "53" -> " cannot be used: the server is out of memory or space";
            case "58", "XX" -> " is damaged, or its server's disk reports an error";
            case "" -> " was busy or unreachable for too long";
            default -> " cannot be used: PostgreSQL answers with a code of class " + family;
        };
    }

    /// Returns PostgreSQL's SQLSTATE, or an empty string if the driver or the pool got no answer.
    private static Optional<String> findSqlState(Throwable fault) {
        Optional<String> found = Optional.empty();
        for (@Nullable Throwable next = fault; next != null; next = next.getCause()) {
            if (next instanceof SQLException sql) {
                var state = Optional.ofNullable(sql.getSQLState()).orElse("");
                if (!state.isEmpty()) {
                    return Optional.of(state);
                }
                found = Optional.of("");
            }
        }
        return found;
    }
}
