package dev.quorate.core.command;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.question.SettingQuestion;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads `setting NAME [VALUE]` from the line itself, because a value can have commas and URLs.
final class SettingParser {
    private static final Pattern COMMAND =
            Pattern.compile("(?i)setting(?: (?!on )([^ =]+)(?:(?:=| to | )(\\S+))??)?(?: on (\\S+))?");
    private static final String CHANGE_TERMS =
            "increase|transfer|upgrade|set|setting|bump|lower|reduce|decrease|double|tune|adjust|enable|disable|turn|configure|bigger|larger|higher|more";

    private SettingParser() {}

    static Optional<ParsedCommand> parse(String line) {
        var found = COMMAND.matcher(line.replace("`", "").strip().replaceAll("\\s+", " "));
        if (!found.matches() || (found.group(3) != null && !Address.isValid(found.group(3)))) {
            return Optional.empty();
        }
        var question = found.group(1) == null
                ? new SettingQuestion()
                : SettingQuestion.of(found.group(1), Optional.ofNullable(found.group(2)));
        return Optional.of(new ParsedCommand.ClusterQuestion(
                question, Optional.ofNullable(found.group(3)).map(ClusterName::new), Optional.empty()));
    }

    /// Finds a setting in free text. The names of etcd's flags are too many to be examples of the command.
    static Optional<ParsedCommand> findMention(String text, Sentence sentence) {
        return SettingQuestion.findIn(text)
                .map(question -> new ParsedCommand.ClusterQuestion(question, sentence.cluster(), Optional.empty()));
    }

    /// `how close are we to the quota` only mentions a setting.
    static Optional<ParsedCommand> findChange(String text, Sentence sentence) {
        return sentence.hasTerm(CHANGE_TERMS, "to \\d\\S*") ? findMention(text, sentence) : Optional.empty();
    }
}
