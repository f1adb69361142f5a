package dev.quorate.store;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;

/// Opens a PostgreSQL database so that every wait has a timeout and acknowledged writes survive a power cut.
final class PostgresqlConnections {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    /// Longer than the server's own limit on a statement, so that the server is the one that answers.
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

    private static final String JAVA_SSL_FACTORY = "org.postgresql.ssl.DefaultJavaSSLFactory";

    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration STATEMENT_TIMEOUT = Duration.ofSeconds(8);
    private static final Duration POOL_WAIT = Duration.ofSeconds(8);
    private static final int POOL_SIZE = 6;

    private PostgresqlConnections() {}

    /// For a program that holds no lease.
    static HikariDataSource openPool(PostgresqlAddress address, String password, boolean readOnly) {
        return openPool(address, password, readOnly, LeaseTiming.of(LeaseTiming.DEFAULT_LEASE));
    }

    /// Opens the first connection right away, so that a wrong address is reported here.
    static HikariDataSource openPool(PostgresqlAddress address, String password, boolean readOnly, LeaseTiming timing) {
        var config = new HikariConfig();
        config.setPoolName("journal");
        config.setJdbcUrl(address.jdbcUrl());
        config.setUsername(address.user());
        config.setPassword(password);
        config.addDataSourceProperty("ApplicationName", "quorate");
        config.addDataSourceProperty("connectTimeout", toSeconds(CONNECT_TIMEOUT));
        config.addDataSourceProperty("socketTimeout", toSeconds(ANSWER_TIMEOUT));
        config.addDataSourceProperty("tcpKeepAlive", "true");
        config.addDataSourceProperty("options", sessionOptions(timing));
        config.addDataSourceProperty("sslmode", address.sslMode());
        address.rootCertificate()
                .ifPresentOrElse(
                        file -> config.addDataSourceProperty("sslrootcert", file.toString()),
                        () -> config.addDataSourceProperty("sslfactory", JAVA_SSL_FACTORY));
        config.setMaximumPoolSize(POOL_SIZE);
        config.setMinimumIdle(1);
        config.setConnectionTimeout(NetworkDeadline.of(POOL_WAIT).toMillis());
        config.setReadOnly(readOnly);
        return new HikariDataSource(config);
    }

    /// A bot that stalls during a write keeps the lease row locked. Without the last limit, no bot could lead until it
    /// resumes.
    private static String sessionOptions(LeaseTiming timing) {
        return "-c synchronous_commit=on"
                + " -c lock_timeout=%ss".formatted(toSeconds(LOCK_TIMEOUT))
                + " -c statement_timeout=%ss".formatted(toSeconds(STATEMENT_TIMEOUT))
                + " -c idle_in_transaction_session_timeout=%ss".formatted(toSeconds(timing.longestPauseInWrite()));
    }

    private static String toSeconds(Duration timeout) {
        return Long.toString(NetworkDeadline.of(timeout).toSeconds());
    }

    /// Refuses a server that could lose acknowledged writes in a power cut.
    static void requireDurability(PostgresqlAddress address, DataSource source) throws SQLException {
        try (var connection = source.getConnection();
                var statement = connection.createStatement()) {
            for (var setting : List.of("fsync", "full_page_writes")) {
                try (var answer = statement.executeQuery("show " + setting)) {
                    if (!answer.next() || !answer.getString(1).equals("on")) {
                        throw new StoreException("the store " + address + " is on a server with " + setting
                                + " switched off, which loses records when the power goes; switch it on");
                    }
                }
            }
        }
    }
}
