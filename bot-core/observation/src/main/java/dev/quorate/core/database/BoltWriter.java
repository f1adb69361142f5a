package dev.quorate.core.database;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Writes a new bolt file with the buckets of another one, some of them replaced. It has no free pages, and stores no
/// list of them, so that bolt looks for them itself, as it does for etcd.
final class BoltWriter {
    private static final int BUCKET_ELEMENT_FLAG = 1;
    private static final int META_PAGES = 2;

    private final RandomAccessFile file;
    private final BoltFile before;
    private final Map<ByteBuffer, Long> newRoots = new HashMap<>();
    private long nextPage = META_PAGES;

    /// `child` is a page for an element of a branch, and 0 in a leaf.
    private record Element(ByteBuffer key, ByteBuffer value, long child) {
        int bytes() {
            return BoltPage.ELEMENT_BYTES + key.remaining() + value.remaining();
        }
    }

    BoltWriter(RandomAccessFile file, BoltFile before) {
        this.file = file;
        this.before = before;
    }

    /// Begins a tree that has no entries.
    TreeWriter beginTree() {
        return new TreeWriter(0);
    }

    /// Gives an existing bucket this tree, from the commit on.
    void replaceBucket(String name, TreeWriter tree) throws IOException {
        newRoots.put(StandardCharsets.UTF_8.encode(name), tree.finish());
    }

    void commit() throws IOException {
        var buckets = new TreeWriter(BUCKET_ELEMENT_FLAG);
        for (var entry : before.readBucketEntries()) {
            var root = newRoots.remove(entry.key());
            if (root == null) {
                var copy = beginTree();
                BoltBucket.fromEntry(before, entry).walkForward(one -> copy.add(one.key(), one.readWholeValue()));
                root = copy.finish();
            }
            buckets.add(
                    entry.key(),
                    ByteBuffer.allocate(2 * Long.BYTES).order(before.order()).putLong(0, root));
        }
        if (!newRoots.isEmpty()) {
            throw new CorruptFileException("it lacks one of etcd's buckets");
        }
        var root = buckets.finish();
        file.seek(0);
        for (var id = 0; id < META_PAGES; id++) {
            file.write(before.toMetaPage(id, root, nextPage));
        }
    }

    /// Takes entries in the order of their keys, and holds one unfinished page for each level of the tree.
    final class TreeWriter {
        private final int elementFlags;
        private final List<List<Element>> levels = new ArrayList<>();

        private TreeWriter(int elementFlags) {
            this.elementFlags = elementFlags;
        }

        void add(ByteBuffer key, ByteBuffer value) throws IOException {
            add(0, new Element(key, value, 0));
        }

        private List<Element> level(int level) {
            while (levels.size() <= level) {
                levels.add(new ArrayList<>());
            }
            return levels.get(level);
        }

        /// bolt panics at a branch with one child. So a branch is written only once two elements are left for the
        /// next.
        private void add(int level, Element element) throws IOException {
            var elements = level(level);
            elements.add(element);
            var left = level == 0 ? 1 : 2;
            var count = elements.size() - left;
            if (count >= left && sizeOf(elements.subList(0, count + 1)) > before.pageSize()) {
                var full = elements.subList(0, count);
                var parent = writePage(level, full);
                full.clear();
                add(level + 1, parent);
            }
        }

        /// Returns the root page.
        private long finish() throws IOException {
            for (var level = 0; ; level++) {
                var parent = writePage(level, level(level));
                if (level == levels.size() - 1) {
                    return parent.child();
                }
                add(level + 1, parent);
            }
        }

        private static int sizeOf(List<Element> elements) {
            var bytes = BoltPage.HEADER_BYTES;
            for (var element : elements) {
                bytes += element.bytes();
            }
            return bytes;
        }

        /// Returns the element that points to the new page. [BoltPage] describes the format.
        private Element writePage(int level, List<Element> elements) throws IOException {
            var pages = Math.ceilDiv(sizeOf(elements), before.pageSize());
            var page = ByteBuffer.allocate(pages * before.pageSize()).order(before.order());
            page.putLong(nextPage)
                    .putShort((short) (level == 0 ? BoltPage.LEAF_FLAG : BoltPage.BRANCH_FLAG))
                    .putShort((short) elements.size())
                    .putInt(pages - 1);
            var data = BoltPage.HEADER_BYTES + elements.size() * BoltPage.ELEMENT_BYTES;
            for (var element : elements) {
                var position = data - page.position();
                var key = element.key();
                var value = element.value();
                if (level == 0) {
                    page.putInt(elementFlags)
                            .putInt(position)
                            .putInt(key.remaining())
                            .putInt(value.remaining());
                } else {
                    page.putInt(position).putInt(key.remaining()).putLong(element.child());
                }
                page.put(data, key, key.position(), key.remaining())
                        .put(data + key.remaining(), value, value.position(), value.remaining());
                data += key.remaining() + value.remaining();
            }
            file.seek(nextPage * before.pageSize());
            file.write(page.array());
            var firstKey = elements.isEmpty()
                    ? ByteBuffer.allocate(0)
                    : elements.getFirst().key();
            nextPage += pages;
            return new Element(firstKey, ByteBuffer.allocate(0), nextPage - pages);
        }
    }
}
