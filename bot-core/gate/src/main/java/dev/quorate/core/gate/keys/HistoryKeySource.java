package dev.quorate.core.gate.keys;

import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.port.KeyRange;
import dev.quorate.core.port.KeyValueReader;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.atomic.AtomicInteger;

/// Reads past keys from etcd's own history. It lists the names, and fetches only the values that are needed.
public record HistoryKeySource(KeyValueReader etcd, long revision) implements PastKeys.Source {

    private static final int MAX_NEIGHBORS = 2048;

    /// A few values that nobody needs cost less than another request.
    private static final int MAX_GAP = 8;

    @Override
    public void scan(KeySelection selection, PastKeys.Collector collector) throws IOException {
        var neighbors = new LinkedHashSet<String>();
        var gap = new AtomicInteger();

        etcd.scan(KeyRange.of(selection.pattern()), revision, false, stored -> {
            var key = stored.name();
            if (selection.matches(key) && collector.offer(key)) {
                neighbors.add(key);
                gap.set(0);
            }
            if (gap.getAndIncrement() > MAX_GAP || neighbors.size() == MAX_NEIGHBORS) {
                fetch(neighbors, collector);
            }
        });
        fetch(neighbors, collector);
    }

    /// One pass is enough, unless the selection is a namespace or a CRD, whose objects lie among many others.
    @Override
    public void scanAll(KeySelection selection, KeyValueFields.Visitor visitor) throws IOException {
        if (selection.containerKey().isPresent()) {
            scan(selection, _ -> true, visitor);
        } else {
            etcd.scan(KeyRange.of(selection.pattern()), revision, true, visitor);
        }
    }

    private void fetch(SequencedSet<String> neighbors, PastKeys.Collector collector) throws IOException {
        if (!neighbors.isEmpty()) {
            etcd.scan(KeyRange.between(neighbors.getFirst(), neighbors.getLast()), revision, true, stored -> {
                if (neighbors.contains(stored.name())) {
                    collector.take(stored);
                }
            });
            neighbors.clear();
        }
    }
}
