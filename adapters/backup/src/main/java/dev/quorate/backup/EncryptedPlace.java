package dev.quorate.backup;

import dev.quorate.core.cluster.Proof;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.port.Brake;
import dev.quorate.core.port.SecondPlace;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;

/// Keeps each snapshot as `NAME.age`, which `age --decrypt` opens. `NAME.properties` is written after it, and says
/// its time, size, revision, checksum and number of keys in plain text, so that a new bot can choose without fetching
/// all.
public record EncryptedPlace(Shelf shelf, AgeKeys keys) implements SecondPlace {
    static final String ENDING = ".age";

    private static final String NOTE = ".properties";
    private static final Pattern COPY = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,199}\\.age");
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int LONGEST_NOTE = 4096;
    private static final int MOST_COPIES = 2000;

    static boolean isCopy(String name) {
        return COPY.matcher(name).matches();
    }

    @Override
    public String name() {
        return shelf.name();
    }

    @Override
    public boolean canOpen() {
        return keys.canOpen();
    }

    @Override
    public boolean put(Snapshot snapshot, Brake brake) throws IOException {
        try (var visit = shelf.visit(brake)) {
            var sum = Sha256.begin();
            try (var upload = visit.write(snapshot.fileName() + ENDING);
                    var file = new DigestInputStream(Files.newInputStream(Path.of(snapshot.path())), sum)) {
                encrypt(file, upload, brake);
                if (!Sha256.hex(sum).equals(snapshot.sha256())) {
                    return false;
                }
                upload.commit();
            }
            var note = note(snapshot).getBytes(StandardCharsets.UTF_8);
            try (var upload = visit.write(snapshot.fileName() + NOTE)) {
                upload.add(note, 0, note.length);
                upload.commit();
            }
            return true;
        }
    }

    private static String note(Snapshot snapshot) {
        var keys = snapshot.proof().map(Proof::keys).orElse(OptionalLong.empty());
        return "time=%s\nbytes=%s\nrevision=%s\nsha256=%s\n"
                        .formatted(snapshot.at(), snapshot.bytes(), snapshot.revision(), snapshot.sha256())
                + (keys.isPresent() ? "keys=" + keys.getAsLong() + "\n" : "");
    }

    private void encrypt(InputStream plain, Shelf.Upload upload, Brake brake) throws IOException {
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
            brake.check();
            encrypting.write(buffer, 0, count);
        }
        // Not after a failure: closing writes the last chunk.
        encrypting.close();
    }

    @Override
    public List<Snapshot> list(Brake brake) throws IOException {
        try (var visit = shelf.visit(brake)) {
            var names = Set.copyOf(visit.names());
            var complete = names.stream()
                    .filter(EncryptedPlace::isCopy)
                    .map(copy -> copy.substring(0, copy.length() - ENDING.length()))
                    .filter(name -> names.contains(name + NOTE))
                    // A bucket may forbid deleting, and then grows for years. Our names end with their time.
                    .sorted(Comparator.comparing(
                            name -> name.substring(name.lastIndexOf('-') + 1), Comparator.reverseOrder()))
                    .limit(MOST_COPIES)
                    .toList();
            var copies = new ArrayList<Snapshot>();
            for (var name : complete) {
                try (var note = visit.read(name + NOTE)) {
                    described(name, note.readNBytes(LONGEST_NOTE)).ifPresent(copies::add);
                }
            }
            copies.sort(Comparator.comparing(Snapshot::at).reversed());
            return copies;
        }
    }

    private static Optional<Snapshot> described(String name, byte[] text) throws IOException {
        try {
            var note = new Properties();
            note.load(new ByteArrayInputStream(text));
            var copy = new Snapshot(
                    Instant.parse(note.getProperty("time", "")),
                    name,
                    Long.parseLong(note.getProperty("bytes", "")),
                    note.getProperty("sha256", ""),
                    Long.parseLong(note.getProperty("revision", "")));
            return Optional.of(Optional.ofNullable(note.getProperty("keys"))
                    .map(keys -> new Proof(
                            Proof.Kind.READ, copy.at(), "its note says so", OptionalLong.of(Long.parseLong(keys))))
                    .map(counted -> copy.with(copy.provenance().with(counted)))
                    .orElse(copy));
        } catch (IllegalArgumentException | DateTimeException _) {
            return Optional.empty();
        }
    }

    @Override
    public InputStream open(String fileName, Brake brake) throws IOException {
        var visit = shelf.visit(brake);
        InputStream source = InputStream.nullInputStream();
        try {
            source = visit.read(fileName + ENDING);
            return new FilterInputStream(keys.decrypting(source)) {
                @Override
                public void close() throws IOException {
                    try (visit) {
                        super.close();
                    }
                }
            };
        } catch (IOException | RuntimeException e) {
            visit.close();
            source.close();
            throw e;
        }
    }

    /// The note goes first, so that half a deletion is never listed.
    @Override
    public void delete(String fileName, Brake brake) throws IOException {
        try (var visit = shelf.visit(brake)) {
            visit.delete(fileName + NOTE);
            visit.delete(fileName + ENDING);
        }
    }

    /// Writes, reads and deletes a small file. Returns why the deletion failed: a bucket may forbid that on purpose.
    public Optional<String> tryOut() throws IOException {
        var name = ".check" + ENDING;
        var words = "Quorate tried this place.".getBytes(StandardCharsets.UTF_8);
        try (var visit = shelf.forTrial().visit(Brake.NEVER)) {
            try (var upload = visit.write(name)) {
                encrypt(new ByteArrayInputStream(words), upload, Brake.NEVER);
                upload.commit();
            }
            try (var back = visit.read(name)) {
                var bytes = (canOpen() ? keys.decrypting(back) : back).readNBytes(LONGEST_NOTE);
                if (canOpen() ? !Arrays.equals(bytes, words) : bytes.length <= words.length) {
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
