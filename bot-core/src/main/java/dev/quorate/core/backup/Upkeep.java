package dev.quorate.core.backup;

import dev.quorate.core.cluster.Proof;
import dev.quorate.core.cluster.Provenance;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.port.Brake;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Journal;
import dev.quorate.core.port.SecondPlace;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Does what is due for one cluster's snapshots. The files are the state: after a restart it goes on from what their
/// notes say.
final class Upkeep {
    private static final Logger LOG = LoggerFactory.getLogger(Upkeep.class);

    /// Clocks are corrected by a little all the time.
    private static final Duration SKEW = Duration.ofMinutes(1);

    private final Backups backups;
    private final Schedule schedule;
    private final Clock clock;
    private final Supplier<Set<String>> inUse;
    private final Told told;
    private final BackupText text;
    private final Taking taking;

    private Duration next;
    private Optional<Duration> failingSince = Optional.empty();
    private boolean isSwept;
    private boolean hasFetched;

    /// The time of the snapshot that was last read again.
    private Instant reread = Instant.MAX;

    Upkeep(Backups backups, Schedule schedule, Clock clock, Supplier<Set<String>> inUse, Consumer<String> rooms) {
        this.backups = backups;
        this.schedule = schedule;
        this.clock = clock;
        this.inUse = inUse;
        told = new Told(backups.folder(), rooms);
        text = new BackupText(backups, schedule, clock);
        taking = new Taking(backups, clock, held -> told.say(text.held(held)));
        next = clock.elapsed();
    }

    boolean isDue() {
        return clock.elapsed().compareTo(next) >= 0;
    }

    /// An error that comes at every round must not end the snapshots in silence.
    void brokeOff() {
        try {
            told.raise(Told.Kind.FOLDER, text.brokeOff());
        } catch (Journal.JournalException e) {
            LOG.debug("nobody can be told", e);
        }
    }

    /// Takes, drills and copies one snapshot each at most, so that no cluster's backlog delays the others.
    void tend(Brake brake) {
        next = clock.elapsed().plus(schedule.retry());
        var isNew = !untilDue().isPositive() && take(brake);
        var pause = schedule.poll();
        try {
            brake.check();
            var hasMore = prove(brake);
            if (isNew) {
                rereadOne(brake);
            }
            hold();
            var copying = backups.secondPlace().isPresent()
                    ? copy(backups.secondPlace().get(), brake)
                    : Copying.DONE;
            prune(brake);
            told.clear(Told.Kind.FOLDER, text.kept());
            if (copying == Copying.FAILED) {
                pause = schedule.retry();
            } else if (hasMore || copying == Copying.MORE) {
                pause = Duration.ZERO;
            }
        } catch (Brake.GaveWay e) {
            LOG.debug("the snapshots of {} wait: {}", backups.cluster(), e.getMessage());
        } catch (IOException e) {
            pause = schedule.retry();
            told.raise(Told.Kind.FOLDER, text.unkept(Causes.clause(e)));
        }
        next = clock.elapsed()
                .plus(failingSince.isPresent() ? schedule.retry() : Collections.min(List.of(pause, untilDue())));
    }

    /// Leaves out those from the future, which a wrong clock has dated. They would stop the schedule, and pass for the
    /// newest.
    private List<Snapshot> snapshots() {
        var latest = clock.now().plus(SKEW);
        return backups.folder().snapshots().stream()
                .filter(one -> !one.at().isAfter(latest))
                .toList();
    }

    private Stream<Snapshot> sound() {
        return snapshots().stream().filter(one -> !one.is(Proof.Kind.DAMAGED));
    }

    private Duration untilDue() {
        return snapshots().stream()
                .filter(Snapshot::isScheduled)
                .findFirst()
                .map(last -> Duration.between(clock.now(), last.at().plus(schedule.every())))
                .orElse(Duration.ZERO);
    }

    private boolean take(Brake brake) {
        var began = clock.elapsed();
        try {
            if (!isSwept) {
                backups.folder().sweep(backups.prefix());
                isSwept = true;
            }
            var taken = taking.take(sound().filter(Snapshot::isScheduled).findFirst(), brake);
            LOG.info("saved {}: {} bytes, revision {}", taken.path(), taken.bytes(), taken.revision());
            failingSince = Optional.empty();
            told.clear(Told.Kind.MISSED, text.taken(taken));
            return true;
        } catch (IOException e) {
            LOG.info("no snapshot of {} yet: {}", backups.cluster(), Causes.clause(e));
            failingSince = failingSince.or(() -> Optional.of(began));
            // A bot that was down has been late for long, and its restarts must not put off the word for ever.
            var late = Collections.max(
                    List.of(began.minus(failingSince.orElseThrow()), untilDue().negated()));
            if (late.compareTo(schedule.grace()) >= 0 && !(e instanceof Keeper.Ended)) {
                told.raise(Told.Kind.MISSED, text.missed(Causes.clause(e)));
            }
            return false;
        }
    }

