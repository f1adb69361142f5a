package dev.quorate.core.command;

import dev.quorate.core.clienterror.ErrorPaste;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.mask.SecretMask;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Target;
import dev.quorate.core.question.ChangesQuestion;
import dev.quorate.core.question.RebootQuestion;
import dev.quorate.core.question.SettingQuestion;
import dev.quorate.core.settings.FlagKind;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Understands people who do not know the commands. Their words become a question, or advice with the command to say.
/// They never become a vote or an order, and only the fixed [#SHORTHANDS] ask for a plan.
public record FreeTextParser(Grammar grammar, KnownNames known) {
    /// What follows in a longer paste is not read.
    private static final int MAX_TEXT_LENGTH = 16_000;

    private static final Pattern ADDRESS_PREFIX =
            Pattern.compile("(?i)^(?:[@/]?quorate[:,]? +|/(?![^\\s/]*+/)|please +)");

    private static final Pattern CHANGES_WITH_ARGUMENT =
            Pattern.compile("(?i)changes (?:(?:since|from|between) )?(?:\\d|\\S*[/*])");

    private static final Pattern PREVIEW_PREFIX = Pattern.compile("(?i)preview\\s++");

    /// A whole phrase in lower case, and the command for it.
    private static final List<Map.Entry<String, String>> SHORTHANDS = List.of(
            Map.entry("(?:re)?start (?:etcd |member )?(?:on )?([\\w.:-]+)( on \\S+)?", "restart member $1$2"),
            Map.entry(
                    "(?:(?:take|make|save) (?:a )?|etcdctl )?(?:snapshot|backup)(?: save)?( on \\S+)?",
                    "save snapshot$1"),
            Map.entry("(?:etcdctl )?defrag(?:ment)?(?: etcd)?( on \\S+)?", "defragment cluster$1"),
            Map.entry("ack(?:ed|ing|nowledged?)( on \\S+)?", "ack$1"));

    /// Parses a line that is addressed to the bot as a command, or as a shorthand for one.
    public static ParsedCommand parseCommand(Grammar grammar, String line) {
        var parsed = grammar.parse(line);
        return parsed instanceof ParsedCommand.NotUnderstood
                ? grammar.parse(expandShorthand(stripBotName(line)))
                : parsed;
    }

    private static String stripBotName(String line) {
        return ADDRESS_PREFIX.matcher(line.strip()).replaceFirst("");
    }

    private static String expandShorthand(String line) {
        var preview = PREVIEW_PREFIX.matcher(line);
        return preview.lookingAt() ? "preview " + expandCommand(line.substring(preview.end())) : expandCommand(line);
    }

    private static String expandCommand(String line) {
        var parts = line.split("(?i)\\sbecause\\s", 2);
        var plain = parts[0].length() > CommandWords.MAX_LINE_LENGTH
                ? ""
                : CommandWords.of(parts[0].replace('?', ' ')).toLine().toLowerCase(Locale.ROOT);
        return SHORTHANDS.stream()
                .filter(one -> plain.matches(one.getKey()))
                .map(one -> plain.replaceFirst("^(?:" + one.getKey() + ")$", one.getValue()))
                .filter(command ->
                        !Synonyms.contains(CommandWords.of(command).words().getLast())
                                || !command.startsWith("restart"))
                .findFirst()
                .map(command -> command + (parts.length == 2 ? " because " + parts[1] : ""))
                .orElse(line);
    }

