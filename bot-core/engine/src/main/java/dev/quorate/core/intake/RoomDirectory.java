package dev.quorate.core.intake;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.command.CommandButton;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.runner.RunQueue;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Resolves which cluster is meant in a room. A cluster that is not bound to the room does not exist there.
public final class RoomDirectory {
    private static final int MAX_BUTTONS = 5;

    private final Map<ClusterName, RunQueue> queues = new LinkedHashMap<>();

    public RoomDirectory(List<RunQueue> all) {
        all.forEach(queue -> queues.put(queue.name(), queue));
    }

    sealed interface Lookup {}

    record Found(RunQueue queue) implements Lookup {}

    record NotFound(Refusal refusal) implements Lookup {}

    public Collection<RunQueue> queues() {
        return queues.values();
    }

    public SortedSet<String> allRooms() {
        var rooms = new TreeSet<String>();
        queues.values().forEach(queue -> rooms.addAll(queue.inventory().rooms()));
        return rooms;
    }

    /// Returns the room's clusters. A private message covers every cluster that has a room in that chat.
    List<RunQueue> queuesFor(IncomingMessage incoming) {
        var place = incoming.place();
        return incoming.manner() == IncomingMessage.Addressing.PRIVATE
                ? queues.values().stream()
                        .filter(queue -> queue.roomIn(place.chat()).isPresent())
                        .toList()
                : queuesInRoom(place.room());
    }

    /// Returns the clusters that are bound to this room.
    List<RunQueue> queuesInRoom(String room) {
        return queues.values().stream()
                .filter(queue -> queue.inventory().rooms().contains(room))
                .toList();
    }

    List<ClusterName> clusters(IncomingMessage incoming) {
        return queuesFor(incoming).stream().map(RunQueue::name).toList();
    }

    /// Returns the room's cluster with this name, if any, or all of its clusters if no name was given.
    List<RunQueue> queuesFor(IncomingMessage incoming, Optional<ClusterName> named) {
        return queuesFor(incoming).stream()
                .filter(queue -> named.isEmpty() || named.get().means(queue.name()))
                .toList();
    }

    /// An incident of the bot's own network belongs to the one room that was told of it.
    boolean mayShow(IncomingMessage incoming, Incident incident) {
        var opened = incident.opened();
        return opened.cluster().isEmpty()
                ? opened.rooms().contains(incoming.place().room())
                : clusters(incoming).contains(new ClusterName(opened.cluster()));
    }

    Lookup findCluster(IncomingMessage incoming, Optional<ClusterName> named) {
        var place = incoming.place();
        var here = queuesFor(incoming);
        if (here.isEmpty()) {
            return notFound(
                    RefusalCode.WRONG_ROOM,
                    "No cluster is bound to this room.",
                    "Add `" + place.room() + "` to a cluster's `rooms`, or go to its room.");
        }
        var fits = queuesFor(incoming, named);
        if (fits.isEmpty()) {
            return notFound(
                    RefusalCode.UNKNOWN_CLUSTER,
                    "There is no cluster `" + named.orElseThrow() + "` in this room.",
                    "Here are " + joinNames(here) + ".");
        }
        return fits.size() == 1
                ? new Found(fits.getFirst())
                : notFound(
                        RefusalCode.AMBIGUOUS,
                        "This room has several clusters.",
                        "Say which with `on CLUSTER`: " + joinNames(here) + ".");
    }

    /// The same question for each cluster of the room, as far as a row of buttons goes.
    List<CommandButton> buttonsPerCluster(IncomingMessage incoming, String question) {
        return CommandButton.forCommands(clusters(incoming).stream()
                .limit(MAX_BUTTONS)
                .map(name -> question + " on " + name)
                .toList());
    }

    /// Returns the rooms of the run's cluster.
    List<String> roomsOf(RunProgress run) {
        return findQueue(run.plan().ask().cluster())
                .map(queue -> queue.inventory().rooms())
                .orElse(List.of());
    }

    /// Returns a cluster's run queue. The cluster of an open run may have been removed from the configuration.
    public Optional<RunQueue> findQueue(ClusterName name) {
        return Optional.ofNullable(queues.get(name));
    }

    private static String joinNames(List<RunQueue> queues) {
        return queues.stream().map(queue -> queue.name().value()).collect(Collectors.joining(", "));
    }

    private static NotFound notFound(RefusalCode code, String why, String instead) {
        return new NotFound(CommandRefusals.nothingDone(code, why, instead));
    }
}
