package dev.quorate.core.cluster;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
/// A line of etcd's log, or of what others say about etcd, without secrets. `at` is by the host's clock.

public record LogLine(Instant at, Source source, String text) {
    private static final int MAX_SUMMARY_LENGTH = 200;

    /// A value may lack its closing quote, because long lines are cut.
    private static final String JSON_VALUE = "\":\"((?:[^\"\\\\]++|\\\\.)*+)";

    private static final Pattern LEVEL_FIELD = Pattern.compile("^\\{\"level" + JSON_VALUE);
    private static final Pattern MESSAGE_FIELD = Pattern.compile("\"msg" + JSON_VALUE);
    private static final Pattern ERROR_FIELD = Pattern.compile("\"(?:error|reason|err)" + JSON_VALUE);
    private static final Pattern DURATION_FIELD = Pattern.compile("\"(?:took|exceeded-duration)" + JSON_VALUE);

    /// etcd up to 3.4: `2026-01-02 03:04:05.678901 C | etcdmain: `.
    private static final Pattern PLAIN_PREFIX =
            Pattern.compile("^\\d{4}-\\d\\d-\\d\\d [\\d:.]+ ([A-Z]) \\| (?:[\\w/]+: )?");

    /// Its raft library: `raft2026/01/02 03:04:05 INFO: `.
    private static final Pattern RAFT_PREFIX =
            Pattern.compile("^raft\\d{4}/\\d\\d/\\d\\d [\\d:.]+ (?:([A-Z])[A-Z]+: )?");

    /// Kubernetes: `E0102 03:04:05.678901  812 file.go:187] `.
    private static final Pattern KLOG_PREFIX = Pattern.compile("^([IWEF])\\d{4} [\\d:.]+ +\\d+ \\S+\\] ");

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

    /// Creates a line that etcd wrote.
    public LogLine(Instant at, String text) {
        this(at, Source.ETCD, text);
    }

    /// Returns what the line says, without its time and level. Of JSON that is the message and the error.
    public String message() {
        var message = findField(LEVEL_FIELD).flatMap(_ -> findField(MESSAGE_FIELD));
        if (message.isEmpty()) {
            return findPrefix()
                    .map(found -> text.substring(found.end()))
                    .orElse(text)
                    .strip();
        }
        var whole = message.get()
                + findField(DURATION_FIELD).map(took -> " (" + took + ")").orElse("")
                + findField(ERROR_FIELD).map(error -> ": " + error).orElse("");
        return whole.replace("\\\"", "\"").replace("\\n", " ").strip();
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
                || findField(LEVEL_FIELD)
                        .map(level -> !level.equals("info") && !level.equals("debug"))
                        .or(() -> findPrefix().map(found -> found.group(1)).map("WECFP"::contains))
                        .orElseGet(() -> ALARMING_WORDS.matcher(text).find());
    }

    /// Whether the line has these words, as logged or in its message.
    public boolean says(Pattern words) {
        return words.matcher(text).find() || words.matcher(message()).find();
    }

    private Optional<String> findField(Pattern field) {
        return field.matcher(text).results().findFirst().map(found -> found.group(1));
    }

    private Optional<MatchResult> findPrefix() {
        return Stream.of(PLAIN_PREFIX, RAFT_PREFIX, KLOG_PREFIX)
                .flatMap(form -> form.matcher(text).results().limit(1))
                .findFirst();
    }
}
