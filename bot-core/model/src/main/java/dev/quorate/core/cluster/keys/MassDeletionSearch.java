package dev.quorate.core.cluster.keys;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Gatherers;

/// Finds a mass deletion with few requests. For each, even one with a limit, etcd 3.4 to 3.6 walks its index to the
/// end of the range, and that member applies no write meanwhile. The search goes back in growing strides, and bisects
/// only where it has found many more keys than there are now.
final class MassDeletionSearch {
    /// A busy machine walks this many keys in about 40 ms.
    static final long MAX_INDEX_KEYS = 50_000;

    private static final int STRIDE = 4;
    private static final int LONG_STRIDE = 64;

    /// In revisions. This takes ten counts.
    private static final long MAX_REVISIONS_BACK = 1 << 18;

    /// All counts of one search walk about this many keys at most, and so do all its pages.
    private static final long MAX_KEYS_WALKED = 1_000_000;

    /// A request is charged at least this many keys, which limits the number of round trips.
    private static final long MIN_REQUEST_COST = 15_000;

    private static final int MAX_PAGES_PER_FALL = 20;

    /// A deletion may consist of several requests, such as one for each prefix.
    private static final int MAX_DELETE_REQUESTS = 16;

    private static final int SAMPLE_SIZE = 15;
    private static final int MAX_SAMPLED_NAME_BYTES = 512;

    private final KeyCount now;
    private final KeyReader keys;
    private final TreeMap<Long, KeyCount> counts = new TreeMap<>();
    private long compactRevision;
    private long requestCost;
    private int pagesRead;

    MassDeletionSearch(KeyCount now, long compactRevision, KeyReader keys) {
        this.now = now;
        this.compactRevision = Math.max(0, compactRevision);
        this.keys = keys;
        requestCost = Math.max(MIN_REQUEST_COST, now.keys());
        counts.put(now.revision(), now);
    }

    KeyHistory searchHistory() {
        if (now.keys() > MAX_INDEX_KEYS) {
            return new KeyHistory(now, compactRevision, Optional.empty(), false, Optional.empty(), Optional.empty());
        }
        var oldest = Math.max(Math.max(1, compactRevision), now.revision() - MAX_REVISIONS_BACK);
        // This one comes first, because after a deletion it shows how large the index is.
        var _ = countKeysAt(oldest);
        var stride = requestCost > MIN_REQUEST_COST ? LONG_STRIDE : STRIDE;
        for (var back = 1L; now.revision() - back > oldest; back *= stride) {
            var _ = countKeysAt(now.revision() - back);
        }
        var fall = findLastBulkDeletion(now).or(this::findGradualLoss);
        var last = fall.flatMap(_ -> findLastRequest());
        var earlier = fall.filter(KeyFall::isInBulk).flatMap(found -> findLastBulkDeletion(found.before()));
        return new KeyHistory(now, compactRevision, fall, hasNamespaces(), last, earlier);
    }

    private Optional<KeyFall> findLastRequest() {
        return counts.descendingMap().values().stream()
                .filter(count -> count.isHalvedAt(now))
                .findFirst()
                .map(high -> bisect(high, counts.higherEntry(high.revision()).getValue(), 2 * now.keys()))
                .flatMap(this::confirmMassDeletion);
    }

    private Optional<KeyFall> findLastBulkDeletion(KeyCount end) {
        var low = end;
        for (var high : List.copyOf(
                counts.headMap(end.revision(), false).descendingMap().values())) {
            if (high.isHalvedAt(now)) {
                var fall = findBulkDeletion(high, low);
                if (fall.isPresent()) {
                    return fall;
                }
                low = high;
            }
        }
        return Optional.empty();
    }

    /// Leases may have ended before and after a deletion, so the search goes on at both sides of an ordinary step.
    private Optional<KeyFall> findBulkDeletion(KeyCount high, KeyCount low) {
        if (!high.isHalvedAt(now) || 3 * (high.keys() - low.keys()) < high.keys()) {
            return Optional.empty();
        }
        var step = bisect(high, low);
        var confirmed = confirmMassDeletion(step).orElse(null);
        if (confirmed == null) {
            return findBulkDeletion(step.after(), low).or(() -> findBulkDeletion(high, step.before()));
        }
        return Optional.of(new KeyFall(findDeletionStart(confirmed), step.after(), true, confirmed.sample()))
                .filter(fall -> fall.before().isHalvedAt(now));
    }

    private KeyCount findDeletionStart(KeyFall step) {
        var before = step.before();
        for (var requests = 1; requests < MAX_DELETE_REQUESTS; requests++) {
            var later = before;
            var earlier = counts.headMap(later.revision(), false).descendingMap().values().stream()
                    .filter(count -> count.fellInBulkTo(later))
                    .findFirst()
                    .or(() -> countKeysAt(later.revision() - 1).filter(count -> count.fellInBulkTo(later)))
                    .map(count -> bisect(count, later))
                    .flatMap(this::confirmMassDeletion);
            if (earlier.isEmpty()) {
                break;
            }
            before = earlier.get().before();
        }
        return before;
    }

