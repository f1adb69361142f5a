package dev.quorate.store;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.quorate.core.file.PrivateFiles;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.store.file.StoreFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteDataSource;

/// Opens the file. A writer uses WAL and syncs each commit, so that acknowledged writes survive a power cut. A
/// transaction takes the write lock at its start, so that it never fails halfway for lack of it.
public final class SqliteFile {
    private static final Duration BUSY_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POOL_WAIT = Duration.ofSeconds(10);

    private static final long LIBRARY_BYTES = 1_500_000;

    private SqliteFile() {}

    public static DataSource openForWriting(Path file) throws IOException {
        var libraryFolder = nativeLibraryFolder(file);
        PrivateFiles.createFolder(libraryFolder);
        // The copy in use stays, and so holds its space for the next start.
        if (!libraryFolder.toString().equals(System.getProperty("org.sqlite.tmpdir"))) {
            deleteOldLibraries(libraryFolder);
        }
        setLibraryFolder(libraryFolder);
        var config = new SQLiteConfig();
        config.setJournalMode(SQLiteConfig.JournalMode.WAL);
        config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
        config.setTransactionMode(SQLiteConfig.TransactionMode.IMMEDIATE);
        config.enforceForeignKeys(true);
        return createDataSource(file, config);
    }

    static DataSource openForReading(Path file) throws IOException {
        if (Files.notExists(file) || Files.isDirectory(file)) {
            throw new StoreException("there is no store " + file);
        }
        // Behind a closed folder, a file is neither known to exist nor known not to.
        if (!Files.isReadable(file)) {
            throw new StoreException(
                    "you may not read the store " + file + ". Run this with sudo, or as the bot's user.");
        }
        setLibraryFolder(nativeLibraryFolder(file));
        var config = new SQLiteConfig();
        config.setReadOnly(true);
        return createDataSource(file, config);
    }

    /// For a copy that no bot uses yet. It stays a single file, without a WAL.
    static DataSource openCopy(Path file) {
        var config = new SQLiteConfig();
        config.setJournalMode(SQLiteConfig.JournalMode.DELETE);
        return createDataSource(file, config);
    }

    /// Copies the database as of one moment, with what is still in its WAL. Writers do not wait for it.
    static void copy(DataSource source, Path empty) throws SQLException {
        try (var connection = source.getConnection();
                var statement = connection.prepareStatement("vacuum into ?")) {
            statement.setString(1, empty.toAbsolutePath().toString());
            statement.execute();
        }
    }

    /// Uses one connection. SQLite serializes writes anyway, and in the pool they wait in order.
    public static HikariDataSource openPool(DataSource source, boolean readOnly) {
        var config = new HikariConfig();
        config.setPoolName("journal");
        config.setDataSource(source);
        config.setMaximumPoolSize(1);
        config.setConnectionTimeout(NetworkDeadline.of(POOL_WAIT).toMillis());
        config.setMaxLifetime(0);
        config.setReadOnly(readOnly);
        return new HikariDataSource(config);
    }

    /// Checks the whole file. A bot with root access must not rely on a record that is damaged anywhere.
    static void requireIntact(Path file, DataSource source) throws SQLException {
        try (var connection = source.getConnection()) {
            requireIntact(file, connection);
        }
    }

    static void requireIntact(Path file, Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var answer = statement.executeQuery("pragma quick_check(1)")) {
            if (!answer.next() || !answer.getString(1).equals("ok")) {
                throw SqliteErrors.damagedException(file);
            }
        }
    }

    private static DataSource createDataSource(Path file, SQLiteConfig config) {
        config.setBusyTimeout(Math.toIntExact(NetworkDeadline.of(BUSY_TIMEOUT).toMillis()));
        var source = new SQLiteDataSource(config);
        source.setUrl("jdbc:sqlite:" + file.toAbsolutePath());
        return source;
    }

    private static Path nativeLibraryFolder(Path file) {
        return StoreFile.parentOf(file).resolve("native");
    }

    /// The driver must unpack its native library where it may be executed, which /tmp often forbids. It reads the
    /// property once, on loading. Only the bot creates the directory: a reader may be root, and the bot could not
    /// use root's directory.
    private static void setLibraryFolder(Path libraryFolder) {
        if (System.getProperty("org.sqlite.tmpdir") == null
                && Files.isWritable(libraryFolder)
                && libraryFolder.toFile().getUsableSpace() >= LIBRARY_BYTES) {
            System.setProperty("org.sqlite.tmpdir", libraryFolder.toString());
        }
    }

    /// A killed process leaves its copy of the library behind, a megabyte each time. Deleting a copy in use is safe.
    private static void deleteOldLibraries(Path libraryFolder) throws IOException {
        try (var copies = Files.newDirectoryStream(libraryFolder, "sqlite-*")) {
            for (var copy : copies) {
                Files.deleteIfExists(copy);
            }
        }
    }
}
