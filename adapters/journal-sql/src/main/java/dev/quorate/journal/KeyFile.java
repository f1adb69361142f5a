package dev.quorate.journal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/// The key of a file-based store, generated automatically in a file next to it. The file gets its final name once
/// the whole store is signed. While no file has that name, the store is trusted as it is.
record KeyFile(Path file, String secret, boolean isSigned) implements SignedMarker {
    private static final int BYTES = 32;

    static KeyFile of(Path journal) throws IOException {
        var file = at(journal);
        if (Files.exists(file)) {
            return new KeyFile(file, read(file), true);
        }
        var random = new byte[BYTES];
        new SecureRandom().nextBytes(random);
        var made = new KeyFile(file, HexFormat.of().formatHex(random), false);
        made.write();
        return made;
    }

    /// Returns the key if it is readable. A user who only reads the store may lack that permission.
    static Optional<String> find(Path journal) throws IOException {
        var file = at(journal);
        return Files.isReadable(file) ? Optional.of(read(file)) : Optional.empty();
    }

    /// Returns the key's path next to the real store file, resolving symbolic links.
    static Path at(Path journal) throws IOException {
        var real = journal.toRealPath();
        return real.resolveSibling(real.getFileName() + ".key");
    }

    private static String read(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.UTF_8).strip();
    }

    private void write() throws IOException {
        Files.deleteIfExists(unfinished());
        StateFiles.createIfMissing(unfinished());
        try (var channel = FileChannel.open(unfinished(), StandardOpenOption.WRITE)) {
            channel.write(StandardCharsets.UTF_8.encode(secret + "\n"));
            channel.force(true);
        }
    }

    private Path unfinished() {
        return file.resolveSibling(file.getFileName() + ".new");
    }

    @Override
    public boolean mayReplaceKey() {
        return !isSigned;
    }

    @Override
    public void remember() {
        try {
            Files.move(unfinished(), file, StandardCopyOption.ATOMIC_MOVE);
            StateFiles.sync(StateFiles.directory(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String howToTrust() {
        return "Put the file back that belongs to " + file + ". To trust this one as it is, remove " + file
                + " and start again";
    }
}
