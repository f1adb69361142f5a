package dev.quorate.core.testing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The rule that an edit never takes a fact away. Each fake chat shows it the bot's edits, as plain text without
/// buttons. It shares no code with the product.
///
/// Every sentence and every mention is a fact, except for these, which an edit may replace:
///
/// - the instructions that stand for buttons
/// - the lines that an earlier edit put on top
/// - the lines of a live journal
/// - what [CardFacts] leaves out of a card
public final class EditOracle {
    /// The mentions and a rehearsal's label. They may move, because they belong to no sentence.
    private static final Pattern TAG = Pattern.compile("^Rehearsal: .*|<@\\w+>|(?<![\\w<])@[\\w.-]*\\w");
    private static final Pattern LIVE_JOURNAL =
            Pattern.compile("(?m)^(Journal of .*): the last \\d+ of \\d+ lines?\\b");
    private static final Pattern INSTRUCTION = Pattern.compile(String.join(
            "|",
            "(?m)^Reply with (approve|stop|resume|retry) .*",
            "Instead of clicking, mention me and type: .*",
            "Run quorate chat on the bot's machine, read the plan there, and type.*",
            "To say ack, click :\\w+: below\\.",
            "(Next: )?To approve it, you must give a reason\\."));

    private final ViolationLog violationLog;
    private final Map<String, String> firstVersions = new HashMap<>();
    private final Set<String> exempt = new HashSet<>();

    public EditOracle(ViolationLog violationLog) {
        this.violationLog = violationLog;
    }

    /// Lets the bot replace all of this message.
    public synchronized void exempt(String message) {
        exempt.add(message);
    }

    /// Records a violation if `after` lacks a fact of `before`.
    public synchronized void check(String message, String before, String after) {
        var first = firstVersions.computeIfAbsent(message, _ -> before);
        var kept = String.join("\n", listStatements(after));
        var tags = listTags(after).toList();
        var lost = Stream.concat(
                        listFacts(first, before).filter(fact -> !hasWords(kept, fact)),
                        listTags(before).filter(tag -> !tags.contains(tag)))
                .toList();
        if (!lost.isEmpty() && !exempt.contains(message)) {
            violationLog.add("an edit of " + message + " loses " + lost + ". The message now reads:\n" + after);
        }
    }

    private static Stream<String> listFacts(String first, String before) {
        var journal = LIVE_JOURNAL.matcher(before);
        if (journal.find()) {
            return Stream.of(journal.group(1));
        }
        var statements = listStatements(before);
        var linesOnTop = CardFacts.isCard(before)
                ? 0
                : listStatements(first).stream()
                        .findFirst()
                        .map(statements::lastIndexOf)
                        .orElse(0);
        return statements.stream()
                .skip(Math.max(0, linesOnTop))
                .flatMap(line -> Stream.of(line.split("(?<=[.!?]) ", 0)));
    }

    private static List<String> listStatements(String text) {
        var lines = new ArrayList<String>();
        for (var line : INSTRUCTION.matcher(text).replaceAll("").lines().toList()) {
            var words = TAG.matcher(line).replaceAll("").replaceFirst("^• ", "");
            lines.add(words.replaceAll("\\s+", " ").strip());
        }
        lines.removeIf(String::isEmpty);
        return CardFacts.isCard(text) ? CardFacts.list(lines) : lines;
    }

    private static Stream<String> listTags(String text) {
        return TAG.matcher(text).results().map(MatchResult::group);
    }

    /// `10.0.1.2` is not in `10.0.1.20`.
    private static boolean hasWords(String text, String words) {
        return Pattern.compile("(?<!\\w)" + Pattern.quote(words) + "(?!\\w)", Pattern.CASE_INSENSITIVE)
                .matcher(text)
                .find();
    }
}
