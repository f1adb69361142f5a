package dev.quorate.core.command;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.question.MissingSourceQuestion;
import dev.quorate.core.question.PrefacedQuestion;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.BotCommand.Verb;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// The ways to respond to informal words. A question is answered at once. A plan is only offered, because the words
/// may have meant something else.
///
/// - `cluster`: the one that the words are about
record FreeTextReplies(Grammar grammar, KnownNames known, Optional<ClusterName> cluster) {

    FreeTextReplies forCluster(ClusterName other) {
        return new FreeTextReplies(grammar, known, Optional.of(other));
    }

    ParsedCommand answer(String question) {
        return grammar.parse(appendClusterName(question));
    }

    /// Answers the question below a first line.
    ParsedCommand answerWithPreface(Function<ClusterState, String> firstLine, String question) {
        return switch (answer(question)) {
            case ParsedCommand.ClusterQuestion(var asked, var named, var member) ->
                new ParsedCommand.ClusterQuestion(new PrefacedQuestion(asked, firstLine), named, member);
            case ParsedCommand other -> other;
        };
    }

    /// Where the cluster is not clear, the line would be lost in the question which one is meant.
    ParsedCommand diagnoseWithPreface(String firstLine, Optional<String> member) {
        return needsCluster()
                ? askForCluster(firstLine)
                : answerWithPreface(_ -> firstLine + " Here is the state of the cluster.", diagnoseCommand(member));
    }

    private boolean needsCluster() {
        return cluster.isEmpty() && known.clusters().size() > 1;
    }

    private ParsedCommand askForCluster(String firstLine) {
        return ParsedCommand.NotUnderstood.of(
                        RefusalCode.AMBIGUOUS,
                        firstLine,
                        "Say `diagnose on CLUSTER` to see the state of a cluster.",
                        List.of())
                .withCommandFlag(false);
    }

    ParsedCommand offerCommand(BotCommand command) {
        return offerCommand(command.typed());
    }

    /// Offers the exact command, which the person still has to send.
    ParsedCommand offerCommand(String command) {
        var exact = appendClusterName(command);
        if (grammar.parse(exact) instanceof ParsedCommand.NotUnderstood invalid) {
            return invalid;
        }
        var refusal = Refusal.hint(
                RefusalCode.NOT_UNDERSTOOD,
                "I have not started anything yet. I need the exact command.",
                "If this is what you want, say `" + exact + "`.");
        return new ParsedCommand.NotUnderstood(refusal, true, CommandButton.forCommands(List.of(exact)));
    }

    /// Asks for what a command lacks. Only a harmless one gets a button for each member that may be meant.
    ParsedCommand askForRest(CommandDefinition command) {
        var verb = BotCommand.parse(command.leadingWords()).verb();
        if (Set.of(Verb.LOGS, Verb.RESTART_MEMBER, Verb.MOVE_LEADER).contains(verb)) {
            return new ParsedCommand.MemberNeeded(verb, cluster);
        }
        if (Set.of(Verb.REPLACE_MEMBER, Verb.REMOVE_MEMBER, Verb.PROMOTE_MEMBER).contains(verb)) {
            return askForMember(verb);
        }
        if (verb == Verb.ADD_MEMBER) {
            return askForNewMember();
        }
        if (command.meaning().equals(new CommandDefinition.BotQuestion(ParsedCommand.QuestionKind.UPGRADE))) {
            return advise(
                    RefusalCode.NOT_UNDERSTOOD,
                    "I do not install etcd, but I can check whether an upgrade will work. After you install the"
                            + " new version, `restart members` rolls it out.",
                    "Name the version, as in `check upgrade 3.6`.",
                    "version");
        }
        var bare = answer(command.leadingWords());
        return bare instanceof ParsedCommand.NotUnderstood
                ? advise(
                        RefusalCode.NOT_UNDERSTOOD,
                        "I have a command for that: " + command.summary() + ".",
                        "Say `" + command.phrase().usage() + "`, with your own values for the words in capitals.")
                : bare;
    }

    /// Asks for the missing member of a plan that no slip of a finger should pick.
    ParsedCommand askForMember(Verb verb) {
        return advise(
                RefusalCode.AMBIGUOUS,
                "Which member? " + memberCommand(verb, "") + " needs its address or name.",
                "Say `" + appendClusterName("diagnose") + "` to see which member has a problem.",
                "diagnose");
    }

    ParsedCommand askForNewMember() {
        return advise(
                RefusalCode.NOT_UNDERSTOOD,
                "A new member needs a name and the address of its host.",
                "Say `add member NAME at ADDRESS` with both filled in.",
                "members");
    }

    ParsedCommand answerRestore() {
        return answer(MissingSourceQuestion.Kind.RESTORE.commandWords());
    }

    ParsedCommand answerAlarms() {
        return answerWithPreface(FreeTextReplies::describeAlarms, BotCommand.HEALTH.typed());
    }

    private static String describeAlarms(ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear)) {
            return "I cannot tell now which alarms are active.";
        }
        var kinds = clear.alarms().stream()
                .map(alarm -> alarm.kind().name())
                .distinct()
                .toList();
        return kinds.isEmpty() ? "No alarm is active." : "Active alarms: " + String.join(", ", kinds) + ".";
    }

    ParsedCommand adviseFreeSpace() {
        return advise(
                RefusalCode.NOT_UNDERSTOOD,
                "`free space` compacts, defragments and disarms the alarm NOSPACE. I disarm no other alarm on request.",
                "Say `" + appendClusterName("free space") + "`, or `" + appendClusterName("diagnose")
                        + "` to see what is wrong.",
                "free space",
                "diagnose");
    }

    ParsedCommand advise(RefusalCode code, String why, String instead, String... commands) {
        return ParsedCommand.NotUnderstood.of(
                code,
                why,
                instead,
                Stream.of(commands).map(this::appendClusterName).toList());
    }

    private static String diagnoseCommand(Optional<String> member) {
        return memberCommand(Verb.DIAGNOSE, member.orElse("")).typed();
    }

    /// `member` is the word that the person has used, which need not be an address.
    static BotCommand memberCommand(Verb verb, String member) {
        return new BotCommand(verb, member, "");
    }

    /// Names the cluster where the room has several.
    String appendClusterName(String command) {
        return command
                + cluster.filter(_ -> known.clusters().size() > 1)
                        .map(name -> " on " + name)
                        .orElse("");
    }
}
