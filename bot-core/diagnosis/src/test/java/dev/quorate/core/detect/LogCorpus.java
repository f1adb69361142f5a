package dev.quorate.core.detect;

import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.redaction.Redactor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The lines that `deploy/tools/record-logs` has recorded, as they reach a detector.
public final class LogCorpus {
    private static final Path FOLDER = Path.of("../diagnosis/src/test/resources/dev/quorate/core/detect/corpus");

    /// Under systemd, etcd 3.4 sends its lines to the journal without this.
    private static final Pattern TEXT_PREFIX = Pattern.compile("^\\d{4}-\\S+ \\S+ [A-Z] \\| [\\w/]+: ");

    private LogCorpus() {}

    static List<String> listFaults() {
        try (var files = Files.list(FOLDER)) {
            return files.map(file -> file.getFileName().toString().replace(".txt", ""))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the lines of a fault by release and format, such as `3.5/json`.
    public static SortedMap<String, List<LogLine>> read(String fault) {
        var redactor = new Redactor();
        var variants = new TreeMap<String, List<LogLine>>();
        try {
            for (var row : Files.readAllLines(FOLDER.resolve(fault + ".txt"))) {
                var cells = row.split("\t", 2);
                var text = redactor.redactLine(cells[1]);
                variants.computeIfAbsent(cells[0], _ -> new ArrayList<>()).add(LogLine.ofEtcd(Instant.EPOCH, text));
                if (cells[0].equals("3.4/text")) {
                    variants.computeIfAbsent("3.4/journal", _ -> new ArrayList<>())
                            .add(LogLine.ofEtcd(
                                    Instant.EPOCH, TEXT_PREFIX.matcher(text).replaceFirst("")));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return variants;
    }
}
