package dev.quorate.core.database;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A bolt file. Its first two pages are written alternately and point to everything else. The newer one with a valid
/// checksum is used, so an interrupted write leaves the previous state.
///
/// The page header is followed by `magic u32, version u32, page size u32, flags u32, root page u64, sequence u64, free
/// list u64, pages u64, transaction u64, checksum u64` (bbolt's db.go).
public final class BoltFile {
    private static final int MAGIC = 0xed0cdaed;
    private static final int VERSION = 2;
    private static final short META_FLAG = 4;
    private static final long NO_FREE_LIST = -1;
    private static final int META_BYTES = 64;
    private static final int CHECKSUM_OFFSET = 56;
    private static final int MIN_PAGE_SIZE = 1024;
    private static final int MAX_PAGE_SIZE = 64 * 1024;
    private static final int DEFAULT_PAGE_SIZE = 4096;

    private final ByteSource bytes;
    private final int pageSize;
    private final long allocatedPages;
    private final ByteOrder order;
    private final BoltBucket root;

    private record Meta(int pageSize, long root, long pages, long transaction, ByteOrder order) {}

    private BoltFile(ByteSource bytes, Meta meta) throws IOException {
        this.bytes = bytes;
        this.pageSize = meta.pageSize();
        this.allocatedPages = meta.pages();
        this.order = meta.order();
        this.root = new BoltBucket(this, readPage(meta.root()));
    }

    public static BoltFile open(ByteSource bytes) throws IOException {
        var start =
                FileWindow.of(bytes, 0, (int) Math.min(2 * DEFAULT_PAGE_SIZE, bytes.size()), ByteOrder.LITTLE_ENDIAN);
        var first = readMeta(start, 0);
        var second = first.isPresent() ? readMeta(start, first.get().pageSize()) : searchSecondMeta(start);
        var newest = first.filter(one -> second.isEmpty() || second.get().transaction() <= one.transaction())
                .or(() -> second);
        return new BoltFile(
                bytes,
                newest.orElseThrow(
                        () -> new CorruptFileException("neither of its two meta pages matches its checksum")));
    }

    public Optional<BoltBucket> findBucket(String name) throws IOException {
        var entry = root.get(name);
        return entry.isPresent() ? Optional.of(BoltBucket.fromEntry(this, entry.get())) : Optional.empty();
    }

    /// Empty if the bucket or the key is missing.
    Optional<BucketEntry> findEntry(String bucketName, String key) throws IOException {
        var bucket = findBucket(bucketName);
        return bucket.isPresent() ? bucket.get().get(key) : Optional.empty();
    }

    List<BoltBucket> listBuckets() throws IOException {
        var all = new ArrayList<BoltBucket>();
        for (var entry : root.readEntries()) {
            all.add(BoltBucket.fromEntry(this, entry));
        }
        return all;
    }

    List<BucketEntry> readBucketEntries() throws IOException {
        return root.readEntries();
    }

    /// Returns a meta page for a new file of this format, with these buckets and this number of pages. The page of a
    /// transaction is its number modulo 2.
    byte[] toMetaPage(long id, long rootPage, long pages) {
        var page = ByteBuffer.allocate(pageSize).order(order);
        page.putLong(id).putShort(META_FLAG);
        var meta = page.slice(BoltPage.HEADER_BYTES, META_BYTES).order(order);
        meta.putInt(MAGIC).putInt(VERSION).putInt(pageSize).putInt(0);
        meta.putLong(rootPage).putLong(0).putLong(NO_FREE_LIST).putLong(pages).putLong(id);
        meta.putLong(checksum(meta));
        return page.array();
    }

    ByteOrder order() {
        return order;
    }

    int pageSize() {
        return pageSize;
    }

    /// Returns the size that etcd reports and holds against its quota. The file is longer, because it grows in steps.
    long allocatedBytes() {
        return allocatedPages * pageSize;
    }

    long pageCount() {
        return bytes.size() / pageSize;
    }

    BoltPage readPage(long id) throws IOException {
        if (id < 2 || id > bytes.size() / pageSize) {
            throw new CorruptFileException("it points to page " + id + ", which it does not have");
        }
        var start = id * pageSize;
        var window = FileWindow.of(bytes, start, (int) Math.min(pageSize, bytes.size() - start), order);
        if (window.slice(start, BoltPage.HEADER_BYTES).getLong(0) != id) {
            throw new CorruptFileException("page " + id + " has a wrong page id");
        }
        return BoltPage.read(window, start);
    }

    /// Tries each page size to find the second page: with a damaged first page, the size is unknown.
    private static Optional<Meta> searchSecondMeta(FileWindow start) throws IOException {
        for (var size = MIN_PAGE_SIZE; size <= MAX_PAGE_SIZE; size *= 2) {
            var found = readMeta(start, size);
            if (found.isPresent() && found.get().pageSize() == size) {
                return found;
            }
        }
        return Optional.empty();
    }

    private static Optional<Meta> readMeta(FileWindow start, long at) throws IOException {
        if (at + BoltPage.HEADER_BYTES + META_BYTES > start.file().size()) {
            return Optional.empty();
        }
        var meta = start.slice(at + BoltPage.HEADER_BYTES, META_BYTES);
        meta.order(detectByteOrder(meta, 0));
        var isValid =
                meta.getInt(0) == MAGIC && meta.getInt(4) == VERSION && checksum(meta) == meta.getLong(CHECKSUM_OFFSET);
        if (!isValid || !isPageSize(meta.getInt(8))) {
            return Optional.empty();
        }
        return Optional.of(
                new Meta(meta.getInt(8), meta.getLong(16), meta.getLong(40), meta.getLong(48), meta.order()));
    }

    /// The magic number at `at` tells the byte order of the machine that wrote it. s390x is big-endian.
    static ByteOrder detectByteOrder(ByteBuffer page, int at) {
        return page.duplicate().order(ByteOrder.BIG_ENDIAN).getInt(at) == MAGIC
                ? ByteOrder.BIG_ENDIAN
                : ByteOrder.LITTLE_ENDIAN;
    }

    private static boolean isPageSize(int size) {
        return Integer.bitCount(size) == 1 && size >= MIN_PAGE_SIZE && size <= MAX_PAGE_SIZE;
    }

    /// FNV-1a with 64 bits.
    private static long checksum(ByteBuffer meta) {
        var hash = 0xcbf29ce484222325L;
        for (var at = 0; at < CHECKSUM_OFFSET; at++) {
            hash = (hash ^ Byte.toUnsignedLong(meta.get(at))) * 0x100000001b3L;
        }
        return hash;
    }
}
