package dev.quorate.deploy.config;

import dev.quorate.deploy.yaml.YamlField;
import dev.quorate.store.PostgresqlAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads `postgresql://user@host:port/database?sslmode=MODE&sslrootcert=FILE`. The port and the query are optional.
final class PostgresqlUrlParser {
    private static final String EXAMPLE = "postgresql://user@host/database";
    private static final int DEFAULT_PORT = 5432;
    private static final List<String> OPTIONS = List.of("sslmode", "sslrootcert");
    private static final List<String> SSL_MODES = List.of("disable", "prefer", "require", "verify-ca", "verify-full");
    private static final List<String> LOOPBACK_HOSTS = List.of("localhost", "127.0.0.1", "[::1]");

    private PostgresqlUrlParser() {}

    static PostgresqlAddress parse(YamlField field, String text) {
        var uri = parseUri(field, text);
        var options = parseOptions(field, uri);
        return new PostgresqlAddress(
                uri.getHost().replace("[", "").replace("]", ""),
                uri.getPort() < 0 ? DEFAULT_PORT : uri.getPort(),
                uri.getPath().substring(1),
                uri.getUserInfo(),
                readSslMode(field, uri, options),
                Optional.ofNullable(options.get("sslrootcert")).map(file -> readCaFile(field, file)));
    }

    private static URI parseUri(YamlField field, String text) {
        try {
            var uri = new URI(text);
            var user = uri.getUserInfo();
            if (uri.getHost() == null
                    || user == null
                    || user.isEmpty()
                    || uri.getPath().length() < 2) {
                throw field.error("not a database URL; write " + EXAMPLE);
            }
            if (user.contains(":")) {
                throw field.error("this contains a password; write " + EXAMPLE
                        + " and put the password into store-password-file");
            }
            return uri;
        } catch (URISyntaxException e) {
            throw field.error("not a database URL; write " + EXAMPLE);
        }
    }

    private static Map<String, String> parseOptions(YamlField field, URI uri) {
        var options = new HashMap<String, String>();
        if (uri.getQuery() != null) {
            for (var option : uri.getQuery().split("&", -1)) {
                var words = option.split("=", 2);
                if (words.length < 2 || !OPTIONS.contains(words[0])) {
                    throw field.error("unknown option " + words[0] + "; write one of " + String.join(", ", OPTIONS));
                }
                options.put(words[0], words[1]);
            }
        }
        return options;
    }

    /// Verifies a remote server by default, so that the record and the password reach only the intended one.
    private static String readSslMode(YamlField field, URI uri, Map<String, String> options) {
        var mode = options.getOrDefault("sslmode", LOOPBACK_HOSTS.contains(uri.getHost()) ? "prefer" : "verify-full");
        if (!SSL_MODES.contains(mode)) {
            throw field.error("unknown sslmode " + mode + "; write one of " + String.join(", ", SSL_MODES));
        }
        return mode;
    }

    private static Path readCaFile(YamlField field, String file) {
        var path = field.asPath(file, EXAMPLE + "?sslrootcert=db-ca.pem");
        if (!Files.isReadable(path)) {
            throw field.error("there is no readable file " + path + "; name the database's CA certificate");
        }
        return path;
    }
}
