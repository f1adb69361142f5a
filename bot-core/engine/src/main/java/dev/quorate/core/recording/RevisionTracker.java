package dev.quorate.core.recording;

import dev.quorate.core.assessment.backups.RestoreReach;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.cluster.past.Continuity;
import dev.quorate.core.cluster.past.DataTrail;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.history.HistoryMark;
import dev.quorate.core.history.LastSeen;
import dev.quorate.core.history.LostHistory;
import dev.quorate.core.history.MarkText;
import dev.quorate.core.history.RunEvidence;
import dev.quorate.core.observe.HistoryChecker;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.port.store.RevisionStore;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.RunId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Remembers which history each cluster serves, and how far it goes. It is the one source of [Continuity].
///
/// The mark moves only after the cluster was checked against it. If the check fails, the old mark is stored as a
/// break, and a new mark follows what the cluster serves since, so that a second loss shows too.
///
/// A check has four steps: recall the [LossState], make a [LossReading], find the [LossTransition], and store it.
///
/// Nothing is written to end a mark or a break. Each names the last events that had changed the history, and is
/// void once there is a later one. `accept data loss` names the break that it ends.
public final class RevisionTracker {
    private static final Logger LOG = LoggerFactory.getLogger(RevisionTracker.class);

    /// Another observation may store its result first. A break is then checked against that.
    private static final int MAX_CHECKS = 3;

    /// The last events that have changed a cluster's history. A standby bot may have a mark from before them.
    ///
    /// - `replacedBy`: the last run after which writes may be missing by consent; empty if there is none
    /// - `rebuiltBy`: the last run that has ended every break; empty if there is none
    private record Epoch(String replacedBy, String rebuiltBy, Optional<Instant> lastBreak) {
        String name() {
            return replacedBy + "/" + lastBreak.map(Instant::toString).orElse("");
        }

        /// A new database knows of no event, and says nothing against a mark.
        boolean allows(String name) {
            return name.equals(name()) || (replacedBy.isEmpty() && lastBreak.isEmpty());
        }

        Epoch withLostHistory(Optional<LostHistory> lost) {
            return new Epoch(replacedBy, rebuiltBy, lost.map(LostHistory::latest));
        }
    }

    /// What is known of a cluster's past.
    ///
    /// - `rebuilding`: the open runs that may serve another copy on trial, which says nothing about the history yet
    /// - `recovered`: the break that a recovery has ended, until the first check after it
    private record Memory(
            Lineage lineage,
            Optional<HistoryMark> mark,
            Optional<LostHistory> lost,
            Optional<LostHistory> recovered,
            Epoch epoch,
            List<PastRun> rebuilding,
            StoredTrail trail) {

        LossState state() {
            return LossState.of(mark, lost, recovered);
        }
    }

    private final RevisionStore revisions;
    private final HistoryMarks marks;
    private final Outbox outbox;
    private final ClientTracker clients;
    private final DeletionTracker deletions;
    private final LineageReader lineages;
    private final Clock clock;
    private final Instant startedAt;

    /// The processes and the term of each cluster, when the watch last found that all members agree with the mark.
    private final Map<ClusterName, List<?>> confirmedProcesses = new ConcurrentHashMap<>();

    public RevisionTracker(Store store, LineageReader lineages, Clock clock) {
        revisions = store.revisions();
        marks = new HistoryMarks(store);
        outbox = store.outbox();
        clients = new ClientTracker(store.outbox(), clock);
        deletions = new DeletionTracker(store.outbox());
        this.lineages = lineages;
        this.clock = clock;
        startedAt = clock.now();
    }

    /// Reads the cluster's past, so that no question and no poll waits for that. It takes long once, for a record
    /// whose runs have no summaries. Whoever needs a past that cannot be read reports that later.
    public void preload(ClusterName cluster) {
        try {
            var _ = lineages.readPastRuns(cluster);
        } catch (AuditRecord.StoreException e) {
            LOG.warn("the runs of {} cannot be read: {}", cluster, e.getMessage());
        }
    }

