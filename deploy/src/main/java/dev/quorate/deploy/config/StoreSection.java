package dev.quorate.deploy.config;

import dev.quorate.deploy.yaml.ConfigException;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.deploy.yaml.YamlField;
import dev.quorate.deploy.yaml.YamlSection;
import dev.quorate.store.LeaseTiming;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Reads `store` and the `store-*` keys.
final class StoreSection {
    private static final String EXAMPLE = "sqlite:/var/lib/quorate/quorate.db";

    private static final String DEFAULT_FOLDER = "/var/lib/quorate";
    private static final List<String> POSTGRESQL_KEYS =
            List.of("store-password-file", "store-key-file", "store-folder", "store-lease");
    private static final int MIN_KEY_BYTES = 32;
    private static final Duration MIN_LEASE = Duration.ofSeconds(10);
    private static final Duration MAX_LEASE = Duration.ofMinutes(5);

    private StoreSection() {}

    static StoreSettings read(YamlSection top) {
        var field = top.require("store", EXAMPLE);
        var text = field.asText(EXAMPLE);
        if (text.startsWith("sqlite:")) {
            POSTGRESQL_KEYS.forEach(key -> top.find(key).ifPresent(StoreSection::refuseForSqlite));
            return readSqlite(field, text.substring("sqlite:".length()));
        }
        if (text.startsWith("postgresql:")) {
            return new StoreSettings.Postgresql(
                    PostgresqlUrlParser.parse(field, text),
                    SecretFile.of(top.require("store-password-file", "store-password"), "store-password"),
                    readKeyFile(top.find("store-key-file").orElseThrow(() -> missingKeyFileError(top, field))),
                    top.read("store-folder", at -> at.asPath(DEFAULT_FOLDER), Path.of(DEFAULT_FOLDER)),
                    top.read("store-lease", StoreSection::readLease, LeaseTiming.DEFAULT_LEASE));
        }
        throw field.error("unknown kind of store; write " + EXAMPLE);
    }

    private static StoreSettings readSqlite(YamlField field, String path) {
        if (path.isBlank()) {
            throw field.error("the file is missing; write " + EXAMPLE);
        }
        return new StoreSettings.Sqlite(field.asPath(path, EXAMPLE));
    }

    /// `set -C` keeps the command from overwriting a key whose line was only lost from the configuration.
    private static ConfigException missingKeyFileError(YamlSection top, YamlField store) {
        return top.missingKeyError("the key store-key-file is missing, so anybody who can write to the database could"
                + " approve plans; run (umask 077; set -C; openssl rand -hex 32 > " + store.asPath("store-key", EXAMPLE)
                + "), give that file to the user of each bot, and write store-key-file: store-key. If the database is"
                + " not new, stop all bots and run quorate record sign");
    }

    /// Refuses a short key, because anybody who can read the database could brute-force it.
    private static SecretFile readKeyFile(YamlField field) {
        var file = SecretFile.of(field, "store-key");
        if (file.path().toFile().isFile() && file.path().toFile().length() < MIN_KEY_BYTES) {
            throw field.error(file.path() + " is shorter than " + MIN_KEY_BYTES
                    + " characters; make one with openssl rand -hex 32, the same for each bot");
        }
        return file;
    }

    /// A slow database answer would end a shorter lease. A longer one would leave a cluster waiting for minutes.
    private static Duration readLease(YamlField field) {
        return field.asDuration(MIN_LEASE, MAX_LEASE, "a time from 10s to 5m");
    }

    private static void refuseForSqlite(YamlField field) {
        field.recordError("only PostgreSQL needs it; remove the key");
    }
}
