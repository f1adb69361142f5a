package dev.quorate.core.gate.keys;

import dev.quorate.core.cluster.keys.DeletedKeys;
import dev.quorate.core.keyvalue.KeyNameSet;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.keyvalue.KubernetesValue;
import dev.quorate.core.port.KeyValueWriter;
import dev.quorate.core.text.Sha256;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// The keys and values of one plan, in a file whose SHA-256 the plan names. Each record is its length in four
/// bytes, and then an `mvccpb.KeyValue` with the key, its revision of creation and its value.
///
/// A record without a `mod_revision` is written. One with it is a value that the plan replaces, and that revision
/// guards the write. Those come first, and a key that has no other record is deleted.
///
/// The keys are numbered in the order in which they were created. Journals name them by these numbers.
public final class KeyFile implements Closeable {

    /// Far more than etcd takes in one request. A damaged length must not fill the memory.
    private static final int MAX_RECORD_BYTES = 32 << 20;

    private static final long NO_RECORD = -1;
    private static final Place NO_PLACE = new Place(NO_RECORD, NO_RECORD, 0, false);

    /// One key before and after the plan. It exists on at least one side.
    public record Change(Optional<KeyValueFields> replaced, Optional<KeyValueFields> written) {

        public String name() {
            return written.or(() -> replaced).orElseThrow().name();
        }

        public Optional<KubernetesObject> findReplacedObject() {
            return replaced.flatMap(KubernetesObject::of);
        }

        public Optional<KubernetesObject> findWrittenObject() {
            return written.flatMap(KubernetesObject::of);
        }

        /// Whether the two sides are different Kubernetes objects with one name.
        public boolean replacesOtherObject() {
            return findReplacedObject()
                    .flatMap(present -> findWrittenObject().filter(earlier -> !earlier.isSameAs(present)))
                    .isPresent();
        }

        public Change keepProgress(Instant now) {
            return findWrittenObject()
                    .map(object -> new Change(replaced, Optional.of(object.keepProgress(findReplacedObject(), now))))
                    .orElse(this);
        }

        Change reversed() {
            return new Change(written, replaced);
        }

        KeyValueWriter.Write toWrite() {
            var guard = replaced.map(KeyValueFields::modRevision).orElse(KeyValueWriter.ABSENT);
            return new KeyValueWriter.Write(name(), guard, written.map(KeyValueFields::value));
        }

        KeyValueWriter.Write toUndo(long writtenAt) {
            var guard = written.isPresent() ? writtenAt : KeyValueWriter.ABSENT;
            return new KeyValueWriter.Write(name(), guard, replaced.map(KeyValueFields::value));
        }
    }

    /// The offsets of a key's two records.
    private record Place(long replaced, long written, long createRevision, boolean isObject) {}

    private final RandomAccessFile file;
    private final List<Place> places;

    /// Throws unless the file has this checksum.
    public KeyFile(Path path, String sha256) throws IOException {
        file = new RandomAccessFile(path.toFile(), "r");
        try {
            places = verify(sha256);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /// Reads through the descriptor that stays open, so that the file cannot be exchanged afterwards.
    private List<Place> verify(String sha256) throws IOException {
        var digest = Sha256.newDigest();
        var in = new DataInputStream(
                new DigestInputStream(new BufferedInputStream(new FileInputStream(file.getFD())), digest));
        var found = new ArrayList<Place>();
        var unpaired = new LinkedHashMap<Long, Place>();
        var size = file.length();
        var offset = 0L;

        while (offset + Integer.BYTES <= size && found.size() + unpaired.size() <= DeletedKeys.MAX_KEYS) {
            var length = in.readInt();
            if (length <= 0 || length > MAX_RECORD_BYTES) {
                break;
            }
            var stored = KeyValueFields.of(ByteBuffer.wrap(in.readNBytes(length)));
            var name = KeyNameSet.hash(stored.name());
            var isObject = new KubernetesValue(stored.value()).isObject();
            if (stored.modRevision() != 0) {
                unpaired.put(name, new Place(offset, NO_RECORD, stored.createRevision(), isObject));
            } else {
                var other = Objects.requireNonNullElse(unpaired.remove(name), NO_PLACE);
                found.add(new Place(other.replaced(), offset, stored.createRevision(), isObject || other.isObject()));
            }
            offset += Integer.BYTES + length;
        }
        if (offset != size || !Sha256.toHex(digest).equals(sha256)) {
            throw new IOException("it is not the one that was approved");
        }

        found.addAll(unpaired.values());
        found.sort(Comparator.comparingLong(Place::createRevision));
        return found;
    }

    public int size() {
        return places.size();
    }

    long createRevisionOf(int number) {
        return places.get(number).createRevision();
    }

    /// Whether the plan deletes this key, or with `isUndo` whether its undo does.
    public boolean isDeleted(int number, boolean isUndo) {
        var place = places.get(number);
        return (isUndo ? place.replaced() : place.written()) == NO_RECORD;
    }

    /// Whether the key has a Kubernetes object on either side.
    public boolean isObject(int number) {
        return places.get(number).isObject();
    }

    public List<Integer> listObjects() {
        return IntStream.range(0, size()).filter(this::isObject).boxed().toList();
    }

    public Change read(int number) throws IOException {
        var place = places.get(number);
        return new Change(readRecord(place.replaced()), readRecord(place.written()));
    }

    private Optional<KeyValueFields> readRecord(long offset) throws IOException {
        if (offset == NO_RECORD) {
            return Optional.empty();
        }
        var length = new byte[Integer.BYTES];
        file.seek(offset);
        file.readFully(length);
        var bytes = new byte[Math.clamp(ByteBuffer.wrap(length).getInt(), 0, MAX_RECORD_BYTES)];
        file.readFully(bytes);
        return Optional.of(KeyValueFields.of(ByteBuffer.wrap(bytes)));
    }

    /// Offers one side of some keys as the past, for as long as this file is open.
    public PastKeys.Source toSource(IntPredicate isIncluded, Function<Change, Optional<KeyValueFields>> side) {
        return (selection, collector) -> {
            for (var number = 0; number < size(); number++) {
                var stored = isIncluded.test(number) ? side.apply(read(number)).orElse(null) : null;
                if (stored != null && selection.matches(stored.name())) {
                    collector.offerWithValue(stored);
                }
            }
        };
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
