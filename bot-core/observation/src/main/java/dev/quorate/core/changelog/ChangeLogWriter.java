package dev.quorate.core.changelog;

import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.Clock;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/// Appends to one timeline. After an IOException it must be closed.
final class ChangeLogWriter implements Closeable {

    /// Only sealed files go off-site, and a change must be there within a minute.
    private static final Duration MAX_OPEN_TIME = Duration.ofSeconds(30);

    private static final Duration SYNC_INTERVAL = Duration.ofMillis(400);
    private static final int BUFFER_BYTES = 64 << 10;

    /// One revision may make a file this many times as large as usual, which is less than half of the log's room.
    /// The last file is never deleted, so no snapshot could make up for a larger one.
    private static final int MAX_OVERSIZE = 7;

    private final ChangeLogFolder folder;
    private final long fileBytes;
    private final Cancellation spaceGuard;
    private final Clock clock;
    private final LogTimeline timeline;
    private long last;
    private boolean isAmidRevision;
    private Optional<OpenFile> open = Optional.empty();

    private final class OpenFile {
        private final ChangeLogFile marker = ChangeLogFile.marker(timeline, last, clock.now());
        private final Duration openedAt = clock.elapsed();
        private final FileOutputStream file;
        private final DataOutputStream out;
        private Duration syncedAt = openedAt;
        private int syncedBytes;

        OpenFile() throws IOException {
            file = folder.create(marker);
            out = new DataOutputStream(new BufferedOutputStream(file, BUFFER_BYTES));
            out.writeInt(ChangeRecordCodec.MAGIC);
        }
    }

    /// `spaceGuard` is asked before each new file.
    ChangeLogWriter(
            ChangeLogFolder folder,
            LogTimeline timeline,
            long last,
            long fileBytes,
            Cancellation spaceGuard,
            Clock clock) {
        this.folder = folder;
        this.timeline = timeline;
        this.last = last;
        this.fileBytes = fileBytes;
        this.spaceGuard = spaceGuard;
        this.clock = clock;
    }

    /// The last whole revision.
    long last() {
        return last;
    }

    boolean isAmidRevision() {
        return isAmidRevision;
    }

    /// The first revision that no sealed file has.
    long firstUnsealed() {
        return open.map(file -> file.marker.first()).orElse(last + 1);
    }

    void append(ChangeRecord record) throws IOException {
        if (open.isEmpty()) {
            spaceGuard.throwIfCanceled();
            open = Optional.of(new OpenFile());
        }
        var out = open.get().out;
        var bytes = ChangeRecordCodec.encode(record);
        if (out.size() + (long) bytes.length > MAX_OVERSIZE * fileBytes) {
            throw new ChangeWatch.TooLarge("revision " + (last + 1) + " is too large for the log's `max-size`");
        }
        out.write(bytes);
        if (record instanceof ChangeRecord.Received(var change, _, _)) {
            isAmidRevision = !change.endsRevision();
            last = isAmidRevision ? last : change.revision();
        }
        if (out.size() >= fileBytes) {
            seal();
        }
    }

    /// Hands everything to the kernel, so that it outlives this process, and to the disk a moment later.
    void flush() throws IOException {
        if (open.isEmpty()) {
            return;
        }
        var file = open.get();
        file.out.flush();
        var now = clock.elapsed();
        if (file.syncedBytes != file.out.size() && now.minus(file.syncedAt).compareTo(SYNC_INTERVAL) >= 0) {
            file.file.getFD().sync();
            file.syncedAt = now;
            file.syncedBytes = file.out.size();
        }
        if (now.minus(file.openedAt).compareTo(MAX_OPEN_TIME) >= 0) {
            seal();
        }
    }

    /// Does nothing in the middle of a revision, which never spans two files.
    void seal() throws IOException {
        if (!isAmidRevision) {
            close();
        }
    }

    /// On a full disk, what was written so far is sealed all the same.
    @Override
    public void close() throws IOException {
        if (open.isPresent()) {
            var file = open.get();
            open = Optional.empty();
            try {
                file.out.close();
            } finally {
                folder.seal(file.marker);
            }
        }
    }
}
