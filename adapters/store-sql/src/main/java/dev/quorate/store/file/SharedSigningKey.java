package dev.quorate.store.file;

import dev.quorate.core.file.PrivateFiles;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The configured key that all bots on one database share.
///
/// - `secret`: never printed
/// - `seen`: this bot's own marker file, which exists once the bot has found the database signed. It is outside
///   the database, so that stripping the signatures cannot make the database look like one that never had a key.
public record SharedSigningKey(String secret, Path seen) {
    public boolean wasSeenSigned() {
        return Files.exists(seen);
    }

    public void rememberSigned() {
        try {
            Files.createDirectories(StoreFile.parentOf(seen));
            PrivateFiles.createIfMissing(seen);
            PrivateFiles.sync(StoreFile.parentOf(seen));
        } catch (IOException e) {
            throw new StoreException("the file " + seen + " cannot be created; write another store-folder", e);
        }
    }

    public String howToTrust() {
        return "Check who can write to the store, and restore a backup. To trust it as it is, remove " + seen
                + ", and run `quorate record sign`";
    }

    @Override
    public String toString() {
        return "a key seen in " + seen;
    }
}