    /// Returns what an addressed message means. An [InformalDecision] is left as it is, since its answer depends on
    /// the runs.
    ///
    /// - `parsed`: what [#parseCommand] made of it
    /// - `typed`: the message with its line breaks
    public ParsedCommand interpret(ParsedCommand parsed, String typed) {
        if (isIntendedCommand(parsed)
                ? !(isHelp(parsed) && isCryForHelp(typed))
                : InformalDecision.of(typed).isPresent()) {
            return parsed;
        }
        var text = sanitize(typed);
        // Any other answer, such as that the cluster is healthy, would pass for a yes, or for "nothing changed".
        if (grammar.findCommand(text).filter(FreeTextParser::asksAboutReboot).isPresent()
                || CHANGES_WITH_ARGUMENT.matcher(text).lookingAt()) {
            return parseCorrected(text, parsed).orElse(parsed);
        }
        var sentence = Sentence.of(text, known);
        var replies = new FreeTextReplies(grammar, known, sentence.cluster());
        var inquiries = new InquiryMatcher(text, sentence, replies);
        var leadingCommand =
                grammar.findCommand(text).filter(command -> !command.isQuestion() && !isProse(command, text, sentence));
        var deletions = new DeletionMatcher(text, known);
        if (leadingCommand.filter(FreeTextParser::takesMoment).isPresent()
                && parsed instanceof ParsedCommand.NotUnderstood no
                && no.refusal().code() == RefusalCode.INVALID_ARGUMENT
                && (lower(text).contains(" from ")
                        || lower(text).matches("(?s)revert .* (?:to|between|since) \\d.*"))) {
            // The refusal says how to write the time, which a guess would drop.
            return parsed;
        }
        if (leadingCommand.isPresent()) {
            var lacksSource = lower(text).matches("(?s)(restore|revert) keys.*")
                    && !lower(text).contains(" from ");
            return (lacksSource ? deletions.match() : interpretPartialCommand(leadingCommand.get(), inquiries))
                    .orElse(parsed);
        }
        // A traceback has its error at the end, so the whole message is searched.
        var paste = ErrorPaste.of(typed);
        return parseCorrected(text, parsed)
                .or(() -> inquiries.isHypothetical()
                        ? Optional.empty()
                        : findObjection(text, sentence)
                                .map(objection -> asksForHelp(sentence) ? sentence.inquire(Topic.STATE) : objection))
                .or(() -> isTyped(text, paste) ? deletions.match() : Optional.empty())
                .or(() -> interpretPaste(text, paste, sentence, replies))
                .or(inquiries::matchSteps)
                .orElseGet(() -> guess(text, paste));
    }

    /// `free space on node1?` and `recheck the cluster please` only begin like a command.
    private static boolean isProse(CommandDefinition command, String text, Sentence sentence) {
        return command.meaning() instanceof CommandDefinition.Recheck
                ? sentence.hasTerm("etcd|members?|plans|state|all|@0")
                : command.isPlan() && text.endsWith("?");
    }

    private ParsedCommand guess(String text, ErrorPaste paste) {
        var key = isTyped(text, paste) ? new DeletionMatcher(text, known).findNamedKey() : Optional.<String>empty();
        // The parts of a key, as in `/certs/leader`, say nothing about the command.
        var sentence = Sentence.of(key.map(word -> text.replace(word, "path")).orElse(text), known);
        var replies = new FreeTextReplies(grammar, known, sentence.cluster());
        var inquiries = new InquiryMatcher(text, sentence, replies);
        var guesser = new CommandGuesser(inquiries);
        var complaints = new ComplaintMatcher(sentence);
        var isQuestion = inquiries.isQuestion();
        var mayObject = !isQuestion
                && !complaints.mayBeCryForHelp()
                && known.hasOpenRun().getAsBoolean();
        // The verdict on a named host comes first, and a yes names `quiet` itself.
        var needsVerdict = !sentence.hosts().isEmpty() && inquiries.takesHostDown();
        return (needsVerdict ? inquiries.matchTakeDown() : guesser.findSure(FreeTextParser::isQuiet))
                .or(inquiries::matchTakeDown)
                .or(inquiries::matchCallRequest)
                .or(() -> paste.isKnown() ? Optional.of(sentence.inquire(paste)) : Optional.empty())
                .or(() -> isQuestion ? Optional.empty() : findHesitation(sentence))
                .or(() -> key.flatMap(KeyPattern::parse).map(keys -> guesser.offerChanges(keys, mayObject)))
                .or(() -> complaints.blamesChange()
                        ? Optional.empty()
                        : SettingParser.findChange(inquiries.text(), sentence))
                .or(() -> mayObject && guesser.mayMissThePoint() ? Optional.empty() : guesser.findSure(_ -> true))
                .or(() -> !complaints.isComplaint()
                        ? SettingParser.findMention(inquiries.text(), sentence)
                        : Optional.empty())
                .or(() -> findHesitation(sentence))
                .or(() -> isQuestion ? Optional.empty() : findInformalVote(sentence, replies))
                .or(() -> findSmallTalk(sentence, replies))
                .orElseGet(() -> diagnoseOrOffer(sentence, guesser, isQuestion, mayObject));
    }

    /// The last resort: a complaint gets the diagnosis, and anything else the likeliest commands.
    private static ParsedCommand diagnoseOrOffer(
            Sentence sentence, CommandGuesser guesser, boolean isQuestion, boolean mayObject) {
        var complaints = new ComplaintMatcher(sentence);
        var objects = mayObject && new ObjectionMatcher(sentence).mayObjectToHost();
        var mayAskAboutPlan = isQuestion && guesser.mayAskAboutPlan();
        var needsDiagnosis = complaints.isComplaint() || (complaints.isAboutState() && !mayAskAboutPlan);
        return needsDiagnosis && !objects && !guesser.mayAskForMore()
                ? guesser.diagnose()
                : guesser.offerLikeliest(Optional.empty(), mayObject);
    }

