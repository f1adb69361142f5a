package dev.quorate.core.layout;

import dev.quorate.core.cluster.Utc;
import dev.quorate.core.command.CommandButton;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One message without chat markup: lines of prose, then column-aligned lines, and a file if not all lines fit.
///
/// - `isHostOutput`: the columns are host output. They never appear where only text is shown, such as a
///   notification: without their frame they could be mistaken for the bot's own text.
/// - `calls`: accounts to mention; `buttons`: each says a command
/// - `link`: leads to another message of ours, or to our web page
public record Sheet(
        List<Line> lines,
        List<Line> columns,
        boolean isHostOutput,
        Optional<Document> file,
        List<String> calls,
        List<CommandButton> buttons,
        Optional<Link> link) {
    private static final int MOST_CALLS = 30;

    public record Link(String label, String url) {}

    public Sheet(List<Line> lines, List<Line> columns, boolean isHostOutput, Optional<Document> file) {
        this(lines, columns, isHostOutput, file, List.of(), List.of(), Optional.empty());
    }

    public Sheet {
        lines = List.copyOf(lines);
        columns = List.copyOf(columns);
    }

    public Sheet calling(List<String> accounts) {
        return new Sheet(
                lines,
                columns,
                isHostOutput,
                file,
                accounts.stream().distinct().limit(MOST_CALLS).toList(),
                buttons,
                link);
    }

    public Sheet linking(Link to) {
        return new Sheet(lines, columns, isHostOutput, file, calls, buttons, Optional.of(to));
    }

    Sheet offering(List<String> commands) {
        return new Sheet(lines, columns, isHostOutput, file, calls, CommandButton.forCommands(commands), link);
    }

    /// Returns the sheet with the time before its first line.
    public Sheet at(Instant time) {
        var timed = new ArrayList<>(lines);
        timed.set(0, Line.of("").andTime(time).and(" ").and(lines.getFirst()));
        return new Sheet(timed, columns, isHostOutput, file, calls, buttons, link);
    }

    /// Marks these times, so that a chat can show them in the reader's zone. No chat does that in columns. So the
    /// columns up to the last time become prose, as far as `most` characters go.
    Sheet withTimes(List<Instant> times, int most) {
        var prose = 0;
        var remaining = most - Line.characters(lines);
        for (var at = 0; at < columns.size() && (remaining -= columns.get(at).length() + 1) >= 0; at++) {
            if (times.stream().map(Utc::clock).anyMatch(columns.get(at).plain()::contains)) {
                prose = at + 1;
            }
        }
        var marked = Stream.concat(
                        lines.stream(),
                        columns.stream().limit(prose).map(line -> Line.of("").andMarked(line.plain())))
                .map(line -> line.withTimes(times))
                .toList();
        return new Sheet(marked, columns.subList(prose, columns.size()), isHostOutput, file, calls, buttons, link);
    }

    public static Sheet of(List<Line> lines) {
        return new Sheet(lines, List.of(), false, Optional.empty());
    }

    static Sheet ofHostOutput(Line heading, List<Line> columns, Optional<Document> file) {
        return new Sheet(List.of(heading), columns, true, file);
    }

    /// Returns the lines that are safe to show without the frame of a message.
    public List<Line> text() {
        if (isHostOutput) {
            return lines;
        }
        var all = new ArrayList<>(lines);
        all.addAll(columns);
        return all;
    }
}
