package dev.quorate.core.command;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.finding.Question;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.plan.Target;
import dev.quorate.core.question.ChangesQuestion;
import dev.quorate.core.question.Questions;
import dev.quorate.core.question.SettingQuestion;
import dev.quorate.core.remedy.BotCommand;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The one grammar of every chat:
///
/// ```text
/// line = ["preview"] command [argument ...] ["on" cluster] ["because" reason]
///
/// diagnose                                       a question
/// replace member 10.0.1.2 because its disk died  a request for a plan
/// preview restore cluster from 03:00 on prod-eu  the same, without a vote or a run
/// approve 7f3a91c2                               a vote
/// abort                                          an order to a run
/// ```
///
/// A command is the leading words of a runbook, of a question, or of one of [BuiltInCommands], in any letter case.
/// Its `Phrase` lists the arguments. Help, completion and suggestions are read from the same list, so what help
/// shows is what is understood. Commands that take a key, a moment or a setting have their own parsers.
public final class Grammar {
    static final String FIRST_STEPS_HINT = "Say `diagnose` if something is wrong, or `help` for more commands.";
    private static final String NOT_UNDERSTOOD = "I did not understand that.";
    static final String HELP_HINT = "Say `help all` for all commands.";

    private final List<CommandDefinition> commands = new ArrayList<>();
    private final CommandRanker ranker;

    public Grammar(List<Runbook> runbooks) {
        runbooks.forEach(runbook -> commands.add(new CommandDefinition(
                runbook.phrase(), runbook.summary(), new CommandDefinition.PlanRequest(runbook))));
        Questions.all()
                .forEach(question -> commands.add(new CommandDefinition(
                        question.phrase(), question.summary(), new CommandDefinition.ClusterQuestion(question))));
        commands.addAll(BuiltInCommands.ALL);
        ranker = new CommandRanker(listWithVariants());
    }

    List<CommandDefinition> listWithVariants() {
        return Stream.concat(commands.stream(), BuiltInCommands.VARIANTS.stream())
                .toList();
    }

    CommandRanker ranker() {
        return ranker;
    }

    /// Parses a line. Never throws, whatever the input.
    public ParsedCommand parse(String line) {
        var words = undoFalseClusterClause(CommandWords.of(line));
        var named = findCommand(words);
        if (line.length() > CommandWords.MAX_LINE_LENGTH) {
            var why = "Your message is longer than " + CommandWords.MAX_LINE_LENGTH + " characters.";
            return reject(RefusalCode.INVALID_ARGUMENT, why, "Give a shorter reason.")
                    .withCommandFlag(named.isPresent());
        }
        return new RestoreParser(this)
                .parse(line, words)
                .orElseGet(() -> named.isPresent() ? parseCommand(named.get(), line, words) : suggestCommand(words));
    }

    private ParsedCommand parseCommand(CommandDefinition command, String line, CommandWords words) {
        if (command.meaning() instanceof CommandDefinition.ClusterQuestion(ChangesQuestion _)) {
            return ChangesParser.parse(line, words);
        }
        if (command.meaning() instanceof CommandDefinition.ClusterQuestion(SettingQuestion _)) {
            return SettingParser.parse(line).orElseGet(() -> rejectExtraWords(command));
        }
        return parseValidWords(command, words, List.of());
    }

    /// Refuses a word with characters that no address has. Only a moment that begins `source` may also have a `+`.
    ParsedCommand parseValidWords(CommandDefinition command, CommandWords words, List<String> source) {
        var others = new ArrayList<>(words.words());
        source.stream().limit(1).filter(MomentWords::isMoment).forEach(others::remove);
        return new CommandWords(others, words.cluster(), words.reason()).hasOnlyValidWords()
                        || hasReasonWithoutBecause(command, words)
                ? parseArguments(command, words)
                : reject(
                        RefusalCode.INVALID_ARGUMENT,
                        "Only letters, digits and . _ : - are allowed in a command. No word may start with `-`.",
                        "Say `" + command.phrase().usage() + "`. Other text can follow after `because`.");
    }

    /// Whether the line begins with `stop`, `resume`, `retry` or `abort`.
    public boolean beginsWithOrder(String line) {
        return findCommand(line)
                .filter(command -> command.meaning() instanceof CommandDefinition.RunControl)
                .isPresent();
    }