    /// Returns the cluster's lineage with its open break, for those who have no observation.
    public Lineage readLineage(Inventory cluster) {
        var memory = recall(cluster);
        return memory.lineage().withContinuity(continuityOf(memory, false));
    }

    public Optional<LastSeen> findLastSeen(Inventory cluster) {
        var memory = recall(cluster);
        var replacement = findLast(lineages.readPastRuns(cluster.name()), PastRun::replacesHistory);
        var since = Stream.concat(replacement.map(PastRun::at).stream(), marks.readReturn(cluster.name()).stream())
                .max(Instant::compareTo)
                .orElse(Instant.MIN);
        var until = memory.lost().map(lost -> lost.found().at()).orElse(Instant.MAX);
        var isAlone = !(memory.state() instanceof LossState.Diverged)
                && memory.lost().stream().allMatch(lost -> lost.latest().equals(until));
        return memory.lost()
                .map(LostHistory::mark)
                .or(memory::mark)
                .map(mark -> new LastSeen(
                        mark, since, until, isAlone && !mark.sighting().at().isBefore(startedAt)));
    }

    /// Adds the cluster's past to the observation. It neither asks the cluster nor stores anything.
    public ClusterState addClusterHistory(ClusterState seen, Inventory cluster) {
        return addPast(seen, recall(cluster), false);
    }

    /// Like `addClusterHistory`, after it has checked the cluster against the mark and stored the result. An
    /// observation that already has a sighting is a poll of the watch, with that of the poll before. It also adds
    /// the cluster's clients.
    public ClusterState addHistoryAndSave(ClusterState seen, ClusterReader cluster) {
        var checked = deletions.update(checkAndAddPast(seen, cluster), cluster.etcd());
        return clients.addClients(checked, cluster.etcd(), isPoll(seen));
    }

