package dev.quorate.core.intake;

import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import java.util.Optional;
import java.util.stream.Collectors;

/// Decides whether to answer a message, based on how it was sent. Nothing is decided where others cannot see it.
public record DirectMessageFilter(RoomDirectory rooms, People people) {

    /// Returns why this message is not answered here.
    Optional<Refusal> findRefusal(IncomingMessage incoming, ParsedCommand parsed) {
        if (incoming.manner() != IncomingMessage.Addressing.PRIVATE || needsNoAccount(parsed)) {
            return Optional.empty();
        }
        if (people.findByAccount(incoming.account()).isEmpty()) {
            return Optional.of(CommandRefusals.unknownAccount(incoming.account()));
        }
        return isQuestion(parsed) ? Optional.empty() : Optional.of(redirectToRoom(incoming));
    }

    private static boolean needsNoAccount(ParsedCommand parsed) {
        return parsed instanceof ParsedCommand.BotQuestion question
                && (question.kind() == ParsedCommand.QuestionKind.HELP
                        || question.kind() == ParsedCommand.QuestionKind.WHOAMI);
    }

    private static boolean isQuestion(ParsedCommand parsed) {
        return switch (parsed) {
            case ParsedCommand.BotQuestion _,
                    ParsedCommand.ClusterQuestion _,
                    ParsedCommand.Inquiry _,
                    ParsedCommand.MemberNeeded _,
                    ParsedCommand.Unsure _,
                    ParsedCommand.NotUnderstood _,
                    ParsedCommand.Objection _ -> true;
            case ParsedCommand.PlanRequest planRequest -> planRequest.preview();
            case ParsedCommand.Recheck _,
                    ParsedCommand.Quiet _,
                    ParsedCommand.Ack _,
                    ParsedCommand.Approve _,
                    ParsedCommand.Deny _,
                    ParsedCommand.Withdraw _,
                    ParsedCommand.RunControl _ -> false;
        };
    }

    private Refusal redirectToRoom(IncomingMessage incoming) {
        var chat = incoming.place().chat();
        var known = rooms.queuesFor(incoming).stream()
                .map(queue -> queue.name() + " in " + queue.roomIn(chat).orElseThrow())
                .collect(Collectors.joining(", "));
        return CommandRefusals.nothingDone(
                RefusalCode.WRONG_ROOM,
                "In direct messages I only answer questions. Requests for plans, votes and commands such as `stop`"
                        + " must be visible to others.",
                known.isEmpty()
                        ? "No cluster has a room in this chat. Use the chat that has one."
                        : "Go to the cluster's room: " + known + ".");
    }
}