    private static boolean isQuiet(CommandDefinition command) {
        return command.meaning() instanceof CommandDefinition.Quiet;
    }

    private static Optional<ParsedCommand> findSmallTalk(Sentence sentence, FreeTextReplies replies) {
        return sentence.text().matches("|thanks( \\S+)?|state (morning|afternoon|evening|night)")
                ? Optional.of(replies.advise(
                        RefusalCode.NOT_UNDERSTOOD, "I am here.", Grammar.FIRST_STEPS_HINT, "diagnose", "help"))
                : Optional.empty();
    }

    /// A pasted error or alert needs the diagnosis, and a pasted password a warning.
    private static boolean isTyped(String text, ErrorPaste paste) {
        return !paste.isKnown()
                && !PastedErrorMatcher.isAlert(text)
                && !PastedErrorMatcher.hasErrorSyntax(text)
                && !PastedErrorMatcher.isLongPaste(text)
                && !text.contains(SecretMask.MARKER);
    }

    private static boolean takesMoment(CommandDefinition command) {
        return command.phrase().parts().stream()
                .anyMatch(part -> part instanceof Phrase.Slot slot && slot.kind() == Phrase.Kind.SNAPSHOT);
    }

    private static boolean asksAboutReboot(CommandDefinition command) {
        return command.meaning() instanceof CommandDefinition.ClusterQuestion(RebootQuestion _);
    }

    private static String sanitize(String typed) {
        return stripBotName(EtcdctlCall.maskPasswords(typed.substring(0, Math.min(MAX_TEXT_LENGTH, typed.length())))
                .replace('\u00a0', ' '));
    }

    /// Reads words that begin like a plan, a vote or an order, and go on in another way.
    private Optional<ParsedCommand> interpretPartialCommand(
            CommandDefinition leadingCommand, InquiryMatcher inquiries) {
        var text = inquiries.text();
        var sentence = inquiries.sentence();
        var guesser = new CommandGuesser(inquiries);
        if (leadingCommand.meaning() instanceof CommandDefinition.RunControl(var runAction)
                && (runAction == ParsedCommand.RunAction.STOP || runAction == ParsedCommand.RunAction.ABORT)) {
            return findObjection(text, sentence)
                    .or(() -> guesser.findSure(FreeTextParser::isQuiet))
                    .or(() -> findHesitation(sentence))
                    .or(() -> guesser.findSure(CommandDefinition::isPlan));
        }
        if (leadingCommand.meaning() instanceof CommandDefinition.Ack) {
            return findObjection(text, sentence)
                    .or(() -> guesser.findSure(command -> command.equals(leadingCommand) || isQuiet(command)));
        }
        if (leadingCommand.isDecision()) {
            return !isVote(leadingCommand) || (isQuiet(leadingCommand) && sentence.hasTerm("trouble|alarm"))
                    ? guesser.findSure(FreeTextParser::isQuiet)
                    : Optional.empty();
        }
        var isDryRun = leadingCommand.meaning() instanceof CommandDefinition.Preview || sentence.hasTerm("dry|dryrun");
        if (isDryRun) {
            return guesser.findMentionedPlan()
                    .map(command -> inquiries.replies().offerCommand("preview " + command));
        }
        return sentence.clauses().size() == 1 ? guesser.findSure(CommandDefinition::isPlan) : Optional.empty();
    }

    /// The members that a message may name, and their cluster if the message tells.
    public record NamedMembers(Optional<ClusterName> cluster, List<Target> members) {
        public NamedMembers {
            members = List.copyOf(members);
        }
    }

    /// Whoever speaks of a reboot and names no host may mean any.
    public NamedMembers findNamedMembers(String typed) {
        var text = sanitize(typed);
        var sentence = Sentence.of(text, known);
        var inquiries = new InquiryMatcher(text, sentence, new FreeTextReplies(grammar, known, sentence.cluster()));
        var members = sentence.members().isEmpty() && inquiries.takesHostDown()
                ? known.hosts().stream().map(host -> new Target(host.word())).toList()
                : sentence.members();
        return new NamedMembers(sentence.cluster(), members);
    }

