package dev.quorate.core.layout;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.command.CommandButton;
import dev.quorate.core.text.Utc;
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
@Copyable
public record MessageLayout(
        List<Line> lines,
        List<Line> columns,
        boolean isHostOutput,
        Optional<TextAttachment> file,
        List<String> calls,
        List<CommandButton> buttons,
        Optional<Link> link)
        implements MessageLayoutBuilder.With {
    private static final int MAX_MENTIONS = 30;

    public record Link(String label, String url) {}

    public static MessageLayout of(
            List<Line> lines, List<Line> columns, boolean isHostOutput, Optional<TextAttachment> file) {
        return new MessageLayout(lines, columns, isHostOutput, file, List.of(), List.of(), Optional.empty());
    }

    public MessageLayout {
        lines = List.copyOf(lines);
        columns = List.copyOf(columns);
    }

    public MessageLayout withMentions(List<String> accounts) {
        var called = accounts.stream().distinct().limit(MAX_MENTIONS).toList();
        return withCalls(called);
    }

    public MessageLayout withLink(Link to) {
        return withLink(Optional.of(to));
    }

    MessageLayout withCommandButtons(List<String> commands) {
        return withButtons(CommandButton.forCommands(commands));
    }

    /// Returns the message with the time before its first line.
    public MessageLayout withTimePrefix(Instant time) {
        var timed = new ArrayList<>(lines);
        timed.set(0, Line.of("").andTime(time).and(" ").and(lines.getFirst()));
        return withLines(timed);
    }

    /// Marks these times, so that a chat can show them in the reader's zone. No chat does that in columns. So the
    /// columns up to the last time become prose, as far as `most` characters go.
    MessageLayout withTimes(List<Instant> times, int most) {
        var prose = 0;
        var remaining = most - Line.countCharacters(lines);
        for (var at = 0; at < columns.size() && (remaining -= columns.get(at).length() + 1) >= 0; at++) {
            if (times.stream().map(Utc::clock).anyMatch(columns.get(at).toPlainText()::contains)) {
                prose = at + 1;
            }
        }
        var marked = Stream.concat(
                        lines.stream(),
                        columns.stream().limit(prose).map(line -> Line.of("").andWithBackticks(line.toPlainText())))
                .map(line -> line.withTimes(times))
                .toList();
        return withLines(marked).withColumns(columns.subList(prose, columns.size()));
    }

    public static MessageLayout of(List<Line> lines) {
        return MessageLayout.of(lines, List.of(), false, Optional.empty());
    }

    static MessageLayout ofHostOutput(Line heading, List<Line> columns, Optional<TextAttachment> file) {
        return MessageLayout.of(List.of(heading), columns, true, file);
    }

    /// Returns the lines that are safe to show without the frame of a message.
    public List<Line> notificationLines() {
        if (isHostOutput) {
            return lines;
        }
        var all = new ArrayList<>(lines);
        all.addAll(columns);
        return all;
    }
}
