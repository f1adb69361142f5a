package dev.quorate.store.file;

import dev.quorate.core.file.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/// The key of a file-based store, generated automatically in a file next to it. The file gets its final name once
/// the whole store is signed. While no file has that name, the store is trusted as it is.
public record SigningKeyFile(Path file, String secret, boolean isSigned) {
    private static final int KEY_BYTES = 32;

    public static SigningKeyFile loadOrCreate(Path store) throws IOException {
        var file = pathFor(store);
        if (Files.exists(file)) {
            return new SigningKeyFile(file, read(file), true);
        }
        var random = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(random);
        var made = new SigningKeyFile(file, HexFormat.of().formatHex(random), false);
        PrivateFiles.write(made.temporaryPath(), (made.secret() + "\n").getBytes(StandardCharsets.UTF_8));
        return made;
    }

    /// Returns the key if it is readable. A user who only reads the store may lack that permission.
    public static Optional<String> readIfReadable(Path store) throws IOException {
        var file = pathFor(store);
        return Files.isReadable(file) ? Optional.of(read(file)) : Optional.empty();
    }

    /// Returns the key's path next to the real store file, resolving symbolic links.
    public static Path pathFor(Path store) throws IOException {
        var real = store.toRealPath();
        return real.resolveSibling(real.getFileName() + ".key");
    }

    private static String read(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.UTF_8).strip();
    }

    private Path temporaryPath() {
        return file.resolveSibling(file.getFileName() + ".new");
    }

    /// Gives the file its final name. That is durable when this returns.
    public void markSigned() {
        try {
            PrivateFiles.rename(temporaryPath(), file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String howToTrust() {
        return "Put the file back that belongs to " + file + ". To trust this one as it is, remove " + file
                + " and start again";
    }
}