    /// Whether the words speak of something that would stop a member. `why did node2 restart` asks about the past.
    public static boolean speaksOfStop(String typed) {
        var sentence = Sentence.of(sanitize(typed), new KnownNames(List.of(), List.of(), () -> false));
        return InquiryMatcher.intendsTakeDown(sentence)
                || sentence.splitClauses()
                        .anyMatch(clause -> clause.hasTerm("reboot|restart|stop|remove|replace|defrag|upgrade")
                                && !clause.hasTerm("why|did"));
    }

    /// Returns the objection in words that nobody addressed to the bot, unless they are a command.
    public Optional<ParsedCommand.Objection> findUnaddressedObjection(ParsedCommand parsed, String typed) {
        var text = sanitize(typed);
        if (isIntendedCommand(parsed)
                || grammar.findCommand(text).filter(FreeTextParser::isVote).isPresent()) {
            return Optional.empty();
        }
        return findObjection(text, Sentence.of(text, known)).map(ParsedCommand.Objection.class::cast);
    }

    private static boolean isVote(CommandDefinition command) {
        return command.isDecision() && !(command.meaning() instanceof CommandDefinition.RunControl);
    }

    /// Whether words that nobody addressed to the bot are for it. `logs look fine` and `changes merged` only
    /// begin like a question. A mistyped plan, vote or order is answered, because silence would look like
    /// acceptance.
    public boolean isMeantForBot(ParsedCommand parsed, String line) {
        return switch (parsed) {
            case ParsedCommand.NotUnderstood no ->
                no.command()
                        && grammar.findCommand(line)
                                .filter(CommandDefinition::isQuestion)
                                .isEmpty();
            case ParsedCommand.ClusterQuestion(ChangesQuestion changes, _, _)
            when changes.keys().filter(keys -> keys.word().matches("[\\w-]+")).isPresent() -> false;
            case ParsedCommand.ClusterQuestion(SettingQuestion setting, _, _) ->
                FlagKind.of(setting.request().flag()).isPresent();
            case ParsedCommand.ClusterQuestion clusterQuestion ->
                isIntendedCommand(parsed)
                        && clusterQuestion.member().stream()
                                .allMatch(member -> Sentence.findMention(lower(member.word()), known)
                                        .isPresent());
            case ParsedCommand other -> isIntendedCommand(other);
        };
    }

    /// `diagnose please`, `logs on node2` and `help etcd is down` fit the grammar only by accident.
    private boolean isIntendedCommand(ParsedCommand parsed) {
        return switch (parsed) {
            case ParsedCommand.NotUnderstood _,
                    ParsedCommand.Objection _,
                    ParsedCommand.MemberNeeded _,
                    ParsedCommand.Unsure _ -> false;
            case ParsedCommand.Inquiry inquiry -> mayBeCluster(inquiry.cluster());
            case ParsedCommand.ClusterQuestion(ChangesQuestion changes, var cluster, _) ->
                mayBeCluster(cluster) && changes.keys().stream().noneMatch(keys -> isFiller(keys.word()));
            case ParsedCommand.ClusterQuestion(_, var cluster, var member) ->
                mayBeCluster(cluster) && member.stream().allMatch(target -> mayBeMember(lower(target.word())));
            case ParsedCommand.BotQuestion(var kind, var cluster, var word) ->
                mayBeCluster(cluster)
                        && (word.isEmpty()
                                || kind == ParsedCommand.QuestionKind.UPGRADE
                                || isValidArgument(kind, lower(word)));
            case ParsedCommand.Ack(var cluster, var word, _) ->
                mayBeCluster(cluster) && mayBeCluster(word.map(ClusterName::new));
            case ParsedCommand.PlanRequest _,
                    ParsedCommand.Quiet _,
                    ParsedCommand.Recheck _,
                    ParsedCommand.Approve _,
                    ParsedCommand.Deny _,
                    ParsedCommand.Withdraw _,
                    ParsedCommand.RunControl _ -> true;
        };
    }

    private boolean isValidArgument(ParsedCommand.QuestionKind kind, String word) {
        return kind == ParsedCommand.QuestionKind.HELP
                ? word.equals(HelpText.ALL) || (!grammar.complete(word).isEmpty() && !isFiller(word))
                : !Synonyms.contains(word)
                        && !isHost(word)
                        && known.findCluster(word).isEmpty();
    }

    /// A word that means nothing else may be a cluster of another room, and gets that answer.
    private boolean mayBeCluster(Optional<ClusterName> named) {
        return named.map(name -> lower(name.value())).stream()
                .allMatch(word -> known.findCluster(word).isPresent() || !(isHost(word) || Synonyms.contains(word)));
    }

    private boolean mayBeMember(String word) {
        return isHost(word)
                || !(Synonyms.contains(word) || known.findCluster(word).isPresent());
    }

