package dev.quorate.runbooks.snapshot;

import dev.quorate.core.port.KeyChange;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Writes as much of an etcd database as the bot reads itself: the revision and the changes.
/// `BoltFile` and `BoltPage` describe the layout.
final class ModelDatabase {
    private static final int PAGE = 1024;
    private static final int HEADER = 16;
    private static final int ROOT = 2;
    private static final int META = 3;
    private static final int KEYS = 4;
    private static final int ENTRIES_PER_PAGE = 10;

    private record Entry(ByteBuffer key, ByteBuffer value) {}

    private ModelDatabase() {}

    static byte[] of(ModelData data, long compactRevision) {
        var changes = data.allChanges().map(ModelDatabase::entry).toList();
        var pages = KEYS + 1 + changes.size() / ENTRIES_PER_PAGE;
        var file = ByteBuffer.allocate(pages * PAGE);
        file.position(HEADER).putInt(0xed0cdaed).putInt(2).putInt(PAGE).putInt(0);
        file.putLong(ROOT).putLong(0).putLong(-1).putLong(pages).putLong(0);
        var checksum = 0xcbf29ce484222325L;
        for (var at = HEADER; at < file.position(); at++) {
            checksum = (checksum ^ Byte.toUnsignedLong(file.get(at))) * 0x100000001b3L;
        }
        file.putLong(checksum);

        writeLeaf(file, ROOT, List.of(entry("key", KEYS), entry("meta", META)));
        writeLeaf(file, KEYS, changes);
        writeLeaf(file, META, List.of(entry("finishedCompactRev", compactRevision)));
        return file.array();
    }

    private static Entry entry(String name, long number) {
        return new Entry(
                StandardCharsets.UTF_8.encode(name), ByteBuffer.allocate(HEADER).putLong(0, number));
    }

    private static Entry entry(KeyChange change) {
        var key = ByteBuffer.allocate(18)
                .putLong(change.revision())
                .put((byte) '_')
                .putLong(0);
        if (change.isDeletion()) {
            key.put((byte) 't');
        }
        return new Entry(key.flip(), change.stored());
    }

    private static void writeLeaf(ByteBuffer file, int page, List<Entry> entries) {
        file.position(page * PAGE)
                .putLong(page)
                .putShort((short) 2)
                .putShort((short) entries.size())
                .putInt(entries.size() / ENTRIES_PER_PAGE);
        var offset = entries.size() * HEADER;
        for (var entry : entries) {
            file.putInt(0)
                    .putInt(offset)
                    .putInt(entry.key().remaining())
                    .putInt(entry.value().remaining());
            offset += entry.key().remaining() + entry.value().remaining() - HEADER;
        }
        entries.forEach(entry -> file.put(entry.key()).put(entry.value()));
    }
}