    /// Drills the newest snapshot without a proof. Returns whether more are waiting.
    private boolean prove(Brake brake) throws IOException {
        for (var name : backups.folder().broken()) {
            told.raise("broken " + name, text.damaged(name, "its size has changed"));
        }
        for (var snapshot : sound().toList()) {
            if (backups.folder().hasChanged(snapshot)) {
                reread(snapshot, brake);
            }
        }
        var all = snapshots();
        var waiting = all.stream().filter(one -> one.proof().isEmpty()).toList();
        if (waiting.isEmpty()) {
            return false;
        }
        var snapshot = waiting.getFirst();
        var verdict = new Proving(backups, clock).of(snapshot, brake);
        note(snapshot, verdict.proof());
        verdict.hindrance().ifPresent(why -> told.raise(Told.Kind.DRILL, text.undrilled(snapshot, why)));
        if (verdict.proof().kind() == Proof.Kind.RESTORED) {
            told.clear(Told.Kind.DRILL, text.drilled(snapshot));
        }
        if (verdict.proof().kind() != Proof.Kind.DAMAGED && snapshot.equals(all.getFirst())) {
            told.clear(Told.Kind.DAMAGED, text.sound(snapshot, verdict.proof()));
        }
        return waiting.size() > 1;
    }

    private void note(Snapshot snapshot, Proof proof) throws IOException {
        backups.folder().note(snapshot.with(snapshot.provenance().with(proof)));
        LOG.info("{} {}: {}", proof.kind().word(), snapshot.path(), proof.detail());
        if (proof.kind() == Proof.Kind.DAMAGED) {
            told.raise(Told.Kind.DAMAGED, text.damaged(snapshot.fileName(), proof.detail()));
        }
    }

    /// Disks rot. With each new snapshot one of the older ones is read again, in turn.
    private void rereadOne(Brake brake) throws IOException {
        var older = sound().skip(1).toList().reversed();
        var chosen = older.stream()
                .filter(one -> one.at().isAfter(reread))
                .findFirst()
                .or(() -> older.stream().findFirst());
        if (chosen.isPresent()) {
            reread(chosen.get(), brake);
            reread = chosen.get().at();
        }
    }

    private void reread(Snapshot snapshot, Brake brake) throws IOException {
        var damage = backups.drill().damage(snapshot, brake);
        if (damage.isPresent()) {
            note(snapshot, new Proof(Proof.Kind.DAMAGED, clock.now(), damage.get()));
        } else {
            backups.folder().note(snapshot);
        }
    }

    private void hold() throws IOException {
        for (var held : new Retention(snapshots()).toHold()) {
            backups.folder().note(held);
            told.say(text.held(held));
        }
    }

    private enum Copying {
        DONE,
        MORE,
        FAILED
    }

    private Copying copy(SecondPlace place, Brake brake) throws Brake.GaveWay {
        var waiting = sound().filter(one -> one.proof().isPresent()
                        && one.provenance().maker() != Provenance.Maker.OTHER_TOOL
                        && !one.copy().equals(Optional.of(place.name())))
                .toList();
        try {
            if (!waiting.isEmpty()) {
                copy(waiting.getFirst(), place, brake);
            }
        } catch (Brake.GaveWay e) {
            throw e;
        } catch (IOException e) {
            told.raise(Told.Kind.COPY, text.uncopied(place, Causes.clause(e)));
            return Copying.FAILED;
        }
        return !fetchOnce(place, brake) ? Copying.FAILED : waiting.size() > 1 ? Copying.MORE : Copying.DONE;
    }

    private void copy(Snapshot snapshot, SecondPlace place, Brake brake) throws IOException {
        if (place.put(snapshot, brake)) {
            backups.folder().note(snapshot.with(snapshot.provenance().copiedTo(place.name())));
            LOG.info("copied {} to {}", snapshot.path(), place.name());
            told.clear(Told.Kind.COPY, text.copied(place));
        } else {
            note(snapshot, new Proof(Proof.Kind.DAMAGED, clock.now(), "it does not match its checksum"));
        }
    }

    /// A new bot must know of better data than its own, or `diagnose` would say that there is no snapshot.
    private boolean fetchOnce(SecondPlace place, Brake brake) throws Brake.GaveWay {
        try {
            if (!hasFetched && place.canOpen()) {
                var fetching = new Fetching(backups, place);
                for (var ahead : fetching.ahead(place.list(brake))) {
                    fetching.fetch(ahead, brake);
                }
                hasFetched = true;
            }
            return true;
        } catch (Brake.GaveWay e) {
            throw e;
        } catch (IOException e) {
            LOG.warn("nothing was fetched from {}: {}", place.name(), Causes.clause(e));
            return false;
        }
    }

    private void prune(Brake brake) throws IOException {
        // What was just fetched or found damaged changes which snapshot was the last before a loss.
        hold();
        for (var expired : new Retention(snapshots()).expired(schedule.keep().last(), inUse.get())) {
            brake.check();
            deleteCopy(expired, brake);
            backups.folder().delete(expired);
            LOG.info("deleted {}", expired.path());
        }
    }

    /// A bucket may be down, or forbid deleting. That must not fill our own disk.
    private void deleteCopy(Snapshot expired, Brake brake) throws Brake.GaveWay {
        for (var place : backups.secondPlace().stream().toList()) {
            // The copy of a file that has rotted here is the only good one.
            if (expired.copy().equals(Optional.of(place.name())) && !expired.is(Proof.Kind.DAMAGED)) {
                try {
                    place.delete(expired.fileName(), brake);
                } catch (Brake.GaveWay e) {
                    throw e;
                } catch (IOException e) {
                    LOG.warn("{} stays in {}: {}", expired.fileName(), place.name(), Causes.clause(e));
                }
            }
        }
    }
}
