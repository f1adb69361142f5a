package dev.quorate.core.database;

import dev.quorate.core.keyvalue.ReadDeadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// A tree of pages with sorted keys. Only the pages on the path to the requested key are read.
public final class BoltBucket {
    /// The size of `root page u64, sequence u64`. Root page 0 means that the bucket's only page follows inline.
    private static final int HEADER_BYTES = 16;

    /// A tree of three levels holds millions of keys.
    private static final int MAX_DEPTH = 32;

    private static final int MAX_ENTRIES = 10_000;

    private final BoltFile file;
    private final BoltPage root;

    BoltBucket(BoltFile file, BoltPage root) {
        this.file = file;
        this.root = root;
    }

    static BoltBucket fromEntry(BoltFile file, BucketEntry entry) throws IOException {
        var numbers = entry.readValue(HEADER_BYTES);
        if (numbers.remaining() < HEADER_BYTES) {
            throw new CorruptFileException("one of its buckets is not valid");
        }
        var root = numbers.getLong(0);
        return new BoltBucket(file, root == 0 ? entry.readInlinePage(HEADER_BYTES) : file.readPage(root));
    }

    public Optional<BucketEntry> get(String name) throws IOException {
        var key = name.getBytes(StandardCharsets.UTF_8);
        var page = descendToLeaf(branch -> branch.findFloorIndex(key));
        if (page.count() == 0) {
            return Optional.empty();
        }
        var number = page.findFloorIndex(key);
        return Arrays.equals(page.readKey(number), key) ? Optional.of(page.readEntry(number)) : Optional.empty();
    }

    public Optional<BucketEntry> findLast() throws IOException {
        return readLast(1).stream().findFirst();
    }

    /// Returns the last entries in their order: as many as asked for, or fewer if the last page has no more.
    List<BucketEntry> readLast(int count) throws IOException {
        var page = descendToLeaf(branch -> branch.count() - 1);
        var found = new ArrayList<BucketEntry>();
        for (var number = Math.max(0, page.count() - count); number < page.count(); number++) {
            found.add(page.readEntry(number));
        }
        return found;
    }

    /// Returns the first entries in their order: as many as asked for, or fewer if the first page has no more.
    List<BucketEntry> readFirst(int count) throws IOException {
        var page = descendToLeaf(_ -> 0);
        var found = new ArrayList<BucketEntry>();
        for (var number = 0; number < Math.min(count, page.count()); number++) {
            found.add(page.readEntry(number));
        }
        return found;
    }

    /// Returns all entries of a small bucket, sorted by key.
    List<BucketEntry> readEntries() throws IOException {
        var found = new ArrayList<BucketEntry>();
        collectEntries(root, 0, found);
        return found;
    }

    private void collectEntries(BoltPage page, int depth, List<BucketEntry> found) throws IOException {
        if (depth > MAX_DEPTH || found.size() > MAX_ENTRIES) {
            throw new CorruptFileException("its pages do not form a valid tree");
        }
        for (var number = 0; number < page.count(); number++) {
            if (page.leaf()) {
                found.add(page.readEntry(number));
            } else {
                collectEntries(file.readPage(page.childPageId(number)), depth + 1, found);
            }
        }
    }

    interface Visitor {
        void visit(BucketEntry entry) throws IOException;
    }

    /// Visits every entry, the last key first, and holds only the pages on the way to it.
    void walkBackward(Visitor visitor) throws IOException {
        var _ = walk(root, 0, file.pageCount(), false, Optional.of(visitor));
    }

    /// Like `walkBackward`, but in the order of the keys.
    void walkForward(Visitor visitor) throws IOException {
        var _ = walk(root, 0, file.pageCount(), true, Optional.of(visitor));
    }

    /// Counts the pages that the bucket takes. An inline bucket takes none.
    long countPages() throws IOException {
        return root.start() % file.pageSize() == 0 ? walk(root, 0, file.pageCount(), false, Optional.empty()) : 0;
    }

    /// Returns the pages that it has read. A file whose branches share pages runs out of `budget`.
    private long walk(BoltPage page, int depth, long budget, boolean isForward, Optional<Visitor> visitor)
            throws IOException {
        ReadDeadline.check();
        var pages = page.countPages();
        if (depth > MAX_DEPTH || pages > budget) {
            throw new CorruptFileException("its pages do not form a valid tree");
        }
        for (var step = 0; step < page.count(); step++) {
            var number = isForward ? step : page.count() - 1 - step;
            if (!page.leaf()) {
                pages += walk(file.readPage(page.childPageId(number)), depth + 1, budget - pages, isForward, visitor);
            } else if (visitor.isPresent()) {
                visitor.get().visit(page.readEntry(number));
            }
        }
        return pages;
    }

    private interface ChildSelector {
        int selectChild(BoltPage branch) throws IOException;
    }

    private BoltPage descendToLeaf(ChildSelector childSelector) throws IOException {
        var page = root;
        for (var depth = 0; !page.leaf(); depth++) {
            if (page.count() == 0 || depth > MAX_DEPTH) {
                throw new CorruptFileException("its pages do not form a valid tree");
            }
            page = file.readPage(page.childPageId(childSelector.selectChild(page)));
        }
        return page;
    }
}
