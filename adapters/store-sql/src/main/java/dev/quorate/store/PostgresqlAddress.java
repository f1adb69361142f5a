package dev.quorate.store;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/// A PostgreSQL database and our user name there. The password is kept elsewhere.
///
/// - `sslMode`: PostgreSQL's mode for verifying the server, such as `verify-full`
/// - `rootCertificate`: the CA of the server's certificate; if empty, the authorities that Java trusts
public record PostgresqlAddress(
        String host, int port, String database, String user, String sslMode, Optional<Path> rootCertificate) {
    @Override
    public String toString() {
        return "postgresql://" + user + "@" + hostAndPort() + "/" + database;
    }

    String jdbcUrl() {
        return "jdbc:postgresql://" + hostAndPort() + "/" + URLEncoder.encode(database, StandardCharsets.UTF_8);
    }

    private String hostAndPort() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
