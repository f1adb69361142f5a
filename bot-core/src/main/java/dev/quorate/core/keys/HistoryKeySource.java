package dev.quorate.core.keys;

import dev.quorate.core.port.KeyRange;
import dev.quorate.core.port.KeyValueReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Reads past keys from etcd's own history. It lists the names, and fetches only the values that are needed.
public record HistoryKeySource(KeyValueReader etcd, long revision) implements PastKeys.Source {

    private static final int MAX_NEIGHBORS = 256;

    @Override
    public void scan(KeySelection selection, PastKeys.Collector collector) throws IOException {
        var neighbors = new ArrayList<String>();

        etcd.scan(KeyRange.of(selection.pattern()), revision, false, stored -> {
            var key = stored.name();
            var isNeeded = selection.matches(key) && collector.offer(key);
            if (isNeeded) {
                neighbors.add(key);
            }
            if (!isNeeded || neighbors.size() == MAX_NEIGHBORS) {
                fetch(neighbors, collector);
            }
        });
        fetch(neighbors, collector);
    }

    /// No other key lies between these, so one range has exactly them.
    private void fetch(List<String> neighbors, PastKeys.Collector collector) throws IOException {
        if (!neighbors.isEmpty()) {
            etcd.scan(KeyRange.between(neighbors.getFirst(), neighbors.getLast()), revision, true, collector::take);
            neighbors.clear();
        }
    }
}
