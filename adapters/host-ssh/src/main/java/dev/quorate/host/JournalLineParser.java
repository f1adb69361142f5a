package dev.quorate.host;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.json.ForeignJson;
import dev.quorate.core.redaction.LineRedactor;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.run.OutputGapMarker;
import dev.quorate.host.script.ScriptArguments;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;

/// Turns the output of follow.sh into readable lines, and remembers the position in the journal.
final class JournalLineParser {
    private static final String START_TIME_PREFIX = "from ";
    private static final String DROPPED_COUNT_FIELD = "N_DROPPED";
    private static final String SUPPRESSED_NOTE =
            " lines of this unit were suppressed by journald: they exceeded its rate limit";
    private static final String NO_TEXT = "[an entry without a text, or with one too long for journalctl]";

    private final LineRedactor redaction;
    private final Consumer<String> sink;
    private final ContainerLogParser containerParser = new ContainerLogParser();
    private String cursor = "";

    /// The previous connection's last entry. The host sends it first if it still has it. Empty once it has arrived.
    private String resumeCursor = "";

    private long startMicros;
    private boolean ended;

    JournalLineParser(Redactor redaction, Consumer<String> sink) {
        this.redaction = new LineRedactor(redaction);
        this.sink = sink;
    }

    /// The cursor of the last entry that was handed on; empty before the first.
    synchronized String cursor() {
        return cursor;
    }

    /// Starts reading over a new connection, which begins with the last entry of the previous one.
    synchronized void beginConnection() {
        resumeCursor = cursor;
    }

    /// Returns the host's time, in microseconds, from which the first connection read entries; zero until it is
    /// known.
    synchronized long startMicros() {
        return startMicros;
    }

    /// Takes those entries of a second reading that have not arrived yet, and no line after them.
    synchronized void acceptFinalEntries(List<String> entries) {
        var last = cursor;
        resumeCursor = "";
        entries.stream()
                .dropWhile(entry -> !last.isEmpty() && !last.equals(readCursor(entry)))
                .skip(last.isEmpty() ? 0 : 1)
                .filter(entry -> entry.startsWith("{"))
                .forEach(this::accept);
        ended = true;
    }

    private static String readCursor(String entry) {
        return ForeignJson.parse(entry).path("__CURSOR").asText();
    }

    synchronized void accept(String line) {
        if (ended) {
            return;
        }
        if (line.startsWith(START_TIME_PREFIX)) {
            parseStartTime(line.substring(START_TIME_PREFIX.length()));
            return;
        }
        if (ContainerLogParser.isContainerLine(line)) {
            containerParser
                    .parseIfNew(line, Instant.EPOCH.plus(startMicros, ChronoUnit.MICROS))
                    .ifPresent(this::emitLine);
            return;
        }
        var entry = ForeignJson.parse(line);
        if (entry.isMissingNode()) {
            sink.accept(OutputGapMarker.of("an entry of the journal that cannot be read"));
        } else {
            acceptEntry(entry);
        }
    }

    private void emitLine(String line) {
        sink.accept(OutputGapMarker.escapeHostLine(redaction.redactNext(line)));
    }

    private void parseStartTime(String micros) {
        if (startMicros == 0 && micros.matches("\\d{1,18}")) {
            startMicros = Long.parseLong(micros);
        }
    }

    private void acceptEntry(JsonNode entry) {
        var reached = entry.path("__CURSOR").asText();
        if (!resumeCursor.isEmpty()) {
            var isThere = resumeCursor.equals(reached);
            var lost = resumeCursor;
            resumeCursor = "";
            if (isThere) {
                return;
            }
            sink.accept(OutputGapMarker.of(JournalCursor.describeGap(lost, reached)));
        }
        if (isSuppression(entry)) {
            sink.accept(OutputGapMarker.of(entry.path(DROPPED_COUNT_FIELD).asText() + SUPPRESSED_NOTE));
        } else {
            readMessage(entry.path("MESSAGE")).lines().forEach(this::emitLine);
        }
        if (ScriptArguments.isCursor(reached)) {
            cursor = reached;
        }
    }

    /// Detects journald's own suppression message. An entry written by a program can have neither of these fields.
    private static boolean isSuppression(JsonNode entry) {
        return entry.path("_TRANSPORT").asText().equals("driver")
                && entry.path(DROPPED_COUNT_FIELD).asText().matches("\\d{1,18}");
    }

    /// journalctl returns invalid UTF-8 and text with control characters as an array of bytes. It returns a field that
    /// occurs twice in an entry as an array of its values.
    private static String readMessage(JsonNode message) {
        if (!message.isArray()) {
            return message.isTextual() ? message.asText() : NO_TEXT;
        }
        if (message.path(0).isTextual()) {
            return message.path(0).asText();
        }
        var bytes = new ByteArrayOutputStream();
        message.forEach(b -> bytes.write(b.asInt()));
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
