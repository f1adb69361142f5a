package dev.quorate.core.port.store;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes a table as one metadata value of the [Outbox]. Each row is a list of fields, which may hold any text.
public final class MetadataRows {
    private MetadataRows() {}

    public static String encode(List<List<String>> rows) {
        return rows.stream()
                .map(row -> row.stream()
                        .map(field -> URLEncoder.encode(field, StandardCharsets.UTF_8))
                        .collect(Collectors.joining(" ")))
                .collect(Collectors.joining("\n"));
    }

    public static List<List<String>> decode(String stored) {
        return stored.lines()
                .map(line -> Stream.of(line.split(" ", -1))
                        .map(field -> URLDecoder.decode(field, StandardCharsets.UTF_8))
                        .toList())
                .toList();
    }
}
