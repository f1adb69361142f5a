package dev.quorate.deploy.channellog;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A message as it reads now, in any chat.
///
/// - `text`: has no markup, and a mention reads `@alice`
/// - `files`: the content of each file, by its name
/// - `thread`: the replies, oldest first
record Post(boolean isFromBot, String text, List<String> buttons, Map<String, String> files, List<Post> thread) {
    private static final Pattern MENTION = Pattern.compile("@(alice|bob|carol)\\b");

    List<String> mentions() {
        return MENTION.matcher(text).results().map(match -> match.group(1)).toList();
    }

    String firstLine() {
        return text.lines().findFirst().orElse("");
    }

    /// Whether it has these words of the audit record. The record marks code with backticks.
    boolean says(String words) {
        return flatten(text).contains(flatten(words));
    }

    static String flatten(String text) {
        return text.replace("`", "").replaceAll("\\s+", " ").strip();
    }

    Stream<Post> withThread() {
        return Stream.concat(Stream.of(this), thread.stream());
    }

    String transcript() {
        return (isFromBot ? "--- quorate\n" : "--- a person\n")
                + text.indent(0)
                + buttons.stream().map(label -> "[" + label + "]\n").collect(Collectors.joining())
                + files.keySet().stream().map(name -> "(file) " + name + "\n").collect(Collectors.joining())
                + thread.stream().map(reply -> reply.transcript().indent(8)).collect(Collectors.joining());
    }

    @Override
    public String toString() {
        return "\"" + firstLine() + "\"" + (files.isEmpty() ? "" : " " + files.keySet());
    }
}
