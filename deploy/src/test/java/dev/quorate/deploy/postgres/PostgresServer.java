package dev.quorate.deploy.postgres;

import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.deploy.config.StoreSettings;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.store.PostgresqlAddress;
import dev.quorate.store.PostgresqlAuditRecord;
import dev.quorate.store.file.SharedSigningKey;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.sql.DataSource;

/// A PostgreSQL on loopback with its files in a folder, so that it comes back as it was left, on the same port.
public final class PostgresServer implements AutoCloseable {
    /// The server does not ask for one on loopback, but a configuration must name a file with one.
    public static final String PASSWORD = "not asked for on loopback";

    public static final String KEY = ConfigurationFolder.STORE_KEY;

    private static final String DATABASE = "quorate";

    private final Path data;
    private EmbeddedPostgres server;

    private PostgresServer(Path data) {
        this.data = data;
        this.server = start(FreePorts.claim());
    }

    public static PostgresServer in(Path folder) {
        var made = new PostgresServer(folder.resolve("postgresql"));
        made.makeDatabase();
        return made;
    }

    private void makeDatabase() {
        execute(server.getPostgresDatabase(), "create database " + DATABASE);
    }

    /// Runs SQL as the owner of the tables, bypassing every bot.
    public void sql(String statement) {
        execute(server.getDatabase("postgres", DATABASE), statement);
    }

    private static void execute(DataSource source, String sql) {
        try (var connection = source.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private EmbeddedPostgres start(int port) {
        try {
            return EmbeddedPostgres.builder()
                    .setDataDirectory(data)
                    .setCleanDataDirectory(false)
                    .setPort(port)
                    .setServerConfig("listen_addresses", "127.0.0.1")
                    .setServerConfig("fsync", "on")
                    .setServerConfig("full_page_writes", "on")
                    .setPGStartupWait(Await.DEADLINE)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException("PostgreSQL did not start; as root it needs unshare of util-linux", e);
        }
    }

    /// Returns the value of `store` for a configuration.
    public String url() {
        return "postgresql://postgres@127.0.0.1:" + server.getPort() + "/" + DATABASE + "?sslmode=disable";
    }

    /// Opens the bots' journal for reading.
    public PostgresqlAuditRecord reading() {
        return PostgresqlAuditRecord.openForReading(address(), PASSWORD, key());
    }

    /// Returns the key for a bot that has no folder of its own.
    public SharedSigningKey key() {
        return new SharedSigningKey(KEY, data.resolveSibling(DATABASE + ".signed"));
    }

    /// Returns the settings of a bot with this folder, and with a lease that outlasts a test.
    public StoreSettings.Postgresql settings(Path own) throws IOException {
        var password = Files.writeString(data.resolveSibling("database-password"), PASSWORD);
        var key = Files.writeString(data.resolveSibling("database-key"), KEY);
        return new StoreSettings.Postgresql(
                address(), new SecretFile(password), new SecretFile(key), own, Duration.ofMinutes(5));
    }

    public PostgresqlAddress address() {
        return new PostgresqlAddress("127.0.0.1", server.getPort(), DATABASE, "postgres", "disable", Optional.empty());
    }

    /// Shuts down cleanly, without waiting for connected clients.
    public void stop() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// SIGKILL for the server and every process of it.
    public void kill() {
        var master = master();
        var all = Stream.concat(Stream.of(master), master.descendants()).toList();
        all.forEach(ProcessHandle::destroyForcibly);
        all.stream().map(ProcessHandle::onExit).forEach(CompletableFuture::join);
        stop();
    }

    private ProcessHandle master() {
        try {
            var pid = Long.parseLong(Files.readAllLines(data.resolve("postmaster.pid"))
                    .getFirst()
                    .strip());
            return ProcessHandle.of(pid).orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Restarts the server after `stop` or `kill`.
    public void comeBack() {
        server = start(server.getPort());
    }

    @Override
    public void close() {
        stop();
    }
}