    /// Returns the command that the line begins with.
    Optional<CommandDefinition> findCommand(String line) {
        return findCommand(undoFalseClusterClause(CommandWords.of(line)));
    }

    Optional<CommandDefinition> findCommand(CommandWords words) {
        return commands.stream()
                .filter(command -> startsWith(words, command.leadingWords()))
                .findFirst();
    }

    /// Returns the line without the typos in its command's leading words.
    Optional<String> correctTypos(String line) {
        var words = undoFalseClusterClause(CommandWords.of(line));
        return findCommand(words)
                .or(() -> TypoMatcher.findCommand(words.words(), commands))
                .map(command -> words.withLeadingWords(command.leadingWords()));
    }

    /// In `mount disk on X` the `on` belongs to the command, and X is no cluster.
    private CommandWords undoFalseClusterClause(CommandWords words) {
        var said = " " + words.lowerCaseText() + " on";
        return commands.stream().anyMatch(command -> said.endsWith(" " + command.leadingWords()))
                ? words.withoutClusterClause()
                : words;
    }

    /// Whether a whole request for a plan is followed by a sentence. That is refused too, with the words to say.
    private static boolean hasReasonWithoutBecause(CommandDefinition command, CommandWords words) {
        var parts = command.phrase().parts();
        return command.meaning() instanceof CommandDefinition.PlanRequest
                && parts.stream().noneMatch(Phrase.Clause.class::isInstance)
                && words.words().size() >= parts.size() + 2
                && words.words().subList(0, parts.size()).stream().allMatch(Address::isValid);
    }

    /// Returns one line for each command that begins with `word`, or for `all`.
    public String help(String word) {
        return new HelpText(commands).on(word.toLowerCase(Locale.ROOT));
    }

    /// Returns a command, whole or only its leading words, as a line with its summary.
    public String describe(String command) {
        var isIncomplete = parse(command) instanceof ParsedCommand.NotUnderstood;
        return listWithVariants().stream()
                .filter(one -> (command + " ").startsWith(one.leadingWords() + " "))
                .max(Comparator.comparingInt(one -> one.leadingWords().length()))
                .map(one -> "`" + (isIncomplete ? one.phrase().usage() : command) + "`: " + one.summary())
                .orElse("`" + command + "`");
    }

    /// Returns the command that previews this request.
    public Optional<String> findPreview(Ask ask) {
        var withoutReason = new Ask(ask.runbook(), ask.cluster(), ask.slots(), Optional.empty(), ask.asker());
        return commands.stream()
                .filter(command -> command.meaning() instanceof CommandDefinition.PlanRequest(var runbook)
                        && runbook.name().equals(ask.runbook()))
                .map(command -> "preview " + withoutReason.words(command.phrase()))
                .findFirst();
    }

    /// Returns the commands that begin with the typed text.
    public List<String> complete(String typed) {
        var text = String.join(" ", typed.stripLeading().split("\\s+", -1)).toLowerCase(Locale.ROOT);
        return commands.stream()
                .map(CommandDefinition::leadingWords)
                .filter(head -> head.startsWith(text))
                .sorted()
                .toList();
    }

    /// All commands, in the order of help.
    public List<CommandForm> listCommandForms() {
        return commands.stream().map(CommandForm::new).toList();
    }

    private static boolean startsWith(CommandWords words, String head) {
        return (words.lowerCaseText() + " ").startsWith(head + " ");
    }

