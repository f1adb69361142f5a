package dev.quorate.core.command;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.question.ChangesQuestion;
import dev.quorate.core.question.MissingSourceQuestion;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Reads the commands that name a source of data. Their arguments may be a key with any characters, or a moment of
/// several words: `restore keys /app/ from 10 minutes ago`. [RevertParser] reads what follows the key of `revert
/// keys`.
record RestoreParser(Grammar grammar) {
    /// Empty for any other command, and for `recover cluster` with a host, which needs no special reading.
    Optional<ParsedCommand> parse(String line, CommandWords words) {
        if (words.lowerCaseText().matches("(preview )?(restore|revert) keys?( please| from)?")
                && words.reason().isEmpty()) {
            return Optional.of(askForChanges(Optional.empty(), words));
        }
        return KeysParser.splitRestore(line)
                .filter(split -> grammar.findCommand(split.line()).isPresent())
                .map(this::parseRestoreOfKeys)
                .or(() -> parseWithoutSource(words))
                .or(() -> words.lowerCaseText().matches("(preview )?restore cluster from .+")
                        ? grammar.findCommand(words).map(command -> parseRestore(command, words))
                        : Optional.empty());
    }

    private ParsedCommand parseRestoreOfKeys(KeysParser.Split split) {
        var words = CommandWords.of(split.line());
        if (words.lowerCaseText().matches("(preview )?(restore|revert) keys \\S+( from)?")) {
            return askForChanges(Optional.of(split.keys()), words);
        }
        var parsed = isRevert(words)
                ? parseRevert(words)
                : parseRestore(grammar.findCommand(words).orElseThrow(), words);
        if (!(parsed
                instanceof ParsedCommand.PlanRequest(var runbook, var cluster, var others, var reason, var preview))) {
            return parsed;
        }
        var slots = new HashMap<>(others);
        slots.put("PREFIX", new Ask.ForName(split.keys().word()));
        return new ParsedCommand.PlanRequest(runbook, cluster, slots, reason, preview);
    }

    private static boolean isRevert(CommandWords words) {
        return words.lowerCaseText().matches("(preview )?revert .*");
    }

    private ParsedCommand parseRevert(CommandWords typed) {
        var isPreview = typed.lowerCaseText().startsWith("preview ");
        var words = typed.dropFirst(isPreview ? 1 : 0);
        var slots = RevertParser.readSlots(
                words.dropFirst("revert keys KEY".split(" ", -1).length).words());
        if (slots.isEmpty()
                || !words.cluster().stream().allMatch(Address::isValid)
                || !(grammar.findCommand(words).map(CommandDefinition::meaning).orElse(null)
                        instanceof CommandDefinition.PlanRequest(var runbook))) {
            return Grammar.reject(
                    RefusalCode.INVALID_ARGUMENT,
                    "I do not understand which changes you mean.",
                    "`changes PREFIX` prints the whole command. Or say `revert keys PREFIX from WHEN to WHEN`, with"
                            + " revisions or times. " + MomentWords.EXAMPLES + " A reason goes after `because`.");
        }
        return new ParsedCommand.PlanRequest(
                runbook.name(), Grammar.namedCluster(words), slots.get(), words.reason(), isPreview);
    }

    /// A request for keys without a source is answered with their changes, each of which has the whole command.
    private static ParsedCommand askForChanges(Optional<KeyPattern> keys, CommandWords words) {
        var cluster = words.cluster().filter(Address::isValid).map(ClusterName::new);
        var kinds = isRevert(words) ? ChangeKind.ALL : Set.of(ChangeKind.DELETED);
        return new ParsedCommand.ClusterQuestion(
                ChangesQuestion.ofLastDay(keys).limitedTo(kinds), cluster, Optional.empty());
    }

    /// The source of a restore may be a moment of several words.
    private ParsedCommand parseRestore(CommandDefinition command, CommandWords typed) {
        var words = List.of(MomentWords.join(String.join(" ", typed.words())).split(" ", -1));
        var source = words.stream()
                .dropWhile(word -> !word.equalsIgnoreCase("from"))
                .skip(1)
                .takeWhile(word -> !word.equalsIgnoreCase("lost"))
                .toList();
        return MomentWords.isUnreadableTime(source)
                ? Grammar.reject(
                        RefusalCode.INVALID_ARGUMENT,
                        MomentWords.UNREADABLE,
                        MomentWords.EXAMPLES + " A number alone is a revision, and a reason goes after `because`.")
                : grammar.parseValidWords(command, new CommandWords(words, typed.cluster(), typed.reason()), source);
    }

    /// Only an observation can tell what `recover cluster` or `restore cluster` should start from.
    private static Optional<ParsedCommand> parseWithoutSource(CommandWords words) {
        return Stream.of(MissingSourceQuestion.Kind.values())
                .filter(kind -> words.hasOnlyValidWords()
                        && words.lowerCaseText().matches("(preview )?" + kind.commandWords() + "( from)?"))
                .findFirst()
                .map(kind -> new ParsedCommand.ClusterQuestion(
                        new MissingSourceQuestion(kind), Grammar.namedCluster(words), Optional.empty()));
    }
}
