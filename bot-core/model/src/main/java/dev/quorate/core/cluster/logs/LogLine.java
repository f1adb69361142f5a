package dev.quorate.core.cluster.logs;

import dev.quorate.core.cluster.members.MemberId;
import java.time.Instant;
import java.util.regex.Pattern;

/// A line of etcd's log, or of what others say about etcd, without secrets. `at` is by the host's clock. `text` is
/// for showing; to recognize a line, use a [LogPattern].
public record LogLine(Instant at, Source source, String text, ParsedLine parsed) {
    private static final int MAX_SUMMARY_LENGTH = 200;

    /// The journal gets etcd's plain lines without their level, so the words must tell.
    private static final Pattern ALARMING_WORDS = Pattern.compile(
            "(?i)\\b(panic|fatal|error|fail(ed|ure)?|cannot|could not|unable|denied|refused|rejected|mismatch|timed"
                + " out|timeout|killed|out of memory|too (long|high|quickly)|not defined|no space|corrupt\\w*)\\b(?!"
                + " =)");

    /// Who wrote a line.
    public enum Source {
        ETCD,
        SYSTEMD,
        KERNEL,
        KUBELET
    }

    public static LogLine parse(Instant at, Source source, String text) {
        return new LogLine(at, source, text, LogLineParser.parse(text));
    }

    /// Creates a line that etcd wrote.
    public static LogLine ofEtcd(Instant at, String text) {
        return new LogLine(at, Source.ETCD, text, LogLineParser.parse(text));
    }

    /// Returns what the line says, without its time and level. Of JSON that is the message and the error.
    public String message() {
        var took = parsed.field("took").or(() -> parsed.field("exceeded-duration"));
        return parsed.message()
                + took.map(time -> " (" + time + ")").orElse("")
                + parsed.error().map(error -> ": " + error.strip()).orElse("");
    }

    /// Returns the message, short enough to be quoted. A long one loses its middle, because the error stands last.
    public String gist() {
        var message = message();
        var length = message.codePointCount(0, message.length());
        return length <= MAX_SUMMARY_LENGTH
                ? message
                : message.substring(0, message.offsetByCodePoints(0, MAX_SUMMARY_LENGTH / 2)) + " ... "
                        + message.substring(message.offsetByCodePoints(0, length - MAX_SUMMARY_LENGTH / 2 + 5));
    }

    /// Whether it was logged as a warning or worse. Where a line has no level, whether it reads like one.
    public boolean isTrouble() {
        return source == Source.KERNEL
                || (parsed.level() == ParsedLine.Level.UNKNOWN
                        ? ALARMING_WORDS.matcher(text).find()
                        : parsed.level() != ParsedLine.Level.INFO);
    }

    /// Whether this member's id stands in the line, in its words or in any field.
    public boolean mentions(MemberId member) {
        return text.contains(member.hex());
    }
}
