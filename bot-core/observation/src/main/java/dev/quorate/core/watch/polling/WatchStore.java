package dev.quorate.core.watch.polling;

import dev.quorate.core.port.store.MetadataRows;
import dev.quorate.core.port.store.Outbox;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The watch's part of the store, so that the next bot repeats nothing. Every call can throw StoreException.
public record WatchStore(Outbox outbox) {

    /// No chat has this name, so the entries share the table of the chats' own.
    private static final String OWNER = "watch";

    /// Each row is a list of fields, which may hold any text.
    public List<List<String>> read(String storeKey) {
        return MetadataRows.decode(outbox.metadata(OWNER, storeKey).orElse(""));
    }

    public void write(String storeKey, List<List<String>> rows) {
        write(Map.of(storeKey, rows));
    }

    /// Writes several pages at once.
    void write(Map<String, List<List<String>>> pages) {
        var texts = pages.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, storeKey -> MetadataRows.encode(storeKey.getValue())));
        outbox.markDelivered(OWNER, List.of(), texts);
    }
}