    private ParsedCommand parseArguments(CommandDefinition command, CommandWords words) {
        var rest = words.dropFirst(command.leadingWords().split(" ", -1).length);
        return switch (command.meaning()) {
            case CommandDefinition.BotQuestion(var kind)
            when kind == ParsedCommand.QuestionKind.UPGRADE -> parseUpgrade(command, rest);
            case CommandDefinition.BotQuestion(var kind)
            when rest.words().size() > 1 && kind != ParsedCommand.QuestionKind.HELP -> rejectExtraWords(command);
            case CommandDefinition.BotQuestion(var kind)
            when !rest.words().isEmpty() && takesNoArguments(command) -> rejectExtraWords(command);
            case CommandDefinition.BotQuestion(var kind) ->
                new ParsedCommand.BotQuestion(kind, namedCluster(rest), String.join(" ", rest.words()));
            case CommandDefinition.RunControl(var action) -> parseRunControl(command, action, rest);
            case CommandDefinition.ClusterQuestion(var question) -> parseQuestion(command, question, rest);
            case CommandDefinition.Recheck _ -> parsePlanId(command, rest, ParsedCommand.Recheck::new);
            case CommandDefinition.Explain _ -> ExplainParser.parse(rest);
            case CommandDefinition.Preview _ -> parsePreview(rest);
            case CommandDefinition.Quiet _ -> QuietParser.parse(words.dropFirst(1));
            case CommandDefinition.Ack _ -> AckParser.parse(rest);
            case CommandDefinition.Approve _ ->
                parsePlanId(command, rest, plan -> new ParsedCommand.Approve(plan, rest.reason(), namedCluster(rest)));
            case CommandDefinition.Withdraw _ -> parsePlanId(command, rest, ParsedCommand.Withdraw::new);
            case CommandDefinition.Deny _ -> parsePlanId(command, rest, plan -> toDenial(plan, rest));
            case CommandDefinition.PlanRequest(var runbook) -> parsePlanRequest(command, runbook, rest);
        };
    }

    private ParsedCommand parseRunControl(
            CommandDefinition command, ParsedCommand.RunAction action, CommandWords rest) {
        var cluster = namedCluster(rest);
        return rest.words().isEmpty()
                ? new ParsedCommand.RunControl(action, Optional.empty(), cluster)
                : parsePlanId(command, rest, plan -> new ParsedCommand.RunControl(action, Optional.of(plan), cluster));
    }

    private static ParsedCommand toDenial(String plan, CommandWords rest) {
        return rest.reason().isPresent()
                ? new ParsedCommand.Deny(plan, rest.reason().get())
                : reject(RefusalCode.REASON_NEEDED, "A denial needs a reason.", "Say `deny " + plan + " because ...`.");
    }

    /// Also accepts `diagnose member X`.
    private ParsedCommand parseQuestion(CommandDefinition command, Question question, CommandWords rest) {
        var said = rest.words().stream().dropWhile("member"::equalsIgnoreCase).toList();
        if (said.size() > 1 || (!rest.words().isEmpty() && takesNoArguments(command))) {
            return rejectExtraWords(command);
        }
        return said.isEmpty() && command.phrase().parts().getLast() instanceof Phrase.Slot slot && !slot.optional()
                ? rejectIncomplete(command)
                : new ParsedCommand.ClusterQuestion(
                        question, namedCluster(rest), said.stream().findFirst().map(Target::new));
    }

    /// Also accepts `check upgrade to etcd 3.6`.
    private ParsedCommand parseUpgrade(CommandDefinition command, CommandWords rest) {
        var said = rest.words().stream()
                .filter(word -> !word.equalsIgnoreCase("to") && !word.equalsIgnoreCase("etcd"))
                .toList();
        return switch (said.size()) {
            case 0 -> rejectIncomplete(command);
            case 1 ->
                new ParsedCommand.BotQuestion(ParsedCommand.QuestionKind.UPGRADE, namedCluster(rest), said.getFirst());
            default -> rejectExtraWords(command);
        };
    }

    private static boolean takesNoArguments(CommandDefinition command) {
        return command.phrase().parts().stream().noneMatch(Phrase.Slot.class::isInstance);
    }

    private ParsedCommand parsePreview(CommandWords rest) {
        if (rest.words().isEmpty()) {
            return reject(
                    RefusalCode.NOT_UNDERSTOOD,
                    "Which plan? There is nothing to preview.",
                    "Put its command after `preview`, as in `preview "
                            + commands.getFirst().phrase().usage() + "`.");
        }
        var inner = commands.stream()
                .filter(command -> command.meaning() instanceof CommandDefinition.PlanRequest
                        && startsWith(rest, command.leadingWords()))
                .findFirst();
        if (inner.isEmpty()) {
            return reject(RefusalCode.NOT_UNDERSTOOD, "Only commands that ask for a plan can be previewed.", HELP_HINT);
        }
        return switch (parseArguments(inner.get(), rest)) {
            case ParsedCommand.PlanRequest(var runbook, var cluster, var slots, var reason, _) ->
                new ParsedCommand.PlanRequest(runbook, cluster, slots, reason, true);
            case ParsedCommand other -> other;
        };
    }

