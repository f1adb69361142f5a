package dev.quorate.core.intake;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.command.CommandButton;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.run.Place;
import dev.quorate.core.watch.Watch;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Handles `ack`, with which somebody takes an incident. It changes no cluster, so one listed person is enough.
public record AckHandler(People people, RoomDirectory rooms, Notifier notifier, Watch watch) {
    private static final int MAX_CHOICES = 5;

    void answer(IncomingMessage incoming, ParsedCommand.Ack ack) {
        var meant = findIncidents(incoming, ack);
        // People also say `ack` to each other.
        if (incoming.manner() == IncomingMessage.Addressing.OVERHEARD
                && (meant.isEmpty() || (ack.isBare() && meant.stream().noneMatch(AckHandler::waitsForAck)))) {
            return;
        }
        var person = people.findByAccount(incoming.account());
        if (person.isEmpty()) {
            notifier.refuse(incoming, CommandRefusals.unknownAccount(incoming.account()));
        } else if (ack.cluster().isPresent()
                && rooms.findCluster(incoming, ack.cluster()) instanceof RoomDirectory.NotFound(var refusal)) {
            notifier.refuse(incoming, refusal);
        } else if (meant.stream().map(one -> one.opened().cluster()).distinct().count() > 1) {
            askWhichIncident(incoming, meant);
        } else {
            acknowledge(incoming, person.get().name(), ack, meant);
        }
    }

    /// Of the open incidents that fit and give way to no other, those that wait for an `ack` are meant, if there are
    /// any. The most urgent comes first.
    private List<Incident> findIncidents(IncomingMessage incoming, ParsedCommand.Ack ack) {
        var fitting = watch.incidents().recentIncidents().stream()
                .filter(incident -> incident.isOpen() && rooms.mayShow(incoming, incident))
                .filter(incident -> ack.cluster().stream().allMatch(name -> isAbout(incident, name.value())))
                .filter(incident ->
                        ack.word().stream().allMatch(word -> incident.id().matches(word) || isAbout(incident, word)))
                .toList();
        var open = fitting.stream()
                .filter(incident -> fitting.stream().noneMatch(incident::givesWayTo))
                .sorted(Incident.BY_GRAVITY.reversed())
                .toList();
        var waiting = open.stream().filter(AckHandler::waitsForAck).toList();
        return waiting.isEmpty() ? open : waiting;
    }

    private static boolean isAbout(Incident incident, String cluster) {
        return incident.opened().cluster().equalsIgnoreCase(cluster);
    }

    private static boolean waitsForAck(Incident incident) {
        return !incident.callsSinceRecurrence().isEmpty() && !incident.isAcknowledged();
    }

    private void askWhichIncident(IncomingMessage incoming, List<Incident> several) {
        var offered = several.stream().limit(MAX_CHOICES).toList();
        var lines = offered.stream()
                .map(incident -> "Say `" + ackCommand(incident) + "` for: " + watch.describeNow(incident))
                .collect(Collectors.joining("\n"));
        var refusal =
                CommandRefusals.nothingDone(RefusalCode.AMBIGUOUS, "Incidents are open on several clusters.", lines);
        var commands = offered.stream().map(AckHandler::ackCommand).toList();
        notifier.tellWithButtons(incoming.place(), new Notice.Refused(refusal), CommandButton.forCommands(commands));
    }

    private static String ackCommand(Incident incident) {
        return "ack " + incident.id().shortId();
    }

    private void acknowledge(IncomingMessage incoming, String person, ParsedCommand.Ack ack, List<Incident> meant) {
        var event = new IncidentEvent.Acknowledged(
                person, incoming.account().toString(), ack.note().orElse(""));
        if (event.note().isEmpty() && !meant.isEmpty() && meant.stream().allMatch(one -> isTakenBy(person, one))) {
            notifier.answerAsker(incoming, "You have already acknowledged this incident.");
            return;
        }
        var taken = meant.stream()
                .filter(before -> watch.incidents().addEvent(before.id(), event).isPresent())
                .toList();
        if (taken.isEmpty()) {
            notifier.refuse(incoming, refuseNoneOpen(ack.word()));
            return;
        }
        watch.incidents().flush();
        var text = taken.stream().map(before -> describeAck(person, before)).collect(Collectors.joining("\n"))
                + "\nI will call again only if something else fails."
                + (watch.hasPagers() ? " This does not acknowledge the page, so do that in your pager too." : "");
        var opened = taken.getFirst().opened();
        var cluster =
                Optional.of(opened.cluster()).filter(name -> !name.isEmpty()).map(ClusterName::new);
        // The chats learn it from the watch, in the incident's thread.
        var terminals = cluster.flatMap(rooms::findQueue).stream()
                .flatMap(queue -> queue.inventory().rooms().stream())
                .filter(room -> notifier.isLive(new Place(room, "")))
                .toList();
        if (incoming.isInteraction()) {
            notifier.answerAsker(incoming, text);
            terminals.forEach(room -> notifier.tell(new Place(room, ""), new Notice.Answered(text)));
        } else {
            notifier.answerInAllRooms(incoming, terminals, text);
        }
        cluster.ifPresent(watch::pollSoon);
    }

    private static boolean isTakenBy(String person, Incident incident) {
        return incident.isAcknowledged() && ownerOf(incident).anyMatch(person::equals);
    }

    private static Stream<String> ownerOf(Incident incident) {
        return incident.lastAcknowledgement().map(ack -> ack.event().person()).stream();
    }

    private String describeAck(String person, Incident before) {
        var former = ownerOf(before).filter(owner -> !owner.equals(person)).findFirst();
        var verb = former.map(owner -> " takes over from " + owner + ": ").orElse(" is working on it: ");
        return person + verb + watch.describeNow(before);
    }

    private static Refusal refuseNoneOpen(Optional<String> word) {
        return CommandRefusals.nothingDone(
                RefusalCode.NOTHING_TO_DO,
                word.map(name -> "No incident is open for `" + name + "` here.").orElse("No incident is open here."),
                "Say `history` for recent incidents, or `diagnose` to check the cluster.");
    }
}
