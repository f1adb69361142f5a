package dev.quorate.core.database;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// A tree of pages with sorted keys. Only the pages on the path to the requested key are read.
public final class Bucket {
    /// The size of `root page u64, sequence u64`. Root page 0 means that the bucket's only page follows inline.
    private static final int NUMBERS = 16;

    /// A tree of three levels holds millions of keys.
    private static final int DEEPEST = 32;

    private static final int MOST_ENTRIES = 10_000;

    private final BoltFile file;
    private final Page root;

    Bucket(BoltFile file, Page root) {
        this.file = file;
        this.root = root;
    }

    static Bucket in(BoltFile file, BucketEntry entry) throws IOException {
        var numbers = entry.value(NUMBERS);
        if (numbers.remaining() < NUMBERS) {
            throw new Damage("a bucket in it is none");
        }
        var root = numbers.getLong(0);
        return new Bucket(file, root == 0 ? entry.inline(NUMBERS) : file.page(root));
    }

    public Optional<BucketEntry> get(String name) throws IOException {
        var key = name.getBytes(StandardCharsets.UTF_8);
        var page = leaf(branch -> branch.upTo(key));
        if (page.count() == 0) {
            return Optional.empty();
        }
        var number = page.upTo(key);
        return Arrays.equals(page.key(number), key) ? Optional.of(page.entry(number)) : Optional.empty();
    }

    public Optional<BucketEntry> last() throws IOException {
        return last(1).stream().findFirst();
    }

    /// Returns the last entries in their order: as many as asked for, or fewer if the last page has no more.
    List<BucketEntry> last(int count) throws IOException {
        var page = leaf(branch -> branch.count() - 1);
        var found = new ArrayList<BucketEntry>();
        for (var number = Math.max(0, page.count() - count); number < page.count(); number++) {
            found.add(page.entry(number));
        }
        return found;
    }

    /// Returns all entries of a small bucket, sorted by key.
    List<BucketEntry> entries() throws IOException {
        var found = new ArrayList<BucketEntry>();
        collect(root, 0, found);
        return found;
    }

    private void collect(Page page, int depth, List<BucketEntry> found) throws IOException {
        if (depth > DEEPEST || found.size() > MOST_ENTRIES) {
            throw new Damage("its pages are no tree");
        }
        for (var number = 0; number < page.count(); number++) {
            if (page.leaf()) {
                found.add(page.entry(number));
            } else {
                collect(file.page(page.below(number)), depth + 1, found);
            }
        }
    }

    interface Visitor {
        void visit(BucketEntry entry) throws IOException;
    }

    /// Visits every entry, the last key first, and holds only the pages on the way to it.
    void backward(Visitor visitor) throws IOException {
        var _ = backward(root, 0, file.pages(), Optional.of(visitor));
    }

    /// Counts the pages that the bucket takes. An inline bucket takes none.
    long pages() throws IOException {
        return root.start() % file.pageSize() == 0 ? backward(root, 0, file.pages(), Optional.empty()) : 0;
    }

    /// Returns the pages that it has read. A file whose branches share pages runs out of `budget`.
    private long backward(Page page, int depth, long budget, Optional<Visitor> visitor) throws IOException {
        var pages = page.pages();
        if (depth > DEEPEST || pages > budget) {
            throw new Damage("its pages are no tree");
        }
        for (var number = page.count() - 1; number >= 0; number--) {
            if (!page.leaf()) {
                pages += backward(file.page(page.below(number)), depth + 1, budget - pages, visitor);
            } else if (visitor.isPresent()) {
                visitor.get().visit(page.entry(number));
            }
        }
        return pages;
    }

    private interface Choice {
        int in(Page branch) throws IOException;
    }

    private Page leaf(Choice choice) throws IOException {
        var page = root;
        for (var depth = 0; !page.leaf(); depth++) {
            if (page.count() == 0 || depth > DEEPEST) {
                throw new Damage("its pages are no tree");
            }
            page = file.page(page.below(choice.in(page)));
        }
        return page;
    }
}