    private ParsedCommand parsePlanRequest(CommandDefinition command, Runbook runbook, CommandWords rest) {
        var left = new ArrayList<>(rest.words());
        Map<String, Ask.Argument> slots = new HashMap<>();
        var parts = command.phrase().parts();
        for (var part : parts.subList(command.leadingWords().split(" ", -1).length, parts.size())) {
            if (left.isEmpty()) {
                if (part instanceof Phrase.Clause) {
                    break;
                }
                return rejectIncomplete(command);
            }
            if (part instanceof Phrase.Clause(var fixed, _)
                    && !part.equals(parts.getLast())
                    && !left.getFirst().equalsIgnoreCase(fixed)) {
                continue;
            }
            var word = left.removeFirst();
            switch (part) {
                case Phrase.Clause(var fixed, var slot) -> {
                    if (!word.equalsIgnoreCase(fixed) || left.isEmpty()) {
                        return rejectIncomplete(command);
                    }
                    var value = slot.kind() == Phrase.Kind.MEMBERS ? left : left.subList(0, 1);
                    slots.put(
                            slot.name(),
                            slot.kind() == Phrase.Kind.MEMBERS
                                    ? toMembers(value)
                                    : toArgument(slot.kind(), value.getFirst()));
                    value.clear();
                }
                case Phrase.Word(var fixed) -> {
                    if (!word.equalsIgnoreCase(fixed)) {
                        return rejectIncomplete(command);
                    }
                }
                case Phrase.Slot(var name, var kind, _)
                when kind == Phrase.Kind.MEMBERS -> {
                    var listed = new ArrayList<>(List.of(word));
                    while (!left.isEmpty() && !beginsClause(command, left.getFirst())) {
                        listed.add(left.removeFirst());
                    }
                    slots.put(name, toMembers(listed));
                }
                case Phrase.Slot(var name, var kind, _) -> slots.put(name, toArgument(kind, word));
            }
        }
        return left.isEmpty()
                ? new ParsedCommand.PlanRequest(runbook.name(), namedCluster(rest), slots, rest.reason(), false)
                : suggestBecause(command, rest, left);
    }

    private static boolean beginsClause(CommandDefinition command, String word) {
        return command.phrase().parts().getLast() instanceof Phrase.Clause clause
                && clause.word().equalsIgnoreCase(word);
    }

    /// Suggests `because`, since extra words after a complete command are most likely its reason.
    private ParsedCommand suggestBecause(CommandDefinition command, CommandWords rest, List<String> more) {
        if (more.size() < 2 || rest.reason().isPresent()) {
            return rejectExtraWords(command);
        }
        var words = new ArrayList<>(List.of(command.leadingWords()));
        words.addAll(rest.words().subList(0, rest.words().size() - more.size()));
        var named = more.size() > 2 && more.getFirst().equalsIgnoreCase("on") ? 2 : 0;
        words.addAll(more.subList(0, named));
        rest.cluster().ifPresent(cluster -> words.add("on " + cluster));
        words.add("because");
        words.addAll(more.subList(named, more.size()));
        var whole = String.join(" ", words).replace('`', '\'');
        return ParsedCommand.NotUnderstood.of(
                RefusalCode.NOT_UNDERSTOOD, "A reason goes after `because`.", "Say `" + whole + "`.", List.of(whole));
    }

    /// Returns the slots of a command that the bot advises: its object fills the first, and its clause the last.
    public static Map<String, Ask.Argument> fillSlots(Phrase phrase, BotCommand command) {
        var values = Stream.of(command.subject(), command.clause())
                .filter(value -> !value.isEmpty())
                .iterator();
        var slots = new HashMap<String, Ask.Argument>();
        for (var part : phrase.parts()) {
            if (part instanceof Phrase.Clause(var word, var slot) && word.equals(BotCommand.BACKUP)) {
                command.backup().ifPresent(name -> slots.put(slot.name(), new Ask.ForName(name)));
                continue;
            }
            var slot = part instanceof Phrase.Clause clause ? clause.slot() : part;
            if (slot instanceof Phrase.Slot(var name, var kind, _) && values.hasNext()) {
                var value = values.next();
                var isList = kind == Phrase.Kind.MEMBERS;
                slots.put(name, isList ? toMembers(List.of(value.split(",", -1))) : toArgument(kind, value));
            }
        }
        return slots;
    }

