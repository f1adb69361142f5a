package dev.quorate.core.intake;

import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.runner.ApproverVerifier;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/// Adds a way out to a refusal that a chat service has caused: who can go on in which other room. It names only people
/// who have an account there.
public record OtherChatAdvice(RoomDirectory rooms, People people, Notifier notifier, ApproverVerifier approvers) {
    private static final int MAX_NAMES = 5;
    private static final String NO_OTHER_CHAT =
            "run `quorate check` on the bot's machine. Too few people can use another chat. To add the terminal chat,"
                    + " set `chats.console`, list `console:ops` under the cluster's `rooms`, give each person a `unix`"
                    + " account, and run `quorate reload`.";

    private record Reachable(Person person, Place room) {}

    Refusal addForCommand(Refusal refusal, IncomingMessage incoming) {
        if (!isCausedByChat(refusal)) {
            return refusal;
        }
        var queues = rooms.queuesFor(incoming);
        var common = rooms.allRooms();
        queues.forEach(queue -> common.retainAll(queue.inventory().rooms()));
        var reachable = listReachable(common, incoming.place().chat());
        if (queues.isEmpty() || reachable.isEmpty()) {
            return withAdvice(refusal, NO_OTHER_CHAT);
        }
        return withAdvice(refusal, describe(reachable, "send this command"));
    }

    Refusal addForVote(Refusal refusal, IncomingMessage incoming, RunProgress run) {
        if (!isCausedByChat(refusal)) {
            return refusal;
        }
        var request = run.request();
        var hasAskerSeenPlan = approvers.hasAskerSeenPlan(run);
        var failed = hasAskerSeenPlan ? incoming.place() : run.place();
        var voted = run.votes().stream().map(Vote::person).toList();
        var voters = listReachable(run.places().stream().map(Place::room).toList(), failed.chat()).stream()
                .filter(one -> request.rule().allows(one.person()))
                .filter(one -> !one.person().name().equals(request.asker())
                        && !voted.contains(one.person().name()))
                .toList();
        if (hasAskerSeenPlan && voted.size() + voters.size() >= request.rule().approvals()) {
            return withAdvice(refusal, describe(voters, "vote"));
        }
        var reachable = listReachable(rooms.roomsOf(run), failed.chat());
        if (request.rule().canBeMetBy(reachable.stream().map(Reachable::person).toList())) {
            return withAdvice(
                    refusal,
                    describe(reachable, "start over") + " There, say `deny "
                            + run.digest().brief() + " because the chat fails`, and ask for the plan again.");
        }
        return withAdvice(refusal, NO_OTHER_CHAT);
    }

    private static boolean isCausedByChat(Refusal refusal) {
        return refusal.code() == RefusalCode.CHAT_UNAVAILABLE || refusal.code() == RefusalCode.PLAN_NOT_SHOWN;
    }

    /// Returns each person who can use one of these rooms outside the failed chat, with the first such room.
    private List<Reachable> listReachable(Collection<String> candidates, String failedChat) {
        var places = candidates.stream()
                .map(room -> new Place(room, ""))
                .filter(place -> !place.chat().equals(failedChat))
                .toList();
        return people.all().stream()
                .sorted(Comparator.comparing(Person::name))
                .flatMap(person -> places.stream()
                        .filter(place -> canUse(person, place))
                        .limit(1)
                        .map(place -> new Reachable(person, place)))
                .toList();
    }

    private boolean canUse(Person person, Place place) {
        return people.accounts(person.name()).stream()
                .flatMap(account -> notifier.chatForAccounts(account.chat()).stream())
                .anyMatch(chat -> chat.chat().equals(place.chat())
                        && chat.receiveFailure().isEmpty());
    }

    private String describe(List<Reachable> reachable, String action) {
        var names = new LinkedHashMap<Place, List<String>>();
        reachable.stream()
                .limit(MAX_NAMES)
                .forEach(one -> names.computeIfAbsent(one.room(), _ -> new ArrayList<>())
                        .add(one.person().name()));
        return names.entrySet().stream()
                .map(room -> Amounts.list(room.getValue()) + " can " + action + " in " + describe(room.getKey()))
                .collect(Collectors.joining(", and ", "", "."));
    }

    private String describe(Place room) {
        return notifier.isLive(room)
                ? "the terminal (`quorate chat --room " + room.channel() + "` on the bot's machine)"
                : "the room " + room.room();
    }

    private static Refusal withAdvice(Refusal refusal, String advice) {
        return refusal.withRemedy(Remedy.byHand(refusal.instead() + " If that fails, " + advice));
    }
}
