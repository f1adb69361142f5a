package dev.quorate.core.watch.polling;

import dev.quorate.core.port.store.Outbox;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The watch's part of the store, so that the next bot repeats nothing. Every call can throw StoreException.
public record WatchStore(Outbox outbox) {

    /// No chat has this name, so the entries share the table of the chats' own.
    private static final String OWNER = "watch";

    /// Each row is a list of fields, which may hold any text.
    public List<List<String>> read(String storeKey) {
        return outbox.metadata(OWNER, storeKey).stream()
                .flatMap(String::lines)
                .map(line -> Stream.of(line.split(" ", -1))
                        .map(field -> URLDecoder.decode(field, StandardCharsets.UTF_8))
                        .toList())
                .toList();
    }

    public void write(String storeKey, List<List<String>> rows) {
        write(Map.of(storeKey, rows));
    }

    /// Writes several pages at once.
    void write(Map<String, List<List<String>>> pages) {
        var texts = pages.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, storeKey -> encodeRows(storeKey.getValue())));
        outbox.markDelivered(OWNER, List.of(), texts);
    }

    private static String encodeRows(List<List<String>> rows) {
        return rows.stream()
                .map(row -> row.stream()
                        .map(field -> URLEncoder.encode(field, StandardCharsets.UTF_8))
                        .collect(Collectors.joining(" ")))
                .collect(Collectors.joining("\n"));
    }
}
