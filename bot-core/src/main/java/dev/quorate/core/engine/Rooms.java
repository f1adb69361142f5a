package dev.quorate.core.engine;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.command.CommandButton;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.Incoming;
import dev.quorate.core.run.Progress;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Resolves which cluster is meant in a room. A cluster that is not bound to the room does not exist there.
final class Rooms {
    private static final int MOST_BUTTONS = 5;

    private final Map<ClusterName, RunQueue> queues = new LinkedHashMap<>();

    Rooms(List<RunQueue> all) {
        all.forEach(queue -> queues.put(queue.name(), queue));
    }

    sealed interface Found {}

    record One(RunQueue queue) implements Found {}

    record No(Refusal refusal) implements Found {}

    Collection<RunQueue> queues() {
        return queues.values();
    }

    SortedSet<String> all() {
        var rooms = new TreeSet<String>();
        queues.values().forEach(queue -> rooms.addAll(queue.inventory().rooms()));
        return rooms;
    }

    /// Returns the room's clusters. A private message covers every cluster that has a room in that chat.
    List<RunQueue> in(Incoming incoming) {
        var place = incoming.place();
        return incoming.manner() == Incoming.Manner.PRIVATE
                ? queues.values().stream()
                        .filter(queue -> queue.roomIn(place.chat()).isPresent())
                        .toList()
                : boundTo(place.room());
    }

    /// Returns the clusters that are bound to this room.
    List<RunQueue> boundTo(String room) {
        return queues.values().stream()
                .filter(queue -> queue.inventory().rooms().contains(room))
                .toList();
    }

    List<ClusterName> clusters(Incoming incoming) {
        return in(incoming).stream().map(RunQueue::name).toList();
    }

    /// Returns the room's cluster with this name, if any, or all of its clusters if no name was given.
    List<RunQueue> in(Incoming incoming, Optional<ClusterName> named) {
        return in(incoming).stream()
                .filter(queue -> named.isEmpty() || named.get().means(queue.name()))
                .toList();
    }

    /// An incident of the bot's own network belongs to the one room that was told of it.
    boolean shows(Incoming incoming, Incident incident) {
        var opened = incident.opened();
        return opened.cluster().isEmpty()
                ? opened.rooms().contains(incoming.place().room())
                : clusters(incoming).contains(new ClusterName(opened.cluster()));
    }

    Found find(Incoming incoming, Optional<ClusterName> named) {
        var place = incoming.place();
        var here = in(incoming);
        if (here.isEmpty()) {
            return notFound(
                    "No cluster is bound to this room.",
                    "Add `" + place.room() + "` to a cluster's `rooms`, or go to its room.");
        }
        var fits = in(incoming, named);
        if (fits.isEmpty()) {
            return notFound(
                    "There is no cluster `" + named.orElseThrow() + "` in this room.", "Here are " + names(here) + ".");
        }
        return fits.size() == 1
                ? new One(fits.getFirst())
                : notFound("This room has several clusters.", "Say which with `on CLUSTER`: " + names(here) + ".");
    }

    /// The same question for each cluster of the room, as far as a row of buttons goes.
    List<CommandButton> onEach(Incoming incoming, String question) {
        return CommandButton.forCommands(clusters(incoming).stream()
                .limit(MOST_BUTTONS)
                .map(name -> question + " on " + name)
                .toList());
    }

    /// Returns the rooms of the run's cluster.
    List<String> of(Progress run) {
        return queue(run.plan().ask().cluster())
                .map(queue -> queue.inventory().rooms())
                .orElse(List.of());
    }

    /// Returns a cluster's run queue. The cluster of an open run may have been removed from the configuration.
    Optional<RunQueue> queue(ClusterName name) {
        return Optional.ofNullable(queues.get(name));
    }

    private static String names(List<RunQueue> queues) {
        return queues.stream().map(queue -> queue.name().value()).collect(Collectors.joining(", "));
    }

    private static No notFound(String why, String instead) {
        return new No(Refusals.nothingDone(why, instead));
    }
}
