package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.plan.PodAction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One pod, from its creation until it is gone. Guarded by its cluster.

final class SimulatedPod {

    /// One start of a container.
    static final class Run {
        final Instant started;
        final List<LogLine> log = new ArrayList<>();
        Optional<PodFacts.Exited> exit = Optional.empty();

        /// When it has last passed a probe.
        Optional<Instant> healthy = Optional.empty();

        Run(Instant started) {
            this.started = started;
        }

        PodFacts.State state() {
            return exit.isPresent() ? exit.get() : new PodFacts.Running(started);
        }

        void end(int code, Instant now) {
            exit = exit.or(
                    () -> Optional.of(new PodFacts.Exited(code, code == 0 ? "Completed" : "Error", started, now)));
        }
    }

    /// `origin` is the action that has added it.
    static final class Ephemeral {
        final String name;
        final Instant due;
        final PodAction origin;
        Optional<Run> run = Optional.empty();

        Ephemeral(String name, Instant due, PodAction origin) {
            this.name = name;
            this.due = due;
            this.origin = origin;
        }

        PodRepairFacts.Ephemeral toFacts() {
            return new PodRepairFacts.Ephemeral(name, run.map(Run::state).orElse(NOT_STARTED));
        }
    }

    static final PodFacts.State NOT_STARTED = new PodFacts.Waiting("ContainerCreating", "");

    final String uid;
    final String revision;
    final Instant created;

    /// The starts of etcd's own container, the oldest first.
    final List<Run> runs = new ArrayList<>();

    final List<Ephemeral> ephemerals = new ArrayList<>();
    final List<PodFacts.Event> events = new ArrayList<>();

    Optional<String> node = Optional.empty();
    Optional<Instant> held = Optional.empty();
    Optional<Instant> deleted = Optional.empty();
    boolean isHoldSeen;
    boolean isReady;

    /// What kubelet last said, which stays when its node is lost.
    boolean areContainersReady;

    Instant nextStart;

    /// The failures in a row, which lengthen the back-off.
    int failures;

    /// The container in which etcd runs.
    Optional<Run> etcd = Optional.empty();

    SimulatedPod(String uid, String revision, Instant created, Instant firstStart) {
        this.uid = uid;
        this.revision = revision;
        this.created = created;
        nextStart = firstStart;
    }

    Optional<Ephemeral> find(String container) {
        return ephemerals.stream().filter(one -> one.name.equals(container)).findFirst();
    }

    boolean hasRunningHelper() {
        return ephemerals.stream()
                .anyMatch(one -> one.origin instanceof PodAction.AddShellContainer
                        && one.toFacts().isRunning());
    }

    boolean isOwnContainerRunning() {
        return !runs.isEmpty() && runs.getLast().exit.isEmpty();
    }

    /// Kubernetes counts the repetitions of an event.
    void report(Instant now, String reason, String message) {
        var earlier =
                events.stream().filter(event -> event.message().equals(message)).findFirst();
        earlier.ifPresent(events::remove);
        events.add(new PodFacts.Event(
                now, reason, message, earlier.map(PodFacts.Event::count).orElse(0) + 1));
    }

    void delete(Instant now) {
        deleted = deleted.or(() -> Optional.of(now));
    }
}