    /// Returns the step with a sample of its keys, if it is a mass deletion. In ordinary use a revision takes one key,
    /// or the keys of one lease, or keys of a namespace that is deleted.
    private Optional<KeyFall> confirmMassDeletion(KeyFall step) {
        var lost = step.before().keys() - step.after().keys();
        var revisions = step.after().revision() - step.before().revision();
        Predicate<KeyReader.Page> isBeyondOrdinaryUse = gone -> {
            var leases = gone.leases().values().stream()
                    .filter(lease -> lease != 0)
                    .distinct()
                    .count();
            return leases
                                    + listUnleased(gone).size()
                                            * lost
                                            / Math.max(1, gone.leases().size())
                            > revisions
                    && !areOfDeletedNamespaces(gone.leases().keySet());
        };
        var gone = step.isInBulk() ? readDeleted(step, isBeyondOrdinaryUse).orElse(null) : null;
        if (gone == null) {
            return Optional.empty();
        }
        // Where the pages do not reach the keys that went, only a step that takes most keys by itself counts.
        var isMassDeletion = gone.leases().isEmpty()
                ? gone.next().isEmpty() || step.before().isHalvedAt(step.after())
                : isBeyondOrdinaryUse.test(gone);
        var unleased = listUnleased(gone);
        var leased = lost
                * (gone.leases().size() - unleased.size())
                / Math.max(1, gone.leases().size());
        var had = step.before();
        var before = leased == 0
                ? had
                : new KeyCount(had.revision(), had.keys(), OptionalLong.of(had.keys() - leased), OptionalLong.empty());
        return isMassDeletion
                ? Optional.of(new KeyFall(before, step.after(), true, pickSample(unleased)))
                : Optional.empty();
    }

    /// Returns the first keys that went in this step, as one page. Empty if the step is compacted.
    private Optional<KeyReader.Page> readDeleted(KeyFall step, Predicate<KeyReader.Page> isEnough) {
        var lost = step.before().keys() - step.after().keys();
        var gone = new KeyReader.Page(new TreeMap<>(), Optional.of("\0"));
        for (var read = 0;
                gone.next().isPresent() && gone.leases().size() < lost && mayReadPage(read) && !isEnough.test(gone);
                read++) {
            pagesRead++;
            var page = keys.readDeletedKeys(
                    gone.next().get(), step.before().revision(), step.after().revision());
            if (page.isEmpty()) {
                compactRevision = Math.max(compactRevision, step.before().revision() + 1);
                return Optional.empty();
            }
            gone.leases().putAll(page.get().leases());
            gone = new KeyReader.Page(gone.leases(), page.get().next());
        }
        return Optional.of(gone);
    }

    private static List<String> listUnleased(KeyReader.Page gone) {
        return gone.leases().entrySet().stream()
                .filter(key -> key.getValue() == 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static List<String> pickSample(List<String> names) {
        return names.stream()
                .filter(name -> name.length() <= MAX_SAMPLED_NAME_BYTES)
                .gather(Gatherers.windowFixed(Math.max(1, Math.ceilDiv(names.size(), SAMPLE_SIZE))))
                .map(some -> HexFormat.of().formatHex(some.getFirst().getBytes(StandardCharsets.ISO_8859_1)))
                .toList();
    }

    private boolean mayReadPage(int read) {
        return read == 0 || (read < MAX_PAGES_PER_FALL && pagesRead * requestCost < MAX_KEYS_WALKED);
    }

    private boolean areOfDeletedNamespaces(Set<String> gone) {
        return hasNamespaces()
                && gone.stream()
                        .map(KubernetesKeys::findNamespaceKey)
                        .distinct()
                        .allMatch(namespace -> namespace.isPresent() && !keys.exists(namespace.get()));
    }

    private boolean hasNamespaces() {
        return KubernetesKeys.DEFAULT_NAMESPACE_KEYS.stream().anyMatch(keys::exists);
    }

    private Optional<KeyFall> findGradualLoss() {
        return counts.descendingMap().values().stream()
                .max(Comparator.comparingLong(KeyCount::keys))
                .filter(peak -> peak.isHalvedAt(now))
                .map(peak -> KeyFall.of(peak, now, false))
                .filter(fall -> readDeleted(fall, _ -> false)
                        .map(gone -> gone.leases().isEmpty()
                                || (2 * listUnleased(gone).size()
                                                > gone.leases().size()
                                        && !areOfDeletedNamespaces(gone.leases().keySet())))
                        .orElse(false));
    }

    /// Returns two revisions at which the number of keys passes the middle between these counts. They are neighbors
    /// unless the counts are used up.
    private KeyFall bisect(KeyCount from, KeyCount to) {
        return bisect(from, to, (from.keys() + to.keys()) / 2);
    }

    private KeyFall bisect(KeyCount from, KeyCount to, long middle) {
        var high = from;
        var low = to;
        while (low.revision() - high.revision() > 1) {
            var between = countKeysAt((high.revision() + low.revision()) / 2);
            if (between.isEmpty()) {
                break;
            }
            if (between.get().keys() > middle) {
                high = between.get();
            } else {
                low = between.get();
            }
        }
        return KeyFall.between(high, low);
    }

    private Optional<KeyCount> countKeysAt(long revision) {
        if (revision >= Math.max(1, compactRevision)
                && revision < now.revision()
                && !counts.containsKey(revision)
                && counts.size() * requestCost < MAX_KEYS_WALKED) {
            var counted = keys.countKeys(revision);
            counted.ifPresentOrElse(
                    number -> counts.put(revision, KeyCount.of(revision, number)),
                    () -> compactRevision = revision + 1);
            requestCost = Math.max(requestCost, counted.orElse(0));
        }
        return Optional.ofNullable(counts.get(revision));
    }
}
