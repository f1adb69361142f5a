package dev.quorate.core.command;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.plan.Target;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Understands people who do not know the commands. Their words become a question, or advice with the command to say.
/// They never become a vote or an order, and only the fixed [#SHORTHANDS] ask for a plan.
public record Colloquial(Grammar grammar, Known known) {
    /// What follows in a longer paste is not read.
    private static final int LONGEST = 16_000;

    private static final Pattern ADDRESSING = Pattern.compile("(?i)^(?:[@/]?quorate[:,]? +|/|please +)");

    /// Whoever shouts, or writes a sentence or a script that we do not know, most likely has an incident.
    private static final Pattern URGENT = Pattern.compile("!|\\s\\S++\\s|[\\p{L}&&\\P{ASCII}]");

    /// A whole phrase in lower case, and the command for it.
    private static final List<Map.Entry<String, String>> SHORTHANDS = List.of(
            Map.entry("(?:re)?start (?:etcd |member )?(?:on )?([\\w.:-]+)( on \\S+)?", "restart member $1$2"),
            Map.entry(
                    "(?:(?:take|make|save) (?:a )?|etcdctl )?(?:snapshot|backup)(?: save)?( on \\S+)?",
                    "save snapshot$1"),
            Map.entry("(?:etcdctl )?defrag(?:ment)?(?: etcd)?( on \\S+)?", "defragment cluster$1"),
            Map.entry("ack(?:ed|ing|nowledged?)( on \\S+)?", "ack$1"));

    /// Parses a line that is addressed to the bot as a command, or as a shorthand for one.
    public static ParsedCommand command(Grammar grammar, String line) {
        var parsed = grammar.parse(line);
        return parsed instanceof ParsedCommand.NotUnderstood ? grammar.parse(spelledOut(unaddressed(line))) : parsed;
    }

    private static String unaddressed(String line) {
        return ADDRESSING.matcher(line.strip()).replaceFirst("");
    }

    private static String spelledOut(String line) {
        var parts = line.split("(?i)\\sbecause\\s", 2);
        var plain = parts[0].length() > Words.LONGEST
                ? ""
                : Words.of(parts[0].replace('?', ' ')).line().toLowerCase(Locale.ROOT);
        return SHORTHANDS.stream()
                .filter(one -> plain.matches(one.getKey()))
                .map(one -> plain.replaceFirst("^(?:" + one.getKey() + ")$", one.getValue()))
                .filter(command ->
                        !Vocabulary.has(Words.of(command).words().getLast()) || !command.startsWith("restart"))
                .findFirst()
                .map(command -> command + (parts.length == 2 ? " because " + parts[1] : ""))
                .orElse(line);
    }

    /// Returns what an addressed message means. A [RunWish] is left as it is, since its answer depends on the runs.
    ///
    /// - `parsed`: what [#command] made of it
    /// - `typed`: the message with its line breaks
    public ParsedCommand meaning(ParsedCommand parsed, String typed) {
        if (isMeant(parsed)
                ? !(isHelp(parsed) && isCry(typed))
                : RunWish.of(typed).isPresent()) {
            return parsed;
        }
        var text = readable(typed);
        var sentence = Sentence.of(text, known);
        var replies = new Replies(grammar, known, sentence.cluster());
        var wishes = new Wishes(sentence, replies);
        var errands = new Errands(sentence, replies);
        var begun = grammar.begun(text).filter(command -> !command.isQuestion());
        if (begun.isPresent()) {
            return completed(begun.get(), text, sentence, replies).orElse(parsed);
        }
        var topics = new Topics(sentence, replies);
        return tidied(text, parsed)
                .or(() -> objection(text, sentence))
                .or(() -> pasted(text, sentence, replies))
                .or(errands::find)
                .or(() -> hesitation(sentence))
                .or(wishes::find)
                .or(topics::particular)
                .or(() -> consent(sentence, replies))
                .or(wishes::unknown)
                .or(() -> new Dissent(sentence).isPossible() ? doubt(topics) : Optional.empty())
                .or(topics::general)
                .or(() -> Optional.of(replies.advice("I am here.", Grammar.FIRST_STEPS, "diagnose", "help"))
                        .filter(_ -> topics.isSmallTalk()))
                .or(() -> guess(text, topics))
                .orElse(parsed);
    }

