package dev.quorate.snapshot;

import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.OffSiteStorage;
import dev.quorate.core.snapshot.SnapshotMetadata;
import dev.quorate.core.text.Sha256;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Keeps each snapshot as `NAME.age`, which `age --decrypt` opens. `NAME.properties` is written after it, and
/// describes it in plain text, so that a new bot can choose without fetching all.
public final class EncryptedStorage implements OffSiteStorage {
    static final String COPY_SUFFIX = ".age";

    private static final String METADATA_SUFFIX = ".properties";
    private static final Pattern COPY_NAME = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,199}\\.age");
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int MAX_METADATA_BYTES = 4096;
    private static final int MAX_COPIES = 2000;

    private final FileStorage storage;
    private final AgeKeys keys;
    /// The storage is listed every minute, so a metadata file is read only when it has changed.
    private final Map<FileStorage.Entry, Optional<Snapshot>> metadataCache = new ConcurrentHashMap<>();

    public EncryptedStorage(FileStorage storage, AgeKeys keys) {
        this.storage = storage;
        this.keys = keys;
    }

    public FileStorage storage() {
        return storage;
    }

    static boolean isCopyName(String name) {
        return COPY_NAME.matcher(name).matches();
    }

    @Override
    public String name() {
        return storage.name();
    }

    @Override
    public boolean canDecrypt() {
        return keys.canDecrypt();
    }

    @Override
    public boolean put(Snapshot snapshot, Cancellation cancellation) throws IOException {
        try (var session = storage.openSession(cancellation)) {
            var sum = Sha256.newDigest();
            try (var upload = session.write(snapshot.fileName() + COPY_SUFFIX);
                    var file = new DigestInputStream(Files.newInputStream(Path.of(snapshot.path())), sum)) {
                encrypt(file, upload, cancellation);
                if (!Sha256.toHex(sum).equals(snapshot.sha256())) {
                    return false;
                }
                upload.commit();
            }
            writeMetadata(snapshot, session);
            return true;
        }
    }

    @Override
    public void writeMetadata(Snapshot snapshot, Cancellation cancellation) throws IOException {
        try (var session = storage.openSession(cancellation)) {
            writeMetadata(snapshot, session);
        }
    }

    private static void writeMetadata(Snapshot snapshot, FileStorage.Session session) throws IOException {
        var note = SnapshotMetadata.forCopy(snapshot).toBytes();
        try (var upload = session.write(snapshot.fileName() + METADATA_SUFFIX)) {
            upload.add(note, 0, note.length);
            upload.commit();
        }
    }

    void encrypt(InputStream plain, FileStorage.Upload upload, Cancellation cancellation) throws IOException {
        var encrypting = keys.encryptTo(new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                upload.add(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                upload.add(bytes, offset, length);
            }
        });
        var buffer = new byte[BUFFER_BYTES];
        for (var count = plain.read(buffer); count >= 0; count = plain.read(buffer)) {
            cancellation.throwIfCanceled();
            encrypting.write(buffer, 0, count);
        }
        // Not after a failure: closing writes the last chunk.
        encrypting.close();
    }

    @Override
    public List<ListedCopy> list(Set<String> wanted, Cancellation cancellation) throws IOException {
        try (var session = storage.openSession(cancellation)) {
            var entries = session.listEntries().stream()
                    .collect(Collectors.toMap(FileStorage.Entry::name, entry -> entry, (_, later) -> later));
            var complete = entries.keySet().stream()
                    .filter(EncryptedStorage::isCopyName)
                    .map(copy -> copy.substring(0, copy.length() - COPY_SUFFIX.length()))
                    .filter(name -> entries.containsKey(name + METADATA_SUFFIX))
                    // A bucket may forbid deleting, and then grows for years. Our names end with their time.
                    .sorted(Comparator.<String, Boolean>comparing(wanted::contains)
                            .thenComparing(name -> name.substring(name.lastIndexOf('-') + 1))
                            .reversed())
                    .limit(Math.max(MAX_COPIES, wanted.size()))
                    .toList();
            var copies = new ArrayList<ListedCopy>();
            var current = new HashSet<FileStorage.Entry>();
            for (var name : complete) {
                cancellation.throwIfCanceled();
                var copy = Objects.requireNonNull(entries.get(name + COPY_SUFFIX));
                var note = Objects.requireNonNull(entries.get(name + METADATA_SUFFIX));
                current.add(note);
                readMetadata(name, note, session)
                        .ifPresent(snapshot -> copies.add(new ListedCopy(snapshot, copy.bytes(), copy.version())));
            }
            metadataCache.keySet().retainAll(current);
            return copies;
        }
    }

    private Optional<Snapshot> readMetadata(String name, FileStorage.Entry note, FileStorage.Session session)
            throws IOException {
        var known = metadataCache.get(note);
        if (known != null) {
            return known;
        }
        try (var text = session.read(note.name())) {
            var read = SnapshotMetadata.parse(text.readNBytes(MAX_METADATA_BYTES))
                    .toSnapshot(name, Provenance.Maker.FETCH);
            metadataCache.put(note, read);
            return read;
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    @Override
    public InputStream open(String fileName, Cancellation cancellation) throws IOException {
        return DecryptingStream.open(storage.openSession(cancellation), fileName + COPY_SUFFIX, keys);
    }

    /// The metadata goes first, so that half a deletion is never listed.
    @Override
    public void delete(String fileName, Cancellation cancellation) throws IOException {
        try (var session = storage.openSession(cancellation)) {
            session.delete(fileName + METADATA_SUFFIX);
            session.delete(fileName + COPY_SUFFIX);
        }
    }

    /// Writes, reads and deletes a small file. Returns why the deletion failed: a bucket may forbid that on purpose.
    public Optional<String> testAccess() throws IOException {
        var name = ".check" + COPY_SUFFIX;
        var words = "Quorate tried this place.".getBytes(StandardCharsets.UTF_8);
        try (var session = storage.forAccessTest().openSession(Cancellation.NEVER)) {
            try (var upload = session.write(name)) {
                encrypt(new ByteArrayInputStream(words), upload, Cancellation.NEVER);
                upload.commit();
            }
            try (var back = session.read(name)) {
                var bytes = (canDecrypt() ? keys.decryptFrom(back) : back).readNBytes(MAX_METADATA_BYTES);
                if (canDecrypt() ? !Arrays.equals(bytes, words) : bytes.length <= words.length) {
                    throw new IOException("the test file that I read back differs from the one that I wrote");
                }
            }
            try {
                session.delete(name);
                return Optional.empty();
            } catch (IOException e) {
                return Optional.of(String.valueOf(e.getMessage()));
            }
        }
    }
}
