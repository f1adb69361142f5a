package dev.quorate.store.file;

import dev.quorate.core.file.PrivateFiles;
import dev.quorate.core.run.AuditCheckpoint;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Where the record ended when this bot last wrote to it, in a file outside the database. A database that lacks this
/// event has gone back in time.
///
/// The file is written after the event and is not synced, so it can lag but is never ahead. A lagging or missing
/// bookmark only notices less, and no rule depends on noticing.
public final class RecordBookmark {
    private static final Logger LOG = LoggerFactory.getLogger(RecordBookmark.class);

    /// Every line has this length, so that one write replaces all of the last.
    private static final int LINE_LENGTH = 64;

    private final Path file;
    private Optional<AuditCheckpoint> lastSaved = Optional.empty();
    private boolean hasWriteFailed;

    private RecordBookmark(Path file) {
        this.file = file;
    }

    /// Uses a subfolder of the bot's own folder, so that copying `quorate.db*` back leaves it alone.
    public static RecordBookmark inFolder(Path own, String database) {
        return new RecordBookmark(
                own.resolve("seen").resolve(URLEncoder.encode(database, StandardCharsets.UTF_8) + ".position"));
    }

    /// Returns what the file says, whichever process wrote it.
    public Optional<AuditCheckpoint> read() {
        try (var in = Files.newInputStream(file)) {
            return AuditCheckpoint.parse(new String(in.readNBytes(LINE_LENGTH), StandardCharsets.US_ASCII).strip());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// Whether the file was last written before this time.
    public boolean isOlderThan(Instant time) {
        try {
            return Files.getLastModifiedTime(file).toInstant().isBefore(time);
        } catch (IOException _) {
            return false;
        }
    }

    /// Returns the furthest checkpoint that this process has set.
    public synchronized Optional<AuditCheckpoint> lastSaved() {
        return lastSaved;
    }

    public synchronized void advanceTo(AuditCheckpoint end) {
        if (lastSaved.filter(before -> before.position() >= end.position()).isPresent()) {
            return;
        }
        lastSaved = Optional.of(new AuditCheckpoint(end.position(), end.head(), ""));
        try {
            write(lastSaved.get().toShortText());
        } catch (IOException e) {
            if (!hasWriteFailed) {
                LOG.warn("{} cannot be written, so an older copy of the store may go unnoticed", file, e);
            }
            hasWriteFailed = true;
        }
    }

    /// An interrupt would close a channel, and a run that is being parked must still leave its mark.
    private void write(String text) throws IOException {
        PrivateFiles.createFolder(StoreFile.parentOf(file));
        PrivateFiles.createIfMissing(file);
        try (var out = new RandomAccessFile(file.toFile(), "rw")) {
            out.write((text + " ".repeat(LINE_LENGTH - 1 - text.length()) + "\n").getBytes(StandardCharsets.US_ASCII));
        }
    }
}
