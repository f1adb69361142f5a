package dev.quorate.store;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.MigrationState;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.exception.FlywayValidateException;

/// Migrates the database schema to this program's version with Flyway, forward only.
final class SchemaMigrator {
    private static final String HISTORY_TABLE = "schema_history";
    private static final MigrationVersion SIGNING_VERSION = MigrationVersion.fromVersion("4");
    private static final Set<MigrationState> FUTURE_STATES =
            EnumSet.of(MigrationState.FUTURE_SUCCESS, MigrationState.FUTURE_FAILED);

    private final String storeName;
    private final DataSource source;
    private final String listTablesSql;
    private final Flyway flyway;

    /// - `store`: its name in messages
    /// - `dialect`: the folder of the migrations that only this database gets
    /// - `tables`: a query for the names of all tables
    private SchemaMigrator(String storeName, DataSource source, String dialect, String listTablesSql) {
        this.storeName = storeName;
        this.source = source;
        this.listTablesSql = listTablesSql;
        this.flyway = Flyway.configure(SchemaMigrator.class.getClassLoader())
                .dataSource(source)
                .loggers("slf4j")
                .table(HISTORY_TABLE)
                .locations("classpath:dev/quorate/store/portable", "classpath:dev/quorate/store/" + dialect)
                .failOnMissingLocations(true)
                .validateMigrationNaming(true)
                .load();
    }

    static SchemaMigrator ofSqlite(Path file, DataSource source) {
        return new SchemaMigrator(
                file.toString(), source, "sqlite", "select name from sqlite_master where type = 'table'");
    }

    static SchemaMigrator ofPostgresql(String storeName, DataSource source) {
        return new SchemaMigrator(
                storeName, source, "postgresql", "select tablename from pg_tables where schemaname = current_schema()");
    }

    void migrate() throws SQLException {
        requireOurTables();
        requireNotNewer(flyway.info());
        try {
            flyway.migrate();
        } catch (FlywayValidateException e) {
            throw new StoreException("the tables of the store " + storeName + " are not as Quorate made them", e);
        }
    }

    /// Creates the tables in the version that `original` has, so that the release which wrote that can restore a copy.
    void createLike(SchemaMigrator original) {
        var version = Arrays.stream(original.flyway.info().applied())
                .map(MigrationInfo::getVersion)
                .filter(Objects::nonNull)
                .max(MigrationVersion::compareTo)
                .orElse(MigrationVersion.LATEST);
        Flyway.configure(SchemaMigrator.class.getClassLoader())
                .configuration(flyway.getConfiguration())
                .target(version)
                .load()
                .migrate();
    }

    /// Checks the schema for reading, without migrating. The tables from before signing have all that a reader needs.
    /// Returns whether they have signatures.
    boolean checkReadable() throws SQLException {
        requireOurTables();
        var steps = flyway.info();
        requireNotNewer(steps);
        var pending = Arrays.stream(steps.pending())
                .map(MigrationInfo::getVersion)
                .filter(Objects::nonNull)
                .toList();
        if (pending.stream().anyMatch(version -> version.compareTo(SIGNING_VERSION) < 0)) {
            throw new StoreException("the store " + storeName
                    + " was written by an older Quorate; run `quorate serve` of this version once to upgrade it");
        }
        return !pending.contains(SIGNING_VERSION);
    }

    private void requireNotNewer(MigrationInfoService steps) {
        if (Arrays.stream(steps.all()).anyMatch(step -> FUTURE_STATES.contains(step.getState()))) {
            throw new StoreException("the store " + storeName
                    + " was written by a newer Quorate than this one; use that or a later one");
        }
    }

    /// For a bot that does not lead yet. Creates the tables in an empty database; the leader migrates older ones.
    void createOrCheckSchema() throws SQLException {
        if (listTables().isEmpty()) {
            migrate();
        } else {
            requireOurTables();
            requireNotNewer(flyway.info());
        }
    }

    /// Refuses a database that this version cannot migrate, and an empty one.
    void requireMigratable() throws SQLException {
        if (!listTables().contains(HISTORY_TABLE)) {
            throw new StoreException(storeName + " is not a store of Quorate");
        }
        requireNotNewer(flyway.info());
    }

    private void requireOurTables() throws SQLException {
        var names = listTables();
        if (!names.isEmpty() && !names.contains(HISTORY_TABLE)) {
            throw new StoreException("the store " + storeName + " is a database of another program");
        }
    }

    private List<String> listTables() throws SQLException {
        try (var connection = source.getConnection();
                var statement = connection.createStatement();
                var answer = statement.executeQuery(listTablesSql)) {
            var names = new ArrayList<String>();
            while (answer.next()) {
                names.add(answer.getString(1));
            }
            return names;
        }
    }
}
