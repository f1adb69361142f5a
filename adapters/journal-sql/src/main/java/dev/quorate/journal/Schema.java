package dev.quorate.journal;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.MigrationState;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.exception.FlywayValidateException;

/// Migrates the database schema to this program's version with Flyway, forward only.
final class Schema {
    private static final String HISTORY = "schema_history";
    private static final MigrationVersion SIGNATURES = MigrationVersion.fromVersion("4");
    private static final Set<MigrationState> FROM_LATER =
            EnumSet.of(MigrationState.FUTURE_SUCCESS, MigrationState.FUTURE_FAILED);

    private final String journal;
    private final DataSource source;
    private final String tables;
    private final Flyway flyway;

    /// - `store`: its name in messages
    /// - `dialect`: the folder of the migrations that only this database gets
    /// - `tables`: a query for the names of all tables
    private Schema(String journal, DataSource source, String dialect, String tables) {
        this.journal = journal;
        this.source = source;
        this.tables = tables;
        this.flyway = Flyway.configure(Schema.class.getClassLoader())
                .dataSource(source)
                .loggers("slf4j")
                .table(HISTORY)
                .locations("classpath:dev/quorate/journal/portable", "classpath:dev/quorate/journal/" + dialect)
                .failOnMissingLocations(true)
                .validateMigrationNaming(true)
                .load();
    }

    static Schema ofSqlite(Path file, DataSource source) {
        return new Schema(file.toString(), source, "sqlite", "select name from sqlite_master where type = 'table'");
    }

    static Schema ofPostgresql(String journal, DataSource source) {
        return new Schema(
                journal, source, "postgresql", "select tablename from pg_tables where schemaname = current_schema()");
    }

    void migrate() throws SQLException {
        refuseForeign();
        refuseNewer(flyway.info());
        try {
            flyway.migrate();
        } catch (FlywayValidateException e) {
            throw new StoreException("the tables of the store " + journal + " are not as Quorate made them", e);
        }
    }

    /// Checks the schema for reading, without migrating. A store that is not signed yet can be read as it is.
    /// Returns whether it is current.
    boolean check() throws SQLException {
        refuseForeign();
        var steps = flyway.info();
        refuseNewer(steps);
        if (Arrays.stream(steps.pending())
                .anyMatch(
                        step -> step.getVersion() != null && !step.getVersion().equals(SIGNATURES))) {
            throw new StoreException(
                    "the store " + journal + " was written by an older Quorate; start this one's bot on it once");
        }
        return steps.pending().length == 0;
    }

    boolean isCurrent() {
        return flyway.info().pending().length == 0;
    }

    private void refuseNewer(MigrationInfoService steps) {
        if (Arrays.stream(steps.all()).anyMatch(step -> FROM_LATER.contains(step.getState()))) {
            throw new StoreException(
                    "the store " + journal + " was written by a newer Quorate than this one; use that or a later one");
        }
    }

    /// For a bot that does not lead yet. Creates the tables in an empty database; the leader migrates older ones.
    void open() throws SQLException {
        if (names().isEmpty()) {
            migrate();
        } else {
            refuseForeign();
            refuseNewer(flyway.info());
        }
    }

    /// Refuses a database that this version cannot migrate, and an empty one.
    void refuseUnknown() throws SQLException {
        if (!names().contains(HISTORY)) {
            throw new StoreException(journal + " is not a store of Quorate");
        }
        refuseNewer(flyway.info());
    }

    private void refuseForeign() throws SQLException {
        var names = names();
        if (!names.isEmpty() && !names.contains(HISTORY)) {
            throw new StoreException("the store " + journal + " is a database of another program");
        }
    }

    private List<String> names() throws SQLException {
        try (var connection = source.getConnection();
                var statement = connection.createStatement();
                var answer = statement.executeQuery(tables)) {
            var names = new ArrayList<String>();
            while (answer.next()) {
                names.add(answer.getString(1));
            }
            return names;
        }
    }
}