    private ClusterState checkAndAddPast(ClusterState seen, ClusterReader cluster) {
        var memory = recall(cluster.inventory());
        try {
            for (var checks = 0; checks < MAX_CHECKS && canCheck(seen, memory); checks++) {
                var reading = read(seen, memory, cluster);
                var result = reading.result();
                var transition = LossTransition.from(memory.state(), memory.trail(), reading);
                var isDecided = transition.kind() != LossTransition.Kind.UNDECIDED;
                var isCompared = memory.mark().isPresent() && isDecided;
                var isStored = storeIfUnchanged(result, transition, memory, cluster.inventory());
                memory = recall(cluster.inventory());
                if (!isDecided && canCheck(seen, memory)) {
                    saveUnchecked(seen, memory);
                }
                if (isStored || reading.newLoss().isEmpty()) {
                    noteProcesses(seen, result, isStored);
                    if (isCompared && memory.lost().isEmpty() && noteRejoined(seen, memory.lineage())) {
                        memory = recall(cluster.inventory());
                    }
                    return addPast(seen, memory, isCompared);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        confirmedProcesses.remove(seen.name());
        return addPast(seen, memory, false);
    }

    /// A check needs a quorum that no open run has started on trial. Do not start tracking a cluster whose id we do
    /// not accept.
    private static boolean canCheck(ClusterState seen, Memory memory) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && memory.rebuilding().stream().noneMatch(run -> run.mayBeOnTrial(health))
                && (memory.mark().isPresent() || memory.lineage().accepts(health.id()));
    }

    private LossReading read(ClusterState seen, Memory memory, ClusterReader cluster) throws InterruptedException {
        var isUndisturbed = isPoll(seen) && listProcesses(seen).equals(confirmedProcesses.get(seen.name()));
        var checker = new HistoryChecker(cluster.etcd(), clock);
        return new LossReading.Reader(checker, seen.withLineage(memory.lineage()), memory.mark(), isUndisturbed)
                .read(memory.state(), memory.epoch().lastBreak().isPresent());
    }

    /// Notes the members' folders and machines if none are known yet, because they may fail before the first question.
    public synchronized void noteFirstHosts(ClusterState seen) {
        var known = marks.readTrail(seen.name());
        var found = known.withHostsIn(seen);
        if ((known.folders().isEmpty()
                        || (known.machines().isEmpty() && !found.machines().isEmpty()))
                && !found.equals(known)
                && marks.readBreak(seen.name()).isEmpty()) {
            var _ = marks.saveTrail(seen.name(), found);
        }
    }

    /// Ends the retirement of each host that a cluster with its own data lists again. Returns whether there is one.
    private synchronized boolean noteRejoined(ClusterState seen, Lineage lineage) {
        var rejoined = lineage.trail().retirements().entrySet().stream()
                .filter(one -> seen.at().isAfter(one.getValue().at())
                        && !ClusterHealth.of(seen).isKnownNonMember(one.getKey()))
                .toList();
        for (var one : rejoined) {
            var trail = marks.readTrail(seen.name())
                    .withRejoined(one.getKey(), one.getValue().run());
            var _ = marks.saveTrail(seen.name(), trail);
        }
        return !rejoined.isEmpty();
    }

    /// Notes the machines at the end of a run, because a new member may fail before its host is read again.
    public synchronized void noteMachines(ClusterState seen) {
        var known = marks.readTrail(seen.name());
        var found = known.withMachinesIn(seen);
        if (!found.equals(known)) {
            var _ = marks.saveTrail(seen.name(), found);
        }
    }

    public Optional<Machine> findMachine(ClusterName cluster, Address host) {
        return Optional.ofNullable(marks.readTrail(cluster).machines().get(host));
    }

    /// Ends the stop that a plan owes on this host, because the bot stops etcd only on a machine that it knows.
    public synchronized void forgetMachine(ClusterName cluster, Address host) {
        var _ = marks.saveTrail(cluster, marks.readTrail(cluster).withoutMachine(host));
    }

    /// Notes that the cluster has all keys and values of this restore. The next check ends the break if that is all
    /// of the lost history. The snapshot that began that history stands for the revision to which it was raised.
    synchronized void noteShared(Inventory cluster, HistoryBreak compared, RestoreReach reach) {
        var memory = recall(cluster);
        var lost = memory.lost()
                .filter(open -> open.latest().equals(compared.latest()))
                .orElse(null);
        var mark = memory.mark().orElse(null);
        if (lost == null || mark == null || !memory.rebuilding().isEmpty()) {
            return;
        }
        var source = Optional.of(reach.snapshot().fileName());
        var shared = lost.sharedUpTo(lineages.readPastRuns(cluster.name()).stream()
                .filter(run -> run.id().equals(compared.lost().cluster())
                        && run.snapshots().restored().equals(source))
                .mapToLong(PastRun::revision)
                .reduce(reach.revision(), Math::max));
        if (compared.isRepeated() && LossTransition.isRecent(lost, lost.latest())) {
            var gap = new DataTrail.Gap(lost.fork().notBefore(), lost.latest());
            shared = marks.saveTrail(cluster.name(), memory.trail().withGap(Optional.of(gap)))
                    ? shared.foundAgainIn(mark.sighting())
                    : shared;
        }
        marks.saveBreak(
                cluster.name(),
                MarkText.of(shared, memory.epoch().rebuiltBy()),
                MarkText.of(mark, memory.epoch().name()));
    }

    private synchronized boolean storeIfUnchanged(
            HistoryChecker.Outcome result, LossTransition transition, Memory memory, Inventory cluster) {
        var next = switch (result) {
            case HistoryChecker.Continues(var mark, _) -> mark;
            case HistoryChecker.Broke(_, var mark) -> mark;
            case HistoryChecker.Undecided _ -> null;
        };
        if (next == null || !recall(cluster).equals(memory)) {
            return false;
        }
        var name = cluster.name();
        var epoch = memory.epoch();
        var hasNewId = !transition.trail().newIds().equals(memory.trail().newIds());
        if (!transition.trail().equals(memory.trail()) && !marks.saveTrail(name, transition.trail()) && hasNewId) {
            return false;
        }
        if (transition.lost().equals(memory.lost()) && !hasNewId) {
            marks.saveMark(name, MarkText.of(next, epoch.name()));
        } else {
            if (result instanceof HistoryChecker.Broke && transition.lost().isPresent()) {
                var open = transition.lost().get();
                LOG.warn("{} has left the history that it had: {}, {}", name, open.sign(), transition.kind());
                saveSighting(name, open.mark().sighting(), memory);
            }
            var lost = transition.lost().map(one -> MarkText.of(one, epoch.rebuiltBy()));
            marks.saveBreak(
                    name,
                    lost.orElse(new MarkText("")),
                    MarkText.of(next, epoch.withLostHistory(transition.lost()).name()));
        }
        if (!memory.mark().equals(Optional.of(next))) {
            saveSighting(name, next.sighting(), hasNewId ? recall(cluster) : memory);
        }
        return true;
    }

    /// A restore must jump beyond the highest revision that any client has seen.
    private void saveSighting(ClusterName cluster, Sighting sighting, Memory memory) {
        if (memory.lineage().accepts(sighting.cluster())) {
            revisions.save(cluster, sighting);
        }
    }

    /// Where the keys can never be read, a lower revision must still show.
    private synchronized void saveUnchecked(ClusterState seen, Memory memory) {
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && memory.lost().isEmpty()
                && memory.mark()
                        .flatMap(mark -> mark.findContradiction(seen, health))
                        .isEmpty()
                && !revisions.last(seen.name()).map(Sighting::revision).equals(Optional.of(health.revision()))) {
            saveSighting(seen.name(), HistoryMark.sight(seen, health), memory);
        }
    }

    private void noteProcesses(ClusterState seen, HistoryChecker.Outcome result, boolean isStored) {
        var isUnanimous = result instanceof HistoryChecker.Continues continues && continues.isUnanimous();
        if (!isUnanimous) {
            confirmedProcesses.remove(seen.name());
        } else if (isStored && isPoll(seen)) {
            confirmedProcesses.put(seen.name(), listProcesses(seen));
        }
    }

    /// Only the watch observes no host. Nothing happens unseen between two of its polls.
    private static boolean isPoll(ClusterState seen) {
        return seen.hosts().isEmpty();
    }

    private static List<?> listProcesses(ClusterState seen) {
        return seen.answered().stream()
                .map(view -> List.of(
                        view.status().clusterId(),
                        view.status().memberId(),
                        view.status().term(),
                        view.isServing(),
                        seen.exam().of(view.endpoint()).flatMap(Vitals::latest).flatMap(Metrics::started)))
                .toList();
    }

    private ClusterState addPast(ClusterState seen, Memory memory, boolean isChecked) {
        var earlier = memory.lost().map(LostHistory::mark).or(memory::mark);
        var before = earlier.map(HistoryMark::sighting);
        var lineage = before.map(memory.lineage()::withSighting).orElse(memory.lineage());
        var withHighest =
                revisions.highest(seen.name()).map(lineage::withSighting).orElse(lineage);
        var continuity = memory.mark()
                .filter(_ -> memory.lost().isEmpty())
                .flatMap(mark -> mark.findBreakOnHosts(seen))
                .<Continuity>map(Continuity.Broken::new)
                .orElseGet(() -> continuityOf(memory, isChecked));
        var oldestKeys =
                memory.mark().map(mark -> mark.evidence().oldest().created()).orElse(Map.of());
        return seen.withBefore(before)
                .withLineage(withHighest
                        .withFoundersIn(seen.hosts())
                        .withContinuity(continuity)
                        .withOldestKeys(oldestKeys)
                        .withV2(earlier.map(HistoryMark::v2).orElse(V2Store.OFF)));
    }

    private static Continuity continuityOf(Memory memory, boolean isChecked) {
        if (memory.lost().isPresent()) {
            return new Continuity.Broken(memory.lost().get().toBreak(memory.mark()));
        }
        var unconfirmed = memory.mark().flatMap(HistoryMark::unconfirmed);
        return isChecked && unconfirmed.isEmpty() ? new Continuity.Same() : new Continuity.Unknown(unconfirmed);
    }

    private Memory recall(Inventory cluster) {
        var runs = lineages.readPastRuns(cluster.name());
        var trail = marks.readTrail(cluster.name());
        var lineage = deletions.addNotes(
                lineages.read(cluster, runs, marks.readReturn(cluster.name()), trail), cluster.name());
        var replacement = findLast(runs, PastRun::replacesHistory);
        var stored = marks.readBreak(cluster.name());
        var lastBreak = stored.flatMap(MarkText::toLostHistory);
        var epoch = new Epoch(
                replacement.map(PastRun::name).orElse(""),
                findLast(runs, PastRun::closesBreak).map(PastRun::name).orElse(""),
                lastBreak.map(LostHistory::latest));
        var isRebuilt = !epoch.rebuiltBy().isEmpty()
                && stored.filter(text -> text.readAfter().equals(epoch.rebuiltBy()))
                        .isEmpty();
        var lost =
                lastBreak.filter(open -> !isRebuilt && runs.stream().noneMatch(run -> run.hasAccepted(open.latest())));
        var ownMark = marks.readMark(cluster.name()).filter(text -> epoch.allows(text.readAfter()));
        // Without a mark, a sighting is all there is. One from before a break that no rebuild has ended is not of
        // today.
        var mark = ownMark.map(MarkText::toMark)
                .or(() -> lastBreak.isEmpty() || isRebuilt
                        ? findSighting(cluster.name(), replacement, lineage)
                                .map(HistoryMark::of)
                                .or(() -> replacement.flatMap(run -> findMarkOfUnfinished(run, cluster.name())))
                        : Optional.empty())
                // Whoever pins another id in the configuration has said that this is another cluster.
                .filter(known -> lost.isPresent()
                        || cluster.id().isEmpty()
                        || lineage.accepts(known.sighting().cluster()));
        var rebuilding = runs.stream()
                .filter(run -> run.kind() != PastRun.Kind.ORDINARY
                        && run.touched()
                        && !run.state().isOver())
                .toList();
        var recovered = lastBreak.filter(open -> isRebuilt
                && ownMark.isEmpty()
                && replacement
                        .filter(run -> run.kind() != PastRun.Kind.RESTORE && run.closesBreak())
                        .isPresent()
                && runs.stream()
                                .filter(run -> run.closesBreak() && run.at().isAfter(open.latest()))
                                .count()
                        == 1
                && runs.stream().noneMatch(run -> run.hasAccepted(open.latest())));
        return new Memory(lineage, mark, lost, recovered, epoch, rebuilding, trail);
    }

    /// A recovery voids the earlier mark. If it then halts because its data is gone, only its own evidence shows that.
    private Optional<HistoryMark> findMarkOfUnfinished(PastRun run, ClusterName cluster) {
        return run.isDone()
                ? Optional.empty()
                : new RunEvidenceStore(outbox, cluster, new RunId(run.name()))
                        .read()
                        .map(RunEvidence::mark);
    }

    /// A sighting names no run, so its time decides whether it still counts. A restore sets one itself: it has
    /// proven its id and its revision.
    private Optional<Sighting> findSighting(ClusterName cluster, Optional<PastRun> replacement, Lineage lineage) {
        return revisions
                .last(cluster)
                .filter(then -> replacement
                        .filter(run -> invalidatesSighting(run, then, lineage))
                        .isEmpty())
                .or(() -> replacement
                        .filter(run -> run.kind() == PastRun.Kind.RESTORE)
                        .map(run -> new Sighting(run.id(), run.revision(), 0, run.at())));
    }

    private static Optional<PastRun> findLast(List<PastRun> runs, Predicate<PastRun> isWanted) {
        return runs.reversed().stream().filter(isWanted).findFirst();
    }

    private static boolean invalidatesSighting(PastRun run, Sighting then, Lineage lineage) {
        var isEarlier = run.at().isAfter(then.at());
        return run.kind() == PastRun.Kind.RESTORE
                ? !run.id().equals(then.cluster()) && (isEarlier || lineage.supersedes(run.id(), then.cluster()))
                : isEarlier;
    }
}
