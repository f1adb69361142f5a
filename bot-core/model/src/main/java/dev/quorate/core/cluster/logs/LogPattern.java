package dev.quorate.core.cluster.logs;

import dev.quorate.core.cluster.logs.ParsedLine.Level;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The one way to recognize a line of a log. It has a regex for each way in which releases word the line, and tries
/// them on [ParsedLine#words], so the format of the log makes no difference.
///
/// Keep a pattern in a constant: `LogCorpusTest` finds it there, and wants a recorded line or a source for each
/// wording.
public record LogPattern(List<Wording> wordings) {
    /// - `fields`: appended to the words as ` name=value`, where the line has them
    /// - `source`: where the words come from, if no line was recorded
    public record Wording(Pattern regex, List<String> fields, Level minLevel, Optional<String> source) {
        public Wording {
            fields = List.copyOf(fields);
        }

        private Matcher toMatcher(ParsedLine line, String words) {
            var text = words;
            for (var name : fields) {
                text += line.field(name).map(value -> " " + name + "=" + value).orElse("");
            }
            return regex.matcher(text);
        }

        private boolean appliesTo(ParsedLine line) {
            return line.level().compareTo(minLevel) >= 0;
        }
    }

    public LogPattern {
        wordings = List.copyOf(wordings);
    }

    /// For wordings that `deploy/tools/record-logs` has recorded. Each regex numbers its groups from 1.
    public static LogPattern of(String... regexes) {
        return compile(Optional.empty(), regexes);
    }

    /// For wordings that the lab does not provoke. `source` is the release and the file, as in
    /// `etcd v3.4.23 wal/wal.go`. For a program that is not part of etcd, it is the program's name.
    public static LogPattern from(String source, String... regexes) {
        return compile(Optional.of(source), regexes);
    }

    public LogPattern orFrom(String source, String... regexes) {
        return or(from(source, regexes));
    }

    public LogPattern or(LogPattern other) {
        return new LogPattern(
                Stream.concat(wordings.stream(), other.wordings.stream()).toList());
    }

    /// Lets the regexes see these fields, as ` name=value` after the words.
    public LogPattern reading(String... fields) {
        return change(one -> new Wording(one.regex(), List.of(fields), one.minLevel(), one.source()));
    }

    /// Passes over lines that are less severe, or have no level.
    public LogPattern atLeast(Level level) {
        return change(one -> new Wording(one.regex(), one.fields(), level, one.source()));
    }

    public boolean matches(LogLine line) {
        return find(line).isPresent();
    }

    /// A plan asks this for hundreds of patterns and lines, many times, so it builds no stream.
    public Optional<MatchResult> find(LogLine line) {
        var words = line.parsed().words();
        for (var wording : wordings) {
            if (wording.appliesTo(line.parsed())) {
                var matcher = wording.toMatcher(line.parsed(), words);
                if (matcher.find()) {
                    return Optional.of(matcher.toMatchResult());
                }
            }
        }
        return Optional.empty();
    }

    public Stream<MatchResult> findAll(LogLine line) {
        var words = line.parsed().words();
        return wordings.stream()
                .filter(wording -> wording.appliesTo(line.parsed()))
                .flatMap(wording -> wording.toMatcher(line.parsed(), words).results());
    }

    /// Whether the first group finds this value in the line, such as a certain host.
    public boolean captures(LogLine line, String value) {
        return findAll(line).anyMatch(found -> value.equalsIgnoreCase(found.group(1)));
    }

    private LogPattern change(UnaryOperator<Wording> how) {
        return new LogPattern(wordings.stream().map(how).toList());
    }

    private static LogPattern compile(Optional<String> source, String... regexes) {
        return new LogPattern(Stream.of(regexes)
                .map(regex -> new Wording(Pattern.compile(regex), List.of(), Level.UNKNOWN, source))
                .toList());
    }
}
