package dev.quorate.core.keys;

import dev.quorate.core.cluster.DeletedKeys;
import dev.quorate.core.cluster.Sha256;
import dev.quorate.core.database.KeyValueFields;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The keys and values of one plan, in a file whose SHA-256 the plan names. Each record is its length in four
/// bytes, and then an `mvccpb.KeyValue` with the key, its revision of creation and its value.
///
/// The keys are numbered in the order in which they were created. So a Kubernetes namespace is back before its objects,
/// and an owner before what it owns, which the garbage collector would otherwise delete.
final class KeyFile implements Closeable {

    /// Far more than etcd takes in one request. A damaged length must not fill the memory.
    private static final int MAX_RECORD_BYTES = 32 << 20;

    private record Place(long offset, int length, long createRevision) {}

    private final RandomAccessFile file;
    private final List<Place> places;

    /// Throws unless the file has this checksum.
    KeyFile(Path path, String sha256) throws IOException {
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
        var size = file.length();

        var offset = 0L;
        while (offset + Integer.BYTES <= size && found.size() < DeletedKeys.MAX_KEYS) {
            var length = in.readInt();
            if (length <= 0 || length > MAX_RECORD_BYTES) {
                break;
            }
            var stored = KeyValueFields.of(ByteBuffer.wrap(in.readNBytes(length)));
            found.add(new Place(offset + Integer.BYTES, length, stored.createRevision()));
            offset += Integer.BYTES + length;
        }
        if (offset != size || !Sha256.toHex(digest).equals(sha256)) {
            throw new IOException("it is not the one that was approved");
        }

        found.sort(Comparator.comparingLong(Place::createRevision));
        return found;
    }

    int size() {
        return places.size();
    }

    KeyValueFields read(int number) throws IOException {
        var place = places.get(number);
        var bytes = new byte[place.length()];
        file.seek(place.offset());
        file.readFully(bytes);
        return KeyValueFields.of(ByteBuffer.wrap(bytes));
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
