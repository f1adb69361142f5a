package dev.quorate.deploy.kept;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One event of a simulated cluster: its time, its kind and its arguments. As text it is one line of tab-separated
/// fields; a multi-line drop-in is still one field.
record ChangeLogEntry(Instant at, String what, List<String> words) {
    ChangeLogEntry {
        words = List.copyOf(words);
    }

    static ChangeLogEntry parse(String line) {
        var fields = Arrays.stream(line.split("\t", -1))
                .map(ChangeLogEntry::unescaped)
                .toList();
        return new ChangeLogEntry(Instant.parse(fields.getFirst()), fields.get(1), fields.subList(2, fields.size()));
    }

    String text() {
        return Stream.concat(Stream.of(at.toString(), what), words.stream())
                .map(ChangeLogEntry::escaped)
                .collect(Collectors.joining("\t"));
    }

    private static String escaped(String field) {
        return field.replace("\\", "\\\\").replace("\t", "\\t").replace("\n", "\\n");
    }

    private static String unescaped(String field) {
        var text = new StringBuilder();
        for (var i = 0; i < field.length(); i++) {
            var c = field.charAt(i);
            if (c == '\\' && i + 1 < field.length()) {
                i++;
                text.append(
                        switch (field.charAt(i)) {
                            case 't' -> '\t';
                            case 'n' -> '\n';
                            default -> field.charAt(i);
                        });
            } else {
                text.append(c);
            }
        }
        return text.toString();
    }
}