    private static String readable(String typed) {
        return unaddressed(Passwords.hidden(typed.substring(0, Math.min(LONGEST, typed.length())))
                .replace('\u00a0', ' '));
    }

    /// Reads words that begin like a plan, a vote or an order, and go on in another way.
    private Optional<ParsedCommand> completed(Command begun, String text, Sentence sentence, Replies replies) {
        var errands = new Errands(sentence, replies);
        if (begun.meaning() instanceof Command.Orders(var order)
                && (order == ParsedCommand.Order.STOP || order == ParsedCommand.Order.ABORT)) {
            return objection(text, sentence).or(errands::quiet).or(() -> hesitation(sentence));
        }
        if (begun.meaning() instanceof Command.Acks) {
            return objection(text, sentence).or(errands::acknowledgement);
        }
        return begun.decides()
                ? Optional.empty()
                : errands.dryRun()
                        .filter(_ -> !(begun.meaning() instanceof Command.Previews)
                                || new Wishes(sentence, replies).mentioned().isPresent())
                        .or(() -> new Wishes(sentence, replies)
                                .find()
                                .filter(_ -> sentence.clauses().size() == 1));
    }

    /// Admits that the words were not understood.
    private Optional<ParsedCommand> guess(String text, Topics topics) {
        var mayMatter = topics.mayBeAboutCluster()
                || (URGENT.matcher(text).find() && grammar.corrected(text).isEmpty());
        return doubt(topics)
                .or(() -> Optional.of(topics.replies()
                        .diagnosisAfter(
                                Grammar.NOT_UNDERSTOOD, topics.sentence().member())))
                .filter(_ -> mayMatter);
    }

    /// While a plan is open, unknown words may object to it, and a diagnosis would answer with the very cure that they
    /// object to.
    private Optional<ParsedCommand> doubt(Topics topics) {
        return !topics.mayBeCry() && known.hasOpenRun().getAsBoolean()
                ? Optional.of(new ParsedCommand.Objection(topics.sentence().hostNames(), false))
                : Optional.empty();
    }

    /// Returns the objection in words that nobody addressed to the bot, unless they are a command.
    public Optional<ParsedCommand.Objection> overheard(ParsedCommand parsed, String typed) {
        var text = readable(typed);
        if (isMeant(parsed) || grammar.begun(text).filter(Colloquial::isVote).isPresent()) {
            return Optional.empty();
        }
        return objection(text, Sentence.of(text, known)).map(ParsedCommand.Objection.class::cast);
    }

    private static boolean isVote(Command command) {
        return command.decides() && !(command.meaning() instanceof Command.Orders);
    }

    /// Whether words that nobody addressed to the bot are for it. `logs look fine` only begins like a question. A
    /// mistyped plan, vote or order is answered, because silence would look like acceptance.
    public boolean isForUs(ParsedCommand parsed, String line) {
        return switch (parsed) {
            case ParsedCommand.NotUnderstood no ->
                no.command() && grammar.begun(line).filter(Command::isQuestion).isEmpty();
            case ParsedCommand.Inquiry inquiry ->
                isMeant(parsed)
                        && inquiry.member().stream()
                                .allMatch(member -> Sentence.mention(lower(member.word()), known)
                                        .isPresent());
            case ParsedCommand other -> isMeant(other);
        };
    }

    /// `diagnose please`, `logs on node2` and `help etcd is down` fit the grammar only by accident.
    private boolean isMeant(ParsedCommand parsed) {
        return switch (parsed) {
            case ParsedCommand.NotUnderstood _, ParsedCommand.Objection _ -> false;
            case ParsedCommand.Inquiry(_, var cluster, var member) ->
                isCluster(cluster)
                        && member.map(Target::word).map(Colloquial::lower).stream()
                                .allMatch(word -> isHost(word)
                                        || !(Vocabulary.has(word)
                                                || known.cluster(word).isPresent()));
            case ParsedCommand.Question(var kind, var cluster, var word) ->
                isCluster(cluster)
                        && (word.isEmpty() || kind == ParsedCommand.Kind.UPGRADE || isArgument(kind, lower(word)));
            case ParsedCommand.Ack(var cluster, var word, _) ->
                isCluster(cluster) && isCluster(word.map(ClusterName::new));
            case ParsedCommand.Wanted _,
                    ParsedCommand.Quiet _,
                    ParsedCommand.Recheck _,
                    ParsedCommand.Approve _,
                    ParsedCommand.Deny _,
                    ParsedCommand.Withdraw _,
                    ParsedCommand.Control _ -> true;
        };
    }

