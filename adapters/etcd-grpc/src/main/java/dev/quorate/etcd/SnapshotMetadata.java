package dev.quorate.etcd;

import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.DataHash;
import dev.quorate.core.cluster.Proof;
import dev.quorate.core.cluster.Provenance;
import dev.quorate.core.cluster.Snapshot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.regex.Pattern;

/// A snapshot's metadata, in a small file beside it, for the bot and for the person who restores it.
final class SnapshotMetadata {
    static final String ENDING = ".properties";

    private static final Pattern SHA_256 = Pattern.compile("[0-9a-f]{64}");

    private SnapshotMetadata() {}

    static Path beside(Path snapshot) {
        return snapshot.resolveSibling(snapshot.getFileName() + ENDING);
    }

    static void write(Snapshot snapshot, Optional<String> endpoint) throws IOException {
        var note = new Properties();
        note.setProperty("time", snapshot.at().toString());
        note.setProperty("bytes", Long.toString(snapshot.bytes()));
        note.setProperty("sha256", snapshot.sha256());
        note.setProperty("revision", Long.toString(snapshot.revision()));
        endpoint.ifPresent(url -> note.setProperty("endpoint", url));
        var known = snapshot.provenance();
        note.setProperty("maker", known.maker().name());
        known.cluster().ifPresent(id -> note.setProperty("cluster", id.hex()));
        known.hash().ifPresent(hash -> {
            note.setProperty("hash", Long.toString(hash.hash()));
            note.setProperty("hash.revision", Long.toString(hash.revision()));
            note.setProperty("hash.compacted", Long.toString(hash.compactRevision()));
        });
        known.proof().ifPresent(proof -> {
            note.setProperty("proof", proof.kind().name());
            note.setProperty("proof.time", proof.at().toString());
            note.setProperty("proof.detail", proof.detail());
            proof.keys().ifPresent(keys -> note.setProperty("proof.keys", Long.toString(keys)));
            proof.unleasedKeys().ifPresent(keys -> note.setProperty("proof.keys.unleased", Long.toString(keys)));
            proof.permanentKeys().ifPresent(keys -> note.setProperty("proof.keys.permanent", Long.toString(keys)));
        });
        known.copy().ifPresent(place -> note.setProperty("copy", place));
        known.held().ifPresent(why -> note.setProperty("held", why));
        var text = new ByteArrayOutputStream();
        note.store(text, "a verified etcd snapshot; sha256 is that of the whole file");
        replace(beside(Path.of(snapshot.path())), text.toByteArray());
    }

    /// Writes the note of a snapshot that has one.
    static void rewrite(Snapshot snapshot) throws IOException {
        write(snapshot, Optional.ofNullable(load(Path.of(snapshot.path())).getProperty("endpoint")));
    }

    /// A crash leaves the old content or the new one.
    static void replace(Path path, byte[] content) throws IOException {
        var part = path.resolveSibling(path.getFileName() + PartialSnapshot.ENDING);
        Files.deleteIfExists(part);
        try {
            try (var file = PartialSnapshot.create(part);
                    var out = Channels.newOutputStream(file)) {
                out.write(content);
                file.force(true);
            }
            Files.move(part, path, StandardCopyOption.ATOMIC_MOVE);
            PartialSnapshot.sync(path.resolveSibling("."));
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /// Returns the snapshot at this path. Empty if its note is missing or damaged, or if the size differs.
    static Optional<Snapshot> of(Path snapshot) {
        return noted(snapshot)
                .filter(noted -> noted.bytes() == snapshot.toFile().length());
    }

    /// Returns what the note says of the file at this path, whatever has become of the file.
    static Optional<Snapshot> noted(Path snapshot) {
        if (!Files.isRegularFile(beside(snapshot)) || !Files.isRegularFile(snapshot)) {
            return Optional.empty();
        }
        try {
            return read(load(snapshot), snapshot);
        } catch (IOException | IllegalArgumentException | DateTimeException _) {
            return Optional.empty();
        }
    }

    private static Properties load(Path snapshot) throws IOException {
        try (var in = Files.newInputStream(beside(snapshot))) {
            var note = new Properties();
            note.load(in);
            return note;
        }
    }

    private static Optional<Snapshot> read(Properties note, Path path) {
        var sha256 = note.getProperty("sha256", "");
        if (!SHA_256.matcher(sha256).matches()) {
            return Optional.empty();
        }
        return Optional.of(new Snapshot(
                Instant.parse(note.getProperty("time", "")),
                path.toString(),
                number(note, "bytes"),
                sha256,
                number(note, "revision"),
                List.of(),
                provenance(note)));
    }

    private static Provenance provenance(Properties note) {
        return new Provenance(
                text(note, "maker").map(Provenance.Maker::valueOf).orElse(Provenance.Maker.PLAN),
                text(note, "cluster").flatMap(ClusterId::parse),
                text(note, "hash")
                        .map(hash -> new DataHash.Hashed(
                                number(note, "hash.revision"), number(note, "hash.compacted"), Long.parseLong(hash))),
                text(note, "proof")
                        .map(kind -> new Proof(
                                Proof.Kind.valueOf(kind),
                                Instant.parse(note.getProperty("proof.time", "")),
                                note.getProperty("proof.detail", ""),
                                count(note, "proof.keys"),
                                count(note, "proof.keys.unleased"),
                                count(note, "proof.keys.permanent"))),
                text(note, "copy"),
                text(note, "held"));
    }

    private static Optional<String> text(Properties note, String key) {
        return Optional.ofNullable(note.getProperty(key));
    }

    private static long number(Properties note, String key) {
        return Long.parseLong(note.getProperty(key, ""));
    }

    private static OptionalLong count(Properties note, String key) {
        return text(note, key).stream().mapToLong(Long::parseLong).findFirst();
    }
}
