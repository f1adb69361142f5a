package dev.quorate.host;

import dev.quorate.host.reading.ScriptOutput;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.OptionalLong;

/// A journald cursor (`s=ID;i=NUMBER;...;t=MICROS;...`, in hexadecimal). Only the fields that measure the gap between
/// two cursors are read. Entries are numbered across all units of a host.
final class JournalCursor {
    private JournalCursor() {}

    /// Describes the gap when the host has removed the entry `lost`, after which we wanted to continue reading.
    static String describeGap(String lostCursor, String foundCursor) {
        var from = readHexField(lostCursor, "i=");
        var to = readHexField(foundCursor, "i=");
        var count = from.isPresent()
                        && to.isPresent()
                        && readField(lostCursor, "s=").equals(readField(foundCursor, "s="))
                ? Math.max(0, to.getAsLong() - from.getAsLong() - 1) + " entries of all units"
                : "an unknown number of entries";
        return "lines may be missing here: " + count + formatTime(lostCursor, "", " from ")
                + formatTime(foundCursor, " up to", " ") + " were deleted from the journal before I read them";
    }

    private static String formatTime(String cursor, String before, String between) {
        var micros = readHexField(cursor, "t=");
        if (micros.isEmpty()) {
            return "";
        }
        try {
            var time = Instant.EPOCH.plus(micros.getAsLong(), ChronoUnit.MICROS);
            return before + between + time.truncatedTo(ChronoUnit.SECONDS);
        } catch (DateTimeException | ArithmeticException e) {
            return "";
        }
    }

    private static OptionalLong readHexField(String cursor, String name) {
        try {
            return OptionalLong.of(Long.parseLong(readField(cursor, name), 16));
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }

    private static String readField(String cursor, String name) {
        return ScriptOutput.findAfterPrefix(Arrays.stream(cursor.split(";", -1)), name);
    }
}
