package dev.quorate.deploy.config;

import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.store.PostgresqlAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;

/// The location of the audit record and of a bot's own files.
public sealed interface StoreSettings {
    /// Returns the folder of this bot's own files. The clusters' snapshots are below it.
    Path folder();

    /// One file; its lock is beside it.
    record Sqlite(Path file) implements StoreSettings {
        @Override
        public Path folder() {
            return Objects.requireNonNull(file.getParent(), "the store's path is absolute");
        }
    }

    /// One database for several bots.
    ///
    /// - `key`: the bots' signing key, which keeps whoever can write the database from approving plans
    /// - `lease`: how long a bot stays leader without reaching the database
    record Postgresql(PostgresqlAddress address, SecretFile password, SecretFile key, Path folder, Duration lease)
            implements StoreSettings {}
}