    private static Ask.Argument toArgument(Phrase.Kind kind, String word) {
        return switch (kind) {
            case ADDRESS -> new Ask.ForAddress(new Address(word));
            case NAME, SNAPSHOT, KEYS, VALUE -> new Ask.ForName(word);
            case MEMBER, MEMBERS, CLUSTER, PLAN, RUN, COMMAND, REASON, VERSION, TIME, STEP, PERIOD ->
                new Ask.ForMember(new Target(word));
        };
    }

    private static Ask.Argument toMembers(List<String> words) {
        return new Ask.ForMembers(words.stream().map(Target::new).toList());
    }

    private ParsedCommand parsePlanId(
            CommandDefinition command, CommandWords rest, Function<String, ParsedCommand> toCommand) {
        if (rest.words().isEmpty()) {
            return rejectIncomplete(command);
        }
        if (rest.words().size() > 1) {
            return rejectExtraWords(command);
        }
        var plan = rest.words().getFirst().toLowerCase(Locale.ROOT);
        var hex = plan.chars().allMatch(c -> Character.digit(c, 16) >= 0);
        return hex && plan.length() >= Digest.SHORTEST
                ? toCommand.apply(plan)
                : reject(
                        RefusalCode.INVALID_ARGUMENT,
                        "`" + plan + "` is not the id of a plan. `" + command.leadingWords()
                                + "` applies only to plans.",
                        "Copy at least " + Digest.SHORTEST + " characters of the id from the card.");
    }

    static Optional<ClusterName> namedCluster(CommandWords words) {
        return words.cluster().map(ClusterName::new);
    }

    private ParsedCommand rejectIncomplete(CommandDefinition command) {
        return reject(
                RefusalCode.NOT_UNDERSTOOD,
                "`" + command.leadingWords() + "` is not complete.",
                "Say `" + command.phrase().usage() + "`.");
    }

    private ParsedCommand rejectExtraWords(CommandDefinition command) {
        return reject(
                RefusalCode.NOT_UNDERSTOOD,
                "I do not understand the extra words after `" + command.leadingWords() + "`.",
                "Say `" + command.phrase().usage() + "`.");
    }

    /// Suggests the whole command that a typo stands for. It quotes no other text, which may hold a secret.
    /// A mistyped order counts as a command: nobody is to wait in vain for the run to stop.
    private ParsedCommand.NotUnderstood suggestCommand(CommandWords words) {
        var meant = TypoMatcher.findCommand(words.words(), commands);
        if (meant.isEmpty()) {
            return reject(RefusalCode.NOT_UNDERSTOOD, NOT_UNDERSTOOD, FIRST_STEPS_HINT)
                    .withCommandFlag(false);
        }
        var command = meant.get();
        var whole = words.withLeadingWords(command.leadingWords());
        var isOrder = command.meaning() instanceof CommandDefinition.RunControl
                && words.words().size() == 1
                && words.hasOnlyValidWords();
        if (findCommand(whole).isPresent() && !(parse(whole) instanceof ParsedCommand.NotUnderstood)) {
            var guess = "Did you mean `" + whole.replace('`', '\'') + "`?";
            return ParsedCommand.NotUnderstood.of(RefusalCode.NOT_UNDERSTOOD, NOT_UNDERSTOOD, guess, List.of(whole))
                    .withCommandFlag(isOrder);
        }
        var couldBeWhole = words.words().size() <= command.phrase().parts().size();
        return reject(RefusalCode.NOT_UNDERSTOOD, NOT_UNDERSTOOD, couldBeWhole ? didYouMean(command) : HELP_HINT)
                .withCommandFlag(false);
    }

    static String didYouMean(CommandDefinition command) {
        return "Did you mean `" + command.phrase().usage() + "`?";
    }

    static ParsedCommand.NotUnderstood reject(RefusalCode code, String why, String instead) {
        return ParsedCommand.NotUnderstood.of(code, why, instead, List.of());
    }
}
