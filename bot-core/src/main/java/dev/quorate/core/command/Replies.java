package dev.quorate.core.command;

import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.BotCommand.Verb;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.question.RecoverySource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The ways to respond to informal words. A question is answered at once. A plan is only offered, because the words
/// may have meant something else.
///
/// - `cluster`: the one that the words are about
record Replies(Grammar grammar, Known known, Optional<ClusterName> cluster) {
    private static final int MOST_BUTTONS = 5;

    Replies in(ClusterName other) {
        return new Replies(grammar, known, Optional.of(other));
    }

    ParsedCommand answer(String question) {
        return grammar.parse(here(question));
    }

    ParsedCommand diagnosis(Optional<String> member) {
        return answer(diagnose(member));
    }

    /// Answers the question below a first line.
    ParsedCommand answerAfter(Function<ClusterState, String> firstLine, String question) {
        return switch (answer(question)) {
            case ParsedCommand.Inquiry(var asked, var named, var member) ->
                new ParsedCommand.Inquiry(new Prefaced(asked, firstLine), named, member);
            case ParsedCommand other -> other;
        };
    }

    /// Where the cluster is not clear, the line would be lost in the question which one is meant.
    ParsedCommand diagnosisAfter(String firstLine, Optional<String> member) {
        return cluster.isEmpty() && known.clusters().size() > 1
                ? ParsedCommand.NotUnderstood.of(
                                firstLine, "Say `diagnose on CLUSTER` to see how a cluster is.", List.of())
                        .asCommand(false)
                : answerAfter(_ -> firstLine + " Here is how the cluster is.", diagnose(member));
    }

    ParsedCommand offer(BotCommand command) {
        return offer(command.typed());
    }

    /// Offers the whole command, and says what it does.
    ParsedCommand offer(String command) {
        return grammar.parse(here(command)) instanceof ParsedCommand.Wanted
                ? advice(
                        "My command for that will "
                                + grammar.begun(command).orElseThrow().summary() + ".",
                        "Say `" + here(command) + "`.",
                        command)
                : noPlan(Optional.empty());
    }

    /// Asks for the missing member, with a button for each.
    ParsedCommand pickMember(Verb verb) {
        var commands = members()
                .map(member -> on(verb, member).typed())
                .limit(MOST_BUTTONS)
                .toList();
        return commands.isEmpty()
                ? nameMember(verb)
                : advice(
                        "Which member? Name one of "
                                + String.join(", ", members().toList()) + ".",
                        "For example, say `" + here(commands.getFirst()) + "`.",
                        commands.toArray(String[]::new));
    }

    /// Asks for the missing member of a plan that no slip of a finger should pick.
    ParsedCommand nameMember(Verb verb) {
        return advice(
                "Which member? " + on(verb, "") + " needs its address or name.",
                "Say `" + here("diagnose") + "` to see which one needs it.",
                "diagnose");
    }

    ParsedCommand newMember() {
        return advice(
                "A new member needs a name and the address of its host.",
                "Say `add member NAME at ADDRESS` with both filled in.",
                "members");
    }

    ParsedCommand noPlan(Optional<String> member) {
        return cannot("None of my plans fits these words exactly. `help` lists them.", member);
    }

    /// Says what the bot does not do, and offers the diagnosis.
    ParsedCommand cannot(String why, Optional<String> member) {
        return advice(
                why, "Say `" + here(diagnose(member)) + "` to see what is wrong and what helps.", diagnose(member));
    }

    ParsedCommand recovery() {
        return answer(RecoverySource.Kind.RECOVER.words());
    }

    ParsedCommand restore() {
        return answer(RecoverySource.Kind.RESTORE.words());
    }

    ParsedCommand alarms() {
        return answerAfter(Replies::alarms, BotCommand.HEALTH.typed());
    }

    private static String alarms(ClusterState seen) {
        if (!(seen.health() instanceof ClusterHealth.Clear clear)) {
            return "I cannot tell now which alarms are active.";
        }
        var kinds = clear.alarms().stream()
                .map(alarm -> alarm.kind().name())
                .distinct()
                .toList();
        return kinds.isEmpty() ? "No alarm is active." : "Active alarms: " + String.join(", ", kinds) + ".";
    }

    ParsedCommand compaction() {
        return advice(
                "`free space` compacts, defragments and disarms the alarm NOSPACE. I disarm no other alarm on request.",
                "Say `" + here("free space") + "`, or `" + here("diagnose") + "` to see what is wrong.",
                "free space",
                "diagnose");
    }

    ParsedCommand advice(String why, String instead, String... commands) {
        return ParsedCommand.NotUnderstood.of(
                why, instead, Stream.of(commands).map(this::here).toList());
    }

    private Stream<String> members() {
        return cluster.map(known::within).orElse(known).hosts().stream()
                .map(Known.Host::word)
                .distinct();
    }

    private static String diagnose(Optional<String> member) {
        return on(Verb.DIAGNOSE, member.orElse("")).typed();
    }

    /// `member` is the word that the person has used, which need not be an address.
    static BotCommand on(Verb verb, String member) {
        return new BotCommand(verb, member, "");
    }

    /// Names the cluster where the room has several.
    String here(String command) {
        return command
                + cluster.filter(_ -> known.clusters().size() > 1)
                        .map(name -> " on " + name)
                        .orElse("");
    }
}
