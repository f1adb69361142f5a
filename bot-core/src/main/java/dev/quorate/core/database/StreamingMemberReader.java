package dev.quorate.core.database;

import dev.quorate.core.cluster.StoredMembers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reads the member list from a streamed database without storing it: the database may be gigabytes long, while the
/// members take a page or two. Keeps only pages that may belong to the list, until it can be read.
///
/// The first two pages name the root page. The pages between the root and the members are tree pages whose keys are
/// member ids in hex, and hardly any other page looks like that.
public final class StreamingMemberReader {
    private static final int USUAL_PAGE = 4096;
    private static final int LARGEST_PAGE = 64 * 1024;
    private static final int HEX = 16;
    private static final int ID = 16;

    /// Enough for the members of a cluster that was changed ten thousand times.
    private static final int MOST_PAGES = 1024;

    private final Map<Long, byte[]> kept = new HashMap<>();
    private final Set<Long> roots = new HashSet<>();
    private byte[] page = new byte[USUAL_PAGE];
    private ByteOrder order = ByteOrder.LITTLE_ENDIAN;
    private int filled;
    private long passed;
    private Optional<StoredMembers> members = Optional.empty();

    /// Consumes the next bytes. Returns true once the members are known; no more input is needed then.
    public boolean consume(byte[] bytes, int offset, int length) throws IOException {
        var at = offset;
        while (members.isEmpty() && at < offset + length) {
            var part = Math.min(page.length - filled, offset + length - at);
            System.arraycopy(bytes, at, page, filled, part);
            filled += part;
            at += part;
            if (filled == page.length) {
                finishPage();
            }
        }
        return members.isPresent();
    }

    /// Returns the result. A stream that ended without its members is damaged or is not an etcd database.
    public StoredMembers members() {
        return members.orElseGet(() -> new StoredMembers.Unread("its database does not tell its members"));
    }

    private void finishPage() throws IOException {
        if (passed == 0 && page.length == USUAL_PAGE) {
            order = BoltFile.detectByteOrder(header(), BoltPage.HEADER);
            var size = header().getInt(BoltPage.HEADER + 8);
            if (Integer.bitCount(size) != 1 || size < USUAL_PAGE || size > LARGEST_PAGE) {
                throw new CorruptFileException("its first page says that pages have " + size + " bytes");
            }
            if (size > page.length) {
                page = Arrays.copyOf(page, size);
                return;
            }
        }
        var number = passed / page.length;
        if (number < 2) {
            roots.add(header().getLong(BoltPage.HEADER + 16));
        }
        if (number < 2 || isWanted(number)) {
            keepPage(number);
        }
        passed += page.length;
        filled = 0;
    }

    private ByteBuffer header() {
        return ByteBuffer.wrap(page).order(order);
    }

    private void keepPage(long number) {
        if (kept.size() < MOST_PAGES) {
            kept.put(number, page.clone());
        }
        if (kept.keySet().containsAll(roots)) {
            members = tryReadMembers();
        }
    }

    /// Free pages retain their old content, so this may keep too many pages. That does no harm.
    private boolean isWanted(long number) throws IOException {
        if (roots.contains(number)) {
            return true;
        }
        var header = header();
        if (header.getLong(0) != number || header.getShort(10) == 0) {
            return false;
        }
        try {
            return isMemberId(BoltPage.read(new FileWindow(new KeptPages(), passed, header, order), passed)
                    .readKey(0));
        } catch (CorruptFileException | MissingPageException e) {
            return false;
        }
    }

    private static boolean isMemberId(byte[] key) {
        if (key.length == 0 || key.length > ID) {
            return false;
        }
        for (var digit : key) {
            if (Character.digit(digit, HEX) < 0) {
                return false;
            }
        }
        return true;
    }

    /// Empty while a page is missing that may still come.
    private Optional<StoredMembers> tryReadMembers() {
        try {
            return Optional.of(EtcdDatabase.readMembers(new KeptPages()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /// A page that has not come yet, or that was not kept.
    private static final class MissingPageException extends IOException {
        private static final long serialVersionUID = 1;
    }

    /// The pages that are kept, as a file of unknown length.
    private final class KeptPages implements ByteSource {
        @Override
        public long size() {
            return Long.MAX_VALUE;
        }

        @Override
        public ByteBuffer read(long offset, int length) throws IOException {
            var bytes = new byte[length];
            for (var done = 0; done < length; ) {
                var from = kept.get((offset + done) / page.length);
                if (from == null) {
                    throw new MissingPageException();
                }
                var start = (int) ((offset + done) % page.length);
                var part = Math.min(length - done, page.length - start);
                System.arraycopy(from, start, bytes, done, part);
                done += part;
            }
            return ByteBuffer.wrap(bytes);
        }
    }
}
