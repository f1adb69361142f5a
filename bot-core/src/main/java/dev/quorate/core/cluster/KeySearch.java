package dev.quorate.core.cluster;

import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongFunction;

/// Finds a fall of the number of keys with few counts, because each makes the member walk its index of keys. It goes
/// back in growing strides, and bisects only where it has found many more keys than there are now.
final class KeySearch {
    private static final int STRIDE = 4;

    /// In revisions. This takes ten counts.
    private static final long FURTHEST = 1 << 18;

    /// A cluster with many keys gets fewer and longer strides, so that about this many keys are counted at most.
    private static final long MOST_COUNTED = 1_000_000;

    /// A deletion may consist of several requests, such as one for each prefix.
    private static final int MOST_REQUESTS = 16;

    private final KeyCount now;
    private final LongFunction<OptionalLong> keysAt;
    private final TreeMap<Long, KeyCount> counts = new TreeMap<>();
    private long compacted;

    KeySearch(KeyCount now, long compacted, LongFunction<OptionalLong> keysAt) {
        this.now = now;
        this.compacted = Math.max(0, compacted);
        this.keysAt = keysAt;
        counts.put(now.revision(), now);
    }

    KeyHistory history() {
        var oldest = Math.max(Math.max(1, compacted), now.revision() - FURTHEST);
        var stride = now.keys() > MOST_COUNTED / 10 ? FURTHEST : STRIDE;
        for (var back = 1L; now.revision() - back > oldest; back *= stride) {
            var _ = count(now.revision() - back);
        }
        var _ = count(oldest);
        var fall = counts.descendingMap().values().stream()
                .filter(count -> count.isHalvedAt(now))
                .findFirst()
                .flatMap(this::inBulk)
                .or(this::gradually);
        return new KeyHistory(now, compacted, fall);
    }

    private Optional<KeyFall> inBulk(KeyCount high) {
        var step = crossing(high, now);
        var before = step.before();
        for (var requests = 1; requests < MOST_REQUESTS; requests++) {
            var later = before;
            var earlier = counts.headMap(later.revision(), false).descendingMap().values().stream()
                    .filter(count -> count.fellInBulkTo(later))
                    .findFirst()
                    .or(() -> count(later.revision() - 1).filter(count -> count.fellInBulkTo(later)));
            if (earlier.isEmpty()) {
                break;
            }
            before = crossing(earlier.get(), later).before();
        }
        return Optional.of(new KeyFall(before, step.after()))
                .filter(fall -> fall.isInBulk() && fall.before().isHalvedAt(now));
    }

    private Optional<KeyFall> gradually() {
        return counts.descendingMap().values().stream()
                .max(Comparator.comparingLong(KeyCount::keys))
                .filter(peak -> peak.isLostAt(now))
                .map(peak -> new KeyFall(peak, now));
    }

    /// Returns two neighboring revisions at which the number of keys passes the middle between these counts.
    private KeyFall crossing(KeyCount from, KeyCount to) {
        var middle = (from.keys() + to.keys()) / 2;
        var high = from;
        var low = to;
        while (low.revision() - high.revision() > 1) {
            var between = count((high.revision() + low.revision()) / 2);
            if (between.isEmpty()) {
                break;
            }
            if (between.get().keys() > middle) {
                high = between.get();
            } else {
                low = between.get();
            }
        }
        return new KeyFall(high, low);
    }

    private Optional<KeyCount> count(long revision) {
        if (revision >= Math.max(1, compacted) && revision < now.revision() && !counts.containsKey(revision)) {
            keysAt.apply(revision)
                    .ifPresentOrElse(
                            keys -> counts.put(revision, new KeyCount(revision, keys)), () -> compacted = revision + 1);
        }
        return Optional.ofNullable(counts.get(revision));
    }
}
