package dev.quorate.core.engine;

import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.Incoming;
import dev.quorate.core.port.People;
import java.util.Optional;
import java.util.stream.Collectors;

/// Decides whether to answer a message, based on how it was sent. Nothing is decided where others cannot see it.
final class MessageFilter {
    private final Rooms rooms;
    private final People people;

    MessageFilter(Rooms rooms, People people) {
        this.rooms = rooms;
        this.people = people;
    }

    /// Returns why this message is not answered here.
    Optional<Notice> objection(Incoming incoming, ParsedCommand parsed) {
        if (incoming.manner() != Incoming.Manner.PRIVATE || isForEverybody(parsed)) {
            return Optional.empty();
        }
        if (people.whois(incoming.account()).isEmpty()) {
            return Optional.of(UnknownAccounts.told(incoming.account()));
        }
        return isQuestion(parsed) ? Optional.empty() : Optional.of(elsewhere(incoming));
    }

    private static boolean isForEverybody(ParsedCommand parsed) {
        return parsed instanceof ParsedCommand.Question question
                && (question.kind() == ParsedCommand.Kind.HELP || question.kind() == ParsedCommand.Kind.WHOAMI);
    }

    private static boolean isQuestion(ParsedCommand parsed) {
        return switch (parsed) {
            case ParsedCommand.Question _,
                    ParsedCommand.Inquiry _,
                    ParsedCommand.NotUnderstood _,
                    ParsedCommand.Objection _ -> true;
            case ParsedCommand.Wanted wanted -> wanted.preview();
            case ParsedCommand.Recheck _,
                    ParsedCommand.Quiet _,
                    ParsedCommand.Ack _,
                    ParsedCommand.Approve _,
                    ParsedCommand.Deny _,
                    ParsedCommand.Withdraw _,
                    ParsedCommand.Control _ -> false;
        };
    }

    private Notice elsewhere(Incoming incoming) {
        var chat = incoming.place().chat();
        var known = rooms.in(incoming).stream()
                .map(queue -> queue.name() + " in " + queue.roomIn(chat).orElseThrow())
                .collect(Collectors.joining(", "));
        return new Notice.Refused(
                new Refusal(
                        "I did nothing.",
                        "In direct messages I only answer questions. Requests, votes and orders must be visible to"
                                + " others.",
                        known.isEmpty()
                                ? "No cluster has a room in this chat. Use the chat that has one."
                                : "Go to the cluster's room: " + known + "."),
                Notice.Audience.ASKER);
    }
}