    private boolean isArgument(ParsedCommand.Kind kind, String word) {
        return kind == ParsedCommand.Kind.HELP
                ? !grammar.complete(word).isEmpty() && !Vocabulary.term(word).equals(Optional.of(Vocabulary.FILLER))
                : !Vocabulary.has(word) && !isHost(word) && known.cluster(word).isEmpty();
    }

    /// A word that means nothing else may be a cluster of another room, and gets that answer.
    private boolean isCluster(Optional<ClusterName> named) {
        return named.map(name -> lower(name.value())).stream()
                .allMatch(word -> known.cluster(word).isPresent() || !(isHost(word) || Vocabulary.has(word)));
    }

    private boolean isHost(String word) {
        return !known.hosts(word).isEmpty();
    }

    private static boolean isHelp(ParsedCommand parsed) {
        return parsed instanceof ParsedCommand.Question question && question.kind() == ParsedCommand.Kind.HELP;
    }

    private static boolean isCry(String help) {
        return help.contains("!") || lower(help).contains("please");
    }

    /// An error wins over the command that it came from.
    private Optional<ParsedCommand> pasted(String text, Sentence sentence, Replies replies) {
        var advice = new EtcdctlAdvice(replies).on(EtcdctlLine.in(text));
        var failed = PastedTrouble.isIn(text) || (advice.isEmpty() && PastedTrouble.isBulk(text));
        return failed
                ? Optional.of(replies.diagnosis(sentence.member()))
                : advice.map(reply -> Passwords.wereIn(text) ? withWarning(reply) : reply);
    }

    /// Any other answer to `please do not go on with this` would look as if the run had stopped. A pasted log may
    /// have such words too, and a pasted password needs its warning.
    private static Optional<ParsedCommand> objection(String text, Sentence sentence) {
        var isPaste = Passwords.wereIn(text) || (PastedTrouble.isIn(text) && PastedTrouble.isBulk(text));
        return !isPaste && new Dissent(sentence).isFirm()
                ? Optional.of(new ParsedCommand.Objection(sentence.hostNames(), true))
                : Optional.empty();
    }

    private Optional<ParsedCommand> hesitation(Sentence sentence) {
        return new Dissent(sentence).isHesitant() && known.hasOpenRun().getAsBoolean()
                ? Optional.of(new ParsedCommand.Objection(sentence.hostNames(), true))
                : Optional.empty();
    }

    private static Optional<ParsedCommand> consent(Sentence sentence, Replies replies) {
        return Optional.of(replies.advice(
                        "These words are no vote.",
                        "Use the buttons on the plan's card, or say `approve` and the plan's id. `status` shows the"
                                + " open plans.",
                        "status"))
                .filter(_ -> sentence.has("approved?|deny"));
    }

    private static ParsedCommand withWarning(ParsedCommand reply) {
        return reply instanceof ParsedCommand.NotUnderstood no
                ? no.adding("Your message has a password in it: delete the message.")
                : reply;
    }

    /// A command but for a typo, a question mark or a `please`. A question is answered; anything else keeps the
    /// grammar's suggestion.
    private Optional<ParsedCommand> tidied(String text, ParsedCommand parsed) {
        var plain = Words.of(text.replace('?', ' ')).line().transform(line -> List.of(line.split(" ", -1))).stream()
                .filter(word -> !Vocabulary.term(lower(word)).equals(Optional.of(Vocabulary.FILLER)))
                .collect(Collectors.joining(" "));
        return grammar.corrected(plain)
                .map(grammar::parse)
                .filter(this::isMeant)
                .flatMap(meant -> {
                    if (meant instanceof ParsedCommand.Question || meant instanceof ParsedCommand.Inquiry) {
                        return Optional.of(meant)
                                .filter(_ -> !isHelp(meant)
                                        || (!isCry(text) && !isHelp(parsed) && plain.length() + 1 >= text.length()));
                    }
                    return Optional.of(parsed)
                            .filter(_ -> grammar.corrected(text)
                                    .map(grammar::parse)
                                    .filter(this::isMeant)
                                    .isPresent());
                });
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
