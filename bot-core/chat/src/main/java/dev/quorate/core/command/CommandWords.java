package dev.quorate.core.command;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A typed line split into words, with two clauses separated: a trailing `on CLUSTER`, and `because REASON` after
/// everything else. Commas separate words as blanks do. The reason keeps its case and blanks; everything else is
/// compared in lower case.
record CommandWords(List<String> words, Optional<String> cluster, Optional<String> reason) {
    static final int MAX_LINE_LENGTH = 2000;
    private static final String BECAUSE = "because";
    private static final String QUOTES = "\"'`\u201c\u201d\u201e\u2018\u2019\u201a\u00ab\u00bb";
    private static final Pattern URL = Pattern.compile("(?i)https?://([^/]+)/?");
    private static final Pattern BRACKETED_HOST = Pattern.compile("\\[([^\\]]+)](:\\d+)?");
    private static final Pattern HOST_WITH_ETCD_PORT = Pattern.compile(
            Url.USUAL_PORTS.stream().map(String::valueOf).collect(Collectors.joining("|", "([^:]+):(", ")")));

    private static final Pattern POST_MORTEM = Pattern.compile("(?i)^\\s*+post[- ]mortem\\b");
    /// Every repetition is possessive, so that it matches in one pass.
    private static final Pattern SEVERAL_MEMBERS = Pattern.compile(
            "(?i)\\s*+(?:preview\\s++)?+(?:replace|add)\\s++member"
                + "(?=\\s++[^\\s,]++(?:\\s++with\\s|(?:\\s*+,\\s*+[^\\s,]++){1,8}+(?:\\s*+$|\\s++(?:with|on|because)\\s)))");

    CommandWords {
        words = List.copyOf(words);
    }

    static CommandWords of(String line) {
        var text = POST_MORTEM.matcher(pluralizeMemberCommand(truncate(line))).replaceFirst("postmortem");
        var because = indexOfWord(text, BECAUSE);
        var reason = text.substring(Math.min(because + BECAUSE.length(), text.length()));
        var words = new ArrayList<>(Arrays.stream(text.substring(0, because).split("[\\s,]+", -1))
                .map(CommandWords::cleanWord)
                .filter(word -> !word.isEmpty())
                .toList());
        Optional<String> cluster = Optional.empty();
        if (words.size() > 2 && words.get(words.size() - 2).equalsIgnoreCase("on")) {
            cluster = Optional.of(words.removeLast());
            words.removeLast();
        }
        return new CommandWords(words, cluster, Optional.of(reason.strip()).filter(why -> !why.isEmpty()));
    }

    /// Reads `replace member X with Y` and `replace member X,Y` as `replace members`, and `add member X,Y` as `add
    /// members`. The commands need leading words of their own, but nobody should have to know that. Only a comma
    /// makes a list: other words after X are a reason.
    private static String pluralizeMemberCommand(String line) {
        var head = SEVERAL_MEMBERS.matcher(line);
        return head.lookingAt() ? head.group() + "s" + line.substring(head.end()) : line;
    }

    /// Cleans a word that came from a card, an alert or a phone: strips quotes, a final period, and a URL or etcd port
    /// around an address. `stop!` is a stop; `abort?` is a question to somebody else.
    private static String cleanWord(String word) {
        var start = 0;
        var end = word.length();
        while (start < end && QUOTES.indexOf(word.charAt(start)) >= 0) {
            start++;
        }
        while (start < end && (QUOTES + ".!\u2026").indexOf(word.charAt(end - 1)) >= 0) {
            end--;
        }
        return unwrap(HOST_WITH_ETCD_PORT, unwrap(BRACKETED_HOST, unwrap(URL, word.substring(start, end))));
    }

    /// Each pattern matches in one pass, because its group cannot contain the character that follows it.
    private static String unwrap(Pattern whole, String word) {
        var found = whole.matcher(word);
        return found.matches() ? found.group(1) : word;
    }

    boolean hasOnlyValidWords() {
        return words.stream().allMatch(Address::isValid) && cluster.stream().allMatch(Address::isValid);
    }

    /// Reads the trailing `on WORD` as two ordinary words.
    CommandWords withoutClusterClause() {
        var all = new ArrayList<>(words);
        cluster.ifPresent(word -> all.addAll(List.of("on", word)));
        return new CommandWords(all, Optional.empty(), reason);
    }

    CommandWords dropFirst(int first) {
        return new CommandWords(words.subList(first, words.size()), cluster, reason);
    }

    /// Returns the words as a line again, without the reason.
    String toLine() {
        return String.join(" ", words) + cluster.map(" on "::concat).orElse("");
    }

    /// Returns the whole line with other leading words.
    String withLeadingWords(String head) {
        var rest = dropFirst(head.split(" ", -1).length).toLine().strip();
        return (head + " " + rest).strip() + reason.map(" because "::concat).orElse("");
    }

    String lowerCaseText() {
        return String.join(" ", words).toLowerCase(Locale.ROOT);
    }

    /// Truncates the line without splitting a surrogate pair.
    private static String truncate(String line) {
        var end = Math.min(line.length(), MAX_LINE_LENGTH);
        return line.substring(
                0, end < line.length() && Character.isHighSurrogate(line.charAt(end - 1)) ? end - 1 : end);
    }

    /// Returns the index of the whole word, or the text's length if it is absent. Scans by hand, because typed text is
    /// not safe for a backtracking regex. Compares in place, because lowercasing can lengthen a text.
    private static int indexOfWord(String text, String word) {
        for (var at = 1; at + word.length() <= text.length(); at++) {
            var end = at + word.length();
            var ends = end == text.length() || Character.isWhitespace(text.charAt(end));
            if (ends
                    && Character.isWhitespace(text.charAt(at - 1))
                    && text.regionMatches(true, at, word, 0, word.length())) {
                return at;
            }
        }
        return text.length();
    }
}