    private static boolean isFiller(String word) {
        return Synonyms.findTerm(lower(word)).equals(Optional.of(Synonyms.FILLER_TERM));
    }

    private boolean isHost(String word) {
        return !known.findHosts(word).isEmpty();
    }

    private static boolean isHelp(ParsedCommand parsed) {
        return parsed instanceof ParsedCommand.BotQuestion question
                && question.kind() == ParsedCommand.QuestionKind.HELP;
    }

    private static boolean isCryForHelp(String help) {
        return help.contains("!") || lower(help).contains("please");
    }

    /// An error wins over the command that it came from.
    private Optional<ParsedCommand> interpretPaste(
            String text, ErrorPaste paste, Sentence sentence, FreeTextReplies replies) {
        var advice = new EtcdctlTranslator(replies).translate(EtcdctlCall.findAll(text));
        var failed = PastedErrorMatcher.containsError(text)
                || (advice.isEmpty() ? PastedErrorMatcher.isLongPaste(text) : paste.isKnown());
        if (!failed) {
            return advice.map(reply -> text.contains(SecretMask.MARKER) ? addPasswordWarning(reply) : reply);
        }
        var isError = !PastedErrorMatcher.isAlert(text) && (paste.isKnown() || PastedErrorMatcher.hasErrorSyntax(text));
        return Optional.of(isError ? sentence.inquire(paste) : sentence.inquire(Topic.STATE));
    }

    /// With no plan to stop, `etcd is down. I do not want to delete the data. what now?` is a complaint.
    private boolean asksForHelp(Sentence sentence) {
        return !known.hasOpenRun().getAsBoolean()
                && new ObjectionMatcher(sentence).isQuestion()
                && new ComplaintMatcher(sentence).isComplaint();
    }

    /// Any other answer to `please do not go on with this` would look as if the run had stopped. A pasted log may
    /// have such words too, and a pasted password needs its warning.
    private static Optional<ParsedCommand> findObjection(String text, Sentence sentence) {
        var isPaste = text.contains(SecretMask.MARKER)
                || (PastedErrorMatcher.containsError(text) && PastedErrorMatcher.isLongPaste(text));
        return !isPaste && new ObjectionMatcher(sentence).isFirm()
                ? Optional.of(new ParsedCommand.Objection(sentence.hostNames()))
                : Optional.empty();
    }

    private Optional<ParsedCommand> findHesitation(Sentence sentence) {
        return new ObjectionMatcher(sentence).isHesitant() && known.hasOpenRun().getAsBoolean()
                ? Optional.of(new ParsedCommand.Objection(sentence.hostNames()))
                : Optional.empty();
    }

    private static Optional<ParsedCommand> findInformalVote(Sentence sentence, FreeTextReplies replies) {
        return Optional.of(replies.advise(
                        RefusalCode.NOT_UNDERSTOOD,
                        "Your message does not count as a vote.",
                        "Use the buttons on the plan's card, or say `approve` and the plan's id. `status` shows the"
                                + " open plans.",
                        "status"))
                .filter(_ -> sentence.hasTerm("approved?|deny"));
    }

    private static ParsedCommand addPasswordWarning(ParsedCommand reply) {
        return reply instanceof ParsedCommand.NotUnderstood no
                ? no.appendReason("Your message has a password in it: delete the message.")
                : reply;
    }

    /// A command but for a typo, a question mark or a `please`. A question is answered; anything else keeps the
    /// grammar's suggestion.
    private Optional<ParsedCommand> parseCorrected(String text, ParsedCommand parsed) {
        var line = CommandWords.of(text.replace('?', ' ')).toLine();
        var plain =
                Stream.of(line.split(" ", -1)).filter(word -> !isFiller(word)).collect(Collectors.joining(" "));
        var meant = parseWithoutTypos(plain);
        if (meant.isEmpty()) {
            return meant;
        }
        if (isHelp(meant.get())) {
            return meant.filter(_ -> !isCryForHelp(text) && !isHelp(parsed) && plain.length() + 1 >= text.length());
        }
        if (meant.get() instanceof ParsedCommand.BotQuestion
                || meant.get() instanceof ParsedCommand.ClusterQuestion
                || meant.get() instanceof ParsedCommand.Inquiry) {
            return meant;
        }
        return parseWithoutTypos(text).map(_ -> parsed);
    }

    private Optional<ParsedCommand> parseWithoutTypos(String text) {
        return grammar.correctTypos(text).map(grammar::parse).filter(this::isIntendedCommand);
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
