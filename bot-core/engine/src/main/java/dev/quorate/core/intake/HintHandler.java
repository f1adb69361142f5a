package dev.quorate.core.intake;

import dev.quorate.core.advice.Advisor;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.command.CommandButton;
import dev.quorate.core.command.FreeTextParser;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.planning.PlanFactory;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.question.RebootWarning;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.OpenRun;
import dev.quorate.core.runner.RunQueue;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Fits a hint to the cluster before it is given. The words alone would offer to restart the member that holds the
/// quorum, or to ask for a plan that already waits.
public record HintHandler(
        PlanFactory planning,
        RoomDirectory rooms,
        RunRecorder recorder,
        ClusterQuestionHandler clusterQuestions,
        Clock clock) {
    private static final int MAX_BUTTONS = 5;

    /// Returns the hint with a warning about the `named` members, and without a command that would not work.
    ParsedCommand.NotUnderstood fitToCluster(
            IncomingMessage incoming, ParsedCommand.NotUnderstood hint, FreeTextParser.NamedMembers named)
            throws InterruptedException {
        if (!(rooms.findCluster(incoming, named.cluster()) instanceof RoomDirectory.Found(var queue))) {
            return hint;
        }
        var offer = findOffer(hint, queue.name());
        var mayBeOpen = offer.isPresent() && !recorder.openRuns(queue.name()).isEmpty();
        if (named.members().isEmpty() && !mayBeOpen) {
            return hint;
        }
        var seen = observe(queue);
        var advisor = advisorFor(queue, seen);
        var warnings = RebootWarning.of(named.members(), seen);
        var fitted = offer.flatMap(command -> pointToOpenPlan(command, seen, advisor)
                        .or(() -> warnings.isEmpty() ? Optional.empty() : explainRefusal(command, advisor)))
                .orElse(hint);
        return new ParsedCommand.NotUnderstood(
                addWarnings(fitted.refusal(), warnings, incoming), fitted.command(), fitted.buttons());
    }

    /// The warnings come first for somebody who speaks of a stop, and otherwise last. One about the neighbors on a
    /// host is never first, because a restart of etcd leaves them alone.
    static Refusal addWarnings(Refusal refusal, List<RebootWarning> warnings, IncomingMessage incoming) {
        var isAsked = FreeTextParser.speaksOfStop(incoming.text());
        var lead = new StringBuilder();
        var remedy = refusal.remedy();
        for (var warning : warnings) {
            if (isAsked && !warning.isAboutNeighbors()) {
                lead.append(warning.inOneLine()).append('\n');
            } else {
                remedy = remedy.thenByHand(warning.inOneLine());
            }
        }
        return refusal.isHint()
                ? new Refusal(refusal.code(), "", lead + refusal.why(), remedy)
                : new Refusal(refusal.code(), lead + refusal.what(), refusal.why(), remedy);
    }

    /// Asks which member is meant. While one is down, no other is an example.
    ParsedCommand.NotUnderstood askForMember(IncomingMessage incoming, ParsedCommand.MemberNeeded needed)
            throws InterruptedException {
        return switch (rooms.findCluster(incoming, needed.cluster())) {
            case RoomDirectory.NotFound(var refusal) -> new ParsedCommand.NotUnderstood(refusal, true, List.of());
            case RoomDirectory.Found(var queue) -> {
                var suffix = rooms.clusters(incoming).size() > 1 ? " on " + queue.name() : "";
                yield askForMember(needed.verb(), queue, suffix);
            }
        };
    }

    private ParsedCommand.NotUnderstood askForMember(BotCommand.Verb verb, RunQueue queue, String suffix)
            throws InterruptedException {
        var seen = observe(queue);
        var all =
                TrustedMemberList.voterHosts(seen).stream().distinct().sorted().toList();
        var down = all.stream().filter(host -> !RebootWarning.isUp(host, seen)).toList();
        var why = down.isEmpty()
                ? "Which member? Name one of "
                        + all.stream().map(Address::value).collect(Collectors.joining(", ")) + "."
                : "Which member? " + Amounts.list(down) + Amounts.plural(down.size(), " is", " are") + " down.";
        if (all.isEmpty() || (verb == BotCommand.Verb.MOVE_LEADER && !down.isEmpty())) {
            return hint(why, "Say `diagnose" + suffix + "` to see what comes first.", List.of("diagnose" + suffix));
        }
        var commands = (down.isEmpty() ? all : down)
                .stream()
                        .limit(MAX_BUTTONS)
                        .map(host -> new BotCommand(verb, host.value(), ""))
                        .toList();
        var advisor = advisorFor(queue, seen);
        var typed = commands.stream().map(command -> command.typed() + suffix).toList();
        var instead = down.isEmpty()
                ? Optional.<ParsedCommand.NotUnderstood>empty()
                : pointToOpenPlan(commands.getFirst(), seen, advisor)
                        .or(() -> explainRefusal(commands.getFirst(), advisor));
        return instead.orElseGet(() -> hint(why, "For example, say `" + typed.getFirst() + "`.", typed));
    }

    /// The plan that the hint's one button asks for.
    private static Optional<BotCommand> findOffer(ParsedCommand.NotUnderstood hint, ClusterName cluster) {
        var suffix = "(?i)( on " + Pattern.quote(cluster.value()) + ")?( because .*)?$";
        return hint.buttons().stream()
                .filter(_ -> hint.buttons().size() == 1)
                .map(button -> BotCommand.parse(button.command().replaceFirst(suffix, "")))
                .filter(command -> command.verb() != BotCommand.Verb.DIAGNOSE)
                .findFirst();
    }

    private static Optional<ParsedCommand.NotUnderstood> pointToOpenPlan(
            BotCommand command, ClusterState seen, Advisor advisor) {
        var isPlan = command.verb() != BotCommand.Verb.OTHER && command.verb() != BotCommand.Verb.LOGS;
        return seen.exam()
                .underWay()
                .filter(_ -> isPlan)
                .or(() -> findWaitingPlan(command, advisor))
                .map(run -> hint(
                        describeOpenPlan(run),
                        "Say " + BotCommand.explain(run) + " to see what it does.",
                        List.of(BotCommand.explain(run).typed())));
    }

    /// Informal words for a replacement often name its first half, as in `kick node2 and let it rejoin`.
    static Optional<OpenRun> findWaitingPlan(BotCommand command, Advisor advisor) {
        var waiting = advisor.findWaitingPlan(command);
        return waiting.isEmpty() && command.verb() == BotCommand.Verb.REMOVE_MEMBER
                ? advisor.findWaitingPlan(new BotCommand(BotCommand.Verb.REPLACE_MEMBER, command.subject(), ""))
                : waiting;
    }

    static String describeOpenPlan(OpenRun run) {
        return "Plan " + run.plan() + ", \"" + run.title() + "\", "
                + (run.isUnderWay()
                        ? "is at " + run.where() + ". No other plan can run until it has ended."
                        : "already waits for approval on its card.");
    }

    private static Optional<ParsedCommand.NotUnderstood> explainRefusal(BotCommand command, Advisor advisor) {
        return advisor.findRefusal(command).map(refusal -> {
            var completed = advisor.addNextStep(refusal, advisor.advise());
            return new ParsedCommand.NotUnderstood(
                    new Refusal(
                            RefusalCode.NOT_UNDERSTOOD,
                            "",
                            "I would not plan that now. " + completed.why(),
                            completed.remedy()),
                    true,
                    List.of());
        });
    }

    private static ParsedCommand.NotUnderstood hint(String why, String instead, List<String> commands) {
        return new ParsedCommand.NotUnderstood(
                Refusal.hint(RefusalCode.AMBIGUOUS, why, instead), true, CommandButton.forCommands(commands));
    }

    ClusterState observe(RunQueue queue) throws InterruptedException {
        return clusterQuestions.observeHealth(queue.cluster(), List.of());
    }

    Advisor advisorFor(RunQueue queue, ClusterState seen) {
        return new Advisor(planning.plannerForAdvice(queue.cluster(), clock, Purpose.Effort.LIGHT), seen);
    }
}
