package dev.quorate.core.changelog;

import dev.quorate.core.keyvalue.ReadDeadline;
import dev.quorate.core.port.Cancellation;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/// Reads the records of some files in their order, in constant memory. Files of one timeline may overlap, as when a
/// damaged one has a whole copy, so each revision is returned only once.
public final class ChangeLogReader implements Closeable {
    private final Iterator<Path> files;
    private final Cancellation cancel;
    private InputStream in = InputStream.nullInputStream();
    private long nextRevision;
    private boolean isAmidRevision;

    /// The files must be verified, so that each ends with a whole revision. Changes before `firstRevision` are
    /// skipped.
    public ChangeLogReader(List<Path> files, long firstRevision, Cancellation cancel) {
        this.files = files.iterator();
        this.cancel = cancel;
        nextRevision = firstRevision;
    }

    /// The first revision that has not been returned whole.
    public long nextRevision() {
        return nextRevision;
    }

    public Optional<ChangeRecord> next() throws IOException {
        while (true) {
            ReadDeadline.check();
            var next = ChangeRecordCodec.read(in);
            if (next.isEmpty()) {
                if (isAmidRevision) {
                    throw new IOException("a file of the log ends in the middle of revision " + nextRevision);
                }
                if (!files.hasNext()) {
                    return next;
                }
                cancel.throwIfCanceled();
                in.close();
                in = ChangeLogFolder.openRecords(files.next());
            } else if (!(next.get() instanceof ChangeRecord.Received(var change, _, _))) {
                return next;
            } else if (change.revision() >= nextRevision) {
                isAmidRevision = !change.endsRevision();
                nextRevision = change.revision() + (isAmidRevision ? 0 : 1);
                return next;
            }
        }
    }

    public Optional<ChangeRecord.Received> nextChange() throws IOException {
        for (var next = next(); next.isPresent(); next = next()) {
            if (next.get() instanceof ChangeRecord.Received received) {
                return Optional.of(received);
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
