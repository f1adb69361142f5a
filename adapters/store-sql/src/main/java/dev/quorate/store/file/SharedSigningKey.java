package dev.quorate.store.file;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The configured key that all bots on one database share.
///
/// - `secret`: never printed
/// - `seen`: this bot's own marker file, which exists once the bot has found the database signed
public record SharedSigningKey(String secret, Path seen) implements SignedMarker {
    @Override
    public boolean isSigned() {
        return Files.exists(seen);
    }

    @Override
    public boolean mayReplaceKey() {
        return false;
    }

    @Override
    public void markSigned() {
        try {
            Files.createDirectories(PrivateFiles.parentOf(seen));
            PrivateFiles.createIfMissing(seen);
            PrivateFiles.syncDirectory(PrivateFiles.parentOf(seen));
        } catch (IOException e) {
            throw new StoreException("the file " + seen + " cannot be made; write another store-folder", e);
        }
    }

    @Override
    public String howToTrust() {
        return "Check who can write to the store. To trust it as it is, remove " + seen
                + " at each bot and start again";
    }

    @Override
    public String toString() {
        return "a key seen in " + seen;
    }
}
