package dev.quorate.core.advice;

import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.finding.Cure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The sentences that say what to do, as a refusal or a cure by hand has them. They are read as a person reads them, so
/// that the commands that are checked are those that would be pasted, whichever runbook wrote them.
///
/// A command after "then", "afterwards" or "when" is for later. It cannot be checked yet.
record Instead(String text) {
    private static final Pattern COMMAND = Pattern.compile("`([a-z][\\w.:, -]*)`");
    private static final Pattern LATER = Pattern.compile("(?i)\\b(?:then|afterwards|when|later|once)\\b");
    private static final Pattern SENTENCE_END = Pattern.compile("(?<=\\.) (?=[A-Z`\\d])");
    private static final Pattern REFERENCE =
            Pattern.compile("(?:Ask again\\. .*|.*\\b[Aa]sk `(?:diagnose|health)[^`]*`[^`.]*\\.)");
    private static final Pattern ONE_COMMAND = Pattern.compile("(?:[^`.]*\\band ask|Ask) " + COMMAND + "[.:,].*");
    private static final Pattern WARNING = Pattern.compile("^(?:Keep|Do not|Never|Delete nothing)\\b");
    private static final Pattern AND_ASK = Pattern.compile(",? and ask `.*");
    private static final Pattern AGAIN = Pattern.compile("(?:[.,] [Tt]hen|,? and) ask again\\.");

    /// Ends before the first refused command. What follows may be meant only for those who have tried it, so only its
    /// warnings stay. Where the sentence begins with work by hand, `diagnose` stands in for the command.
    Instead without(Predicate<String> isRefused) {
        var kept = new ArrayList<String>();
        var sentences = SENTENCE_END.splitAsStream(text).toList();
        for (var at = 0; at < sentences.size(); at++) {
            var sentence = sentences.get(at);
            var refused = forNow(sentence)
                    .filter(found -> isRefused.test(found.group(1)))
                    .findFirst();
            if (refused.isPresent()) {
                var before = sentence.substring(0, refused.get().start());
                if (before.endsWith(" and ask ") || before.contains("\n")) {
                    kept.add(before + BotCommand.DIAGNOSE + ".");
                }
                warnings(sentences.stream().skip(at + 1L)).forEach(kept::add);
                break;
            }
            kept.add(sentence);
        }
        return new Instead(kept.isEmpty() ? "Ask " + BotCommand.DIAGNOSE + "." : String.join(" ", kept));
    }

    /// What it tells not to do, without the commands that follow.
    List<String> warnings() {
        return warnings(SENTENCE_END.splitAsStream(text)).toList();
    }

    private static Stream<String> warnings(Stream<String> sentences) {
        return sentences
                .filter(WARNING.asPredicate())
                .map(sentence -> AND_ASK.matcher(sentence).replaceFirst("."));
    }

    /// What stands in backticks and is not for later. Not all of it need be a command of the chat.
    List<String> commands() {
        return SENTENCE_END
                .splitAsStream(text)
                .flatMap(Instead::forNow)
                .map(found -> found.group(1))
                .toList();
    }

    private static Stream<MatchResult> forNow(String sentence) {
        return COMMAND.matcher(sentence)
                .results()
                .filter(found ->
                        !LATER.matcher(sentence).region(0, found.start()).find());
    }

    /// Whether it says nothing to do but to ask for the diagnosis. It may still have warnings.
    boolean onlyRefers() {
        return REFERENCE.matcher(text).matches()
                && (text.startsWith("Ask ") || text.startsWith("Keep ") || text.startsWith("Bring back the quorum"));
    }

    /// Returns the command if it is the first thing to do.
    Optional<String> soleCommand() {
        return Optional.of(ONE_COMMAND.matcher(text))
                .filter(found -> found.matches() && (text.startsWith("Ask ") || text.startsWith("Keep ")))
                .map(found -> found.group(1));
    }

    /// Whether it already says what these cures begin with.
    boolean covers(List<Cure> cures) {
        var first = cures.getFirst();
        return first instanceof Cure.Command(_, var command)
                ? text.contains("`" + command + "`")
                : text.contains(first.words()) || first.words().contains(beforeAskingAgain());
    }

    boolean asksAgain() {
        return AGAIN.matcher(text).find();
    }

    String beforeAskingAgain() {
        return AGAIN.matcher(text).replaceFirst(".");
    }
}
