package dev.quorate.backup;

import dev.quorate.core.cluster.Provenance;
import dev.quorate.core.cluster.Sha256;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.OffSiteStorage;
import dev.quorate.core.snapshot.SnapshotMetadata;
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
public final class EncryptedPlace implements OffSiteStorage {
    static final String ENDING = ".age";

    private static final String NOTE = ".properties";
    private static final Pattern COPY = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,199}\\.age");
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int LONGEST_NOTE = 4096;
    private static final int MOST_COPIES = 2000;

    private final Shelf shelf;
    private final AgeKeys keys;
    /// The storage is listed every minute, so a metadata file is read only when it has changed.
    private final Map<Shelf.Entry, Optional<Snapshot>> notes = new ConcurrentHashMap<>();

    public EncryptedPlace(Shelf shelf, AgeKeys keys) {
        this.shelf = shelf;
        this.keys = keys;
    }

    public Shelf shelf() {
        return shelf;
    }

    AgeKeys keys() {
        return keys;
    }

    static boolean isCopy(String name) {
        return COPY.matcher(name).matches();
    }

    @Override
    public String name() {
        return shelf.name();
    }

    @Override
    public boolean canDecrypt() {
        return keys.canOpen();
    }

    @Override
    public boolean put(Snapshot snapshot, Cancellation cancellation) throws IOException {
        try (var visit = shelf.visit(cancellation)) {
            var sum = Sha256.newDigest();
            try (var upload = visit.write(snapshot.fileName() + ENDING);
                    var file = new DigestInputStream(Files.newInputStream(Path.of(snapshot.path())), sum)) {
                encrypt(file, upload, cancellation);
                if (!Sha256.toHex(sum).equals(snapshot.sha256())) {
                    return false;
                }
                upload.commit();
            }
            writeNote(snapshot, visit);
            return true;
        }
    }

    @Override
    public void writeMetadata(Snapshot snapshot, Cancellation cancellation) throws IOException {
        try (var visit = shelf.visit(cancellation)) {
            writeNote(snapshot, visit);
        }
    }

    private static void writeNote(Snapshot snapshot, Shelf.Visit visit) throws IOException {
        var note = SnapshotMetadata.forCopy(snapshot).toBytes();
        try (var upload = visit.write(snapshot.fileName() + NOTE)) {
            upload.add(note, 0, note.length);
            upload.commit();
        }
    }

    private void encrypt(InputStream plain, Shelf.Upload upload, Cancellation cancellation) throws IOException {
        var encrypting = keys.encrypting(new OutputStream() {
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
        try (var visit = shelf.visit(cancellation)) {
            var entries = visit.entries().stream()
                    .collect(Collectors.toMap(Shelf.Entry::name, entry -> entry, (_, later) -> later));
            var complete = entries.keySet().stream()
                    .filter(EncryptedPlace::isCopy)
                    .map(copy -> copy.substring(0, copy.length() - ENDING.length()))
                    .filter(name -> entries.containsKey(name + NOTE))
                    // A bucket may forbid deleting, and then grows for years. Our names end with their time.
                    .sorted(Comparator.<String, Boolean>comparing(wanted::contains)
                            .thenComparing(name -> name.substring(name.lastIndexOf('-') + 1))
                            .reversed())
                    .limit(Math.max(MOST_COPIES, wanted.size()))
                    .toList();
            var copies = new ArrayList<ListedCopy>();
            var current = new HashSet<Shelf.Entry>();
            for (var name : complete) {
                cancellation.throwIfCanceled();
                var copy = Objects.requireNonNull(entries.get(name + ENDING));
                var note = Objects.requireNonNull(entries.get(name + NOTE));
                current.add(note);
                described(name, note, visit)
                        .ifPresent(snapshot -> copies.add(new ListedCopy(snapshot, copy.bytes(), copy.version())));
            }
            notes.keySet().retainAll(current);
            return copies;
        }
    }

    private Optional<Snapshot> described(String name, Shelf.Entry note, Shelf.Visit visit) throws IOException {
        var known = notes.get(note);
        if (known != null) {
            return known;
        }
        try (var text = visit.read(note.name())) {
            var read = SnapshotMetadata.parse(text.readNBytes(LONGEST_NOTE)).toSnapshot(name, Provenance.Maker.FETCH);
            notes.put(note, read);
            return read;
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    @Override
    public InputStream open(String fileName, Cancellation cancellation) throws IOException {
        return DecryptedCopy.open(shelf.visit(cancellation), fileName + ENDING, keys);
    }

    /// The metadata goes first, so that half a deletion is never listed.
    @Override
    public void delete(String fileName, Cancellation cancellation) throws IOException {
        try (var visit = shelf.visit(cancellation)) {
            visit.delete(fileName + NOTE);
            visit.delete(fileName + ENDING);
        }
    }

    /// Writes, reads and deletes a small file. Returns why the deletion failed: a bucket may forbid that on purpose.
    public Optional<String> tryOut() throws IOException {
        var name = ".check" + ENDING;
        var words = "Quorate tried this place.".getBytes(StandardCharsets.UTF_8);
        try (var visit = shelf.forTrial().visit(Cancellation.NEVER)) {
            try (var upload = visit.write(name)) {
                encrypt(new ByteArrayInputStream(words), upload, Cancellation.NEVER);
                upload.commit();
            }
            try (var back = visit.read(name)) {
                var bytes = (canDecrypt() ? keys.decrypting(back) : back).readNBytes(LONGEST_NOTE);
                if (canDecrypt() ? !Arrays.equals(bytes, words) : bytes.length <= words.length) {
                    throw new IOException("it gave back something else than I wrote");
                }
            }
            try {
                visit.delete(name);
                return Optional.empty();
            } catch (IOException e) {
                return Optional.of(String.valueOf(e.getMessage()));
            }
        }
    }
}
