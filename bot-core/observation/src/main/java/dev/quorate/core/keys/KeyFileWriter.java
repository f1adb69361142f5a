package dev.quorate.core.keys;

import dev.quorate.core.cluster.keys.DeletedKeys;
import dev.quorate.core.gate.keys.KeyFile;
import dev.quorate.core.gate.keys.KeyFolder;
import dev.quorate.core.gate.keys.KubernetesGuard;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.keyvalue.ProtobufBuilder;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.KeyValueWriter;
import dev.quorate.core.text.Sha256;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.BitSet;

/// Writes a [KeyFile]. Closing it before `commit` deletes the file.
final class KeyFileWriter implements Closeable {

    private static final long BYTES_BETWEEN_CHECKS = 8 << 20;

    private final KeyFolder folder;
    private final Cancellation cancel;
    private final Path path;
    private final FileOutputStream file;
    private final MessageDigest digest = Sha256.newDigest();
    private final DataOutputStream out;
    private long writtenBytes;
    private long bytes;
    private long nextCheckAt;
    private boolean isCommitted;
    private String sha256 = "";

    /// `cancel` also ends the writing when the disk gets short.
    KeyFileWriter(KeyFolder folder, Cancellation cancel) throws IOException {
        this.folder = folder;
        this.cancel = cancel;
        path = folder.createFiles();
        file = new FileOutputStream(path.toFile());
        out = new DataOutputStream(new BufferedOutputStream(new DigestOutputStream(file, digest)));
    }

    void addWritten(KeyValueFields stored) throws IOException {
        var before = bytes;
        add(stored, KeyValueWriter.ABSENT);
        writtenBytes += bytes - before;
    }

    void addReplaced(KeyValueFields present) throws IOException {
        add(present, present.modRevision());
    }

    private void add(KeyValueFields stored, long modRevision) throws IOException {
        if (bytes >= nextCheckAt) {
            cancel.throwIfCanceled();
            nextCheckAt = bytes + BYTES_BETWEEN_CHECKS;
        }
        var record = new ProtobufBuilder()
                .addBytes(1, stored.key())
                .addNumber(2, stored.createRevision())
                .addBytes(5, stored.value());
        if (modRevision != KeyValueWriter.ABSENT) {
            record.addNumber(3, modRevision);
        }
        var encoded = record.toByteArray();
        out.writeInt(encoded.length);
        out.write(encoded);
        bytes += Integer.BYTES + encoded.length;
    }

    /// Ends the writing, and opens what was written.
    KeyFile open() throws IOException {
        out.flush();
        return new KeyFile(path, sha256());
    }

    private String sha256() {
        if (sha256.isEmpty()) {
            sha256 = Sha256.toHex(digest);
        }
        return sha256;
    }

    DeletedKeys.Copy commit(int keys) throws IOException {
        out.flush();
        file.getFD().sync();
        folder.sync();
        isCommitted = true;
        return new DeletedKeys.Copy(path.toString(), sha256(), keys, writtenBytes);
    }

    /// Commits another file in place of this one, which has only the changes with these numbers.
    DeletedKeys.Copy commitPart(KubernetesGuard.Changes changes, BitSet numbers) throws IOException {
        try (var part = new KeyFileWriter(folder, cancel)) {
            for (var number : numbers.stream().toArray()) {
                var change = changes.read(number);
                if (change.replaced().isPresent()) {
                    part.addReplaced(change.replaced().get());
                }
                if (change.written().isPresent()) {
                    part.addWritten(change.written().get());
                }
            }
            return part.commit(numbers.cardinality());
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
        if (!isCommitted) {
            KeyFolder.delete(path);
        }
    }
}
