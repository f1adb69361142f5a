package dev.quorate.core.database;

import dev.quorate.core.cluster.data.StoredMembers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Reads the member list from a streamed database without storing it: the database may be gigabytes long, while the
/// members take a page or two. Keeps only pages that may belong to the list, until it can be read.
///
/// The first two pages name the root page. The pages between the root and the members are tree pages whose keys are
/// member ids in hex, and hardly any other page looks like that.
public final class StreamingMemberReader {
    private static final int DEFAULT_PAGE_SIZE = 4096;
    private static final int MAX_PAGE_SIZE = 64 * 1024;
    private static final Pattern MEMBER_ID = Pattern.compile("\\p{XDigit}{1,16}");

    /// Enough for the members of a cluster that was changed ten thousand times.
    private static final int MAX_KEPT_PAGES = 1024;

    private final Map<Long, byte[]> keptPages = new HashMap<>();
    private final Set<Long> rootPageIds = new HashSet<>();
    private byte[] page = new byte[DEFAULT_PAGE_SIZE];
    private ByteOrder order = ByteOrder.LITTLE_ENDIAN;
    private int bytesInPage;
    private long pageOffset;
    private Optional<StoredMembers> members = Optional.empty();

    /// Consumes the next bytes. Returns true once the members are known; no more input is needed then.
    public boolean consume(byte[] bytes, int offset, int length) throws IOException {
        var at = offset;
        while (members.isEmpty() && at < offset + length) {
            var part = Math.min(page.length - bytesInPage, offset + length - at);
            System.arraycopy(bytes, at, page, bytesInPage, part);
            bytesInPage += part;
            at += part;
            if (bytesInPage == page.length) {
                processFullPage();
            }
        }
        return members.isPresent();
    }

    /// Returns the result. A stream that ended without its members is damaged or is not an etcd database.
    public StoredMembers members() {
        return members.orElseGet(() -> new StoredMembers.Unread("its database has no member list"));
    }

    private void processFullPage() throws IOException {
        if (pageOffset == 0 && page.length == DEFAULT_PAGE_SIZE) {
            order = BoltFile.detectByteOrder(header(), BoltPage.HEADER_BYTES);
            var size = header().getInt(BoltPage.HEADER_BYTES + 8);
            if (Integer.bitCount(size) != 1 || size < DEFAULT_PAGE_SIZE || size > MAX_PAGE_SIZE) {
                throw new CorruptFileException("its first page says that pages have " + size + " bytes");
            }
            if (size > page.length) {
                page = Arrays.copyOf(page, size);
                return;
            }
        }
        var number = pageOffset / page.length;
        if (number < 2) {
            rootPageIds.add(header().getLong(BoltPage.HEADER_BYTES + 16));
        }
        if (number < 2 || shouldKeepPage(number)) {
            keepPage(number);
        }
        pageOffset += page.length;
        bytesInPage = 0;
    }

    private ByteBuffer header() {
        return ByteBuffer.wrap(page).order(order);
    }

    private void keepPage(long number) {
        if (keptPages.size() < MAX_KEPT_PAGES) {
            keptPages.put(number, page.clone());
        }
        if (keptPages.keySet().containsAll(rootPageIds)) {
            members = tryReadMembers();
        }
    }

    /// Free pages retain their old content, so this may keep too many pages. That does no harm.
    private boolean shouldKeepPage(long number) throws IOException {
        if (rootPageIds.contains(number)) {
            return true;
        }
        var header = header();
        if (header.getLong(0) != number || header.getShort(10) == 0) {
            return false;
        }
        try {
            return isMemberId(BoltPage.read(new FileWindow(new KeptPages(), pageOffset, header, order), pageOffset)
                    .readKey(0));
        } catch (CorruptFileException | MissingPageException e) {
            return false;
        }
    }

    private static boolean isMemberId(byte[] key) {
        return MEMBER_ID.matcher(new String(key, StandardCharsets.ISO_8859_1)).matches();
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
                var from = keptPages.get((offset + done) / page.length);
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
