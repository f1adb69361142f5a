package dev.quorate.etcd;

import dev.quorate.core.port.KeyRange;
import io.etcd.jetcd.api.RangeResponse;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/// Chooses the range of each page of a scan. etcd counts all keys of a range, however few it sends, so asking for the
/// whole rest each time would cost it the square of the keys.
///
/// Keys are read as numbers, and a range is a few times as wide as the last full page. After a range that has not
/// filled its page, the width grows ever faster, so that a few requests cross any gap between keys.
final class PageRanges {
    /// Counting so many keys costs less than another request.
    private static final int FEW_KEYS = 10_000;

    private static final int MAX_DIGITS = 256;
    private static final int FIRST_WIDENING_BITS = 4;

    private final KeyRange whole;
    /// Clients may write meanwhile, so this is an estimate.
    private long keysLeft;

    private BigInteger width = BigInteger.ZERO;
    private int wideningBits;

    PageRanges(KeyRange whole) {
        this.whole = whole;
    }

    /// Empty if `page`, which answers `asked`, was the last one.
    Optional<KeyRange> findNext(KeyRange asked, RangeResponse page) {
        var isRest = asked.end().equals(whole.end());
        if (isRest && !page.getMore()) {
            return Optional.empty();
        }
        keysLeft = (isRest ? page.getCount() : keysLeft) - page.getKvsCount();
        var from = asked.end();
        if (page.getMore()) {
            var last = page.getKvsList().getLast().getKey().toString(StandardCharsets.ISO_8859_1);
            var first = page.getKvs(0).getKey().toString(StandardCharsets.ISO_8859_1);
            from = last + "\0";
            width = toNumber(last).subtract(toNumber(first));
            wideningBits = FIRST_WIDENING_BITS;
        } else {
            wideningBits *= 2;
        }
        width = width.max(BigInteger.ONE).shiftLeft(wideningBits);
        var end = toNumber(from).add(width);
        var isBefore = whole.end().equals("\0")
                ? end.bitLength() <= MAX_DIGITS * Byte.SIZE
                : end.compareTo(toNumber(whole.end())) < 0;
        return Optional.of(new KeyRange(from, isBefore && keysLeft > FEW_KEYS ? toKey(end) : whole.end()));
    }

    private static BigInteger toNumber(String key) {
        return new BigInteger(1, Arrays.copyOf(key.getBytes(StandardCharsets.ISO_8859_1), MAX_DIGITS));
    }

    private static String toKey(BigInteger number) {
        // A bit before the first digit keeps leading zeros in the array.
        var bytes = number.setBit(MAX_DIGITS * Byte.SIZE).toByteArray();
        return new String(bytes, 1, MAX_DIGITS, StandardCharsets.ISO_8859_1);
    }
}
