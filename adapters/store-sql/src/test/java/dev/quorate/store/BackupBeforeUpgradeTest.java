package dev.quorate.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Somebody installs a release, and takes the backup before its first start. That backup is the way back.
@ExtendWith(Postgres.Shared.class)
@Tag("slow")
@Tag("programs")
final class BackupBeforeUpgradeTest {
    @Test
    void a_backup_has_the_schema_version_of_its_database(Postgres postgres, @TempDir Path folder) {
        var address = postgres.database();
        var timing = LeaseTiming.of(Duration.ofSeconds(15));
        LeaseCandidate.connect(address, Postgres.PASSWORD, Postgres.KEY, "ada", timing, new SettableMonotonicClock())
                .close();
        postgres.sql(address.database(), "delete from schema_history where version::int > 4");

        var backup = new StoreBackup(folder.resolve("backup.db"));
        try (var store = PostgresqlAuditRecord.openForReading(address, Postgres.PASSWORD, Postgres.KEY)) {
            backup.write(store, Optional.of(Postgres.KEY.secret()), Instant.EPOCH);
        }

        try (var copy = Jdbi.open("jdbc:sqlite:" + backup.file())) {
            assertThat(copy.select("select max(version) from schema_history")
                            .mapTo(String.class)
                            .one())
                    .isEqualTo("4");
        }
    }
}
