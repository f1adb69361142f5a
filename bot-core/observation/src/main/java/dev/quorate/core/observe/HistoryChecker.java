package dev.quorate.core.observe;

import com.google.common.collect.Comparators;
import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.MemberData;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.past.HistoryBreak.Sign;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.history.HistoryMark;
import dev.quorate.core.history.KeyEvidence;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.history.LostHistory;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdReader;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Asks a cluster whether it still serves the history of a mark, and collects the evidence for the next mark. It only
/// reads, and needs nothing but etcd's API.
///
/// A break stays open, so it must be certain. Most of the serving members have to contradict the mark, in answers
/// that were requested after the mark was made. A single member with other data is a matter of `DataComparison`.
public record HistoryChecker(EtcdReader etcd, Clock clock) {
    private static final Duration DEADLINE = Duration.ofSeconds(3);
    private static final int MAX_SNAPSHOTS = 3;

    /// One key proves too little, because a client of an emptied cluster creates it again at the same index.
    private static final int MIN_V2_KEYS_AS_PROOF = 2;

    public sealed interface Outcome {}

    /// Nothing contradicts the mark. `isUnanimous` is false while a member differs or has not answered.
    public record Continues(HistoryMark next, boolean isUnanimous) implements Outcome {}

    /// `next` is the first mark of what the cluster serves now.
    public record Broke(LostHistory lost, HistoryMark next) implements Outcome {}

    /// Too few members have answered alike, so the mark must stay where it is.
    public record Undecided() implements Outcome {}

    /// What one member has said. `next` is empty if it has not reached the revision of the others.
    private record Answer(MemberData member, Shared shared, Optional<KeyEvidence> next) {}

    /// Makes the first mark of a history. The observation may be older than the end of the history before.
    public Outcome begin(ClusterState earlier) throws InterruptedException {
        var seen = observeAgain(earlier);
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? check(HistoryMark.of(HistoryMark.sight(seen, health)), seen, false)
                : new Undecided();
    }

    /// With `isUndisturbed`, the same processes have served in the same term since the last check. The leader's
    /// word on a part of the evidence is then enough.
    public Outcome check(HistoryMark mark, ClusterState observed, boolean isUndisturbed) throws InterruptedException {
        var isSuspect = ClusterHealth.of(observed) instanceof ClusterHealth.Clear first
                && mark.findContradiction(observed, first).isPresent();
        var seen = isSuspect ? observeAgain(observed) : observed;
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return new Undecided();
        }
        var sign = mark.findContradiction(seen, health);
        if (sign.isPresent()) {
            return noteBreak(mark, sign.get(), seen);
        }
        var sighting = HistoryMark.sight(seen, health);
        var members = MemberData.of(seen, health);
        var v2 = mark.renewV2(seen, health);
        if (isUndisturbed && !isSuspect && confirmsAtOnce(mark, sighting) && v2.equals(mark.v2())) {
            return new Continues(mark, true);
        }
        if (isUndisturbed && !isSuspect) {
            var leader = members.stream().filter(one -> one.member().id().equals(health.leader()));
            var answers = ask(leader.toList(), mark.evidence().abridged(), mark, sighting);
            if (answers.stream()
                    .anyMatch(answer ->
                            answer.shared() != Shared.NO && answer.next().isPresent())) {
                return new Continues(advance(mark, sighting, health, answers, mark.unconfirmed(), v2), true);
            }
        }
        var answers = ask(members, mark.evidence(), mark, sighting);
        if (2 * answers.stream().filter(one -> one.shared() == Shared.NO).count() > members.size()) {
            return noteBreak(mark, Sign.OTHER_KEYS, seen);
        }
        var agreeing = findLargestGroup(answers.stream().filter(one -> one.shared() != Shared.NO));
        if (2 * agreeing.size() <= members.size()) {
            return new Undecided();
        }
        var isConfirmed =
                mark.evidence().keys().isEmpty() || agreeing.stream().anyMatch(one -> one.shared() == Shared.YES);
        var unconfirmed = isConfirmed ? mark.unconfirmed() : mark.unconfirmed().or(() -> Optional.of(mark.sighting()));
        return new Continues(
                advance(mark, sighting, health, agreeing, unconfirmed, v2), agreeing.size() == members.size());
    }

    /// A cluster to which nobody writes is not asked anything.
    private static boolean confirmsAtOnce(HistoryMark mark, Sighting now) {
        return mark.term() > 0 && now.revision() == mark.sighting().revision();
    }

    /// Whether every serving member has the last writes of this mark.
    public boolean isServing(HistoryMark mark, ClusterState seen) throws InterruptedException {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)
                || mark.findContradiction(seen, health).isPresent()) {
            return false;
        }
        if (mark.v2().hasKeys() && mark.evidence().keys().isEmpty()) {
            return MemberData.of(seen, health).stream()
                    .allMatch(member -> member.v2().countKeysLeftOf(mark.v2()) >= MIN_V2_KEYS_AS_PROOF);
        }
        return BatchRunner.mapAllInParallel(
                        seen.answered().stream()
                                .filter(view -> view.isServing())
                                .toList(),
                        view -> etcd.readKeys(view.endpoint(), DEADLINE, mark.evidence()::compareWith))
                .stream()
                .allMatch(Optional.of(Shared.YES)::equals);
    }

    /// Describes a break that is certain.
    public Outcome noteBreak(HistoryMark mark, Sign sign, ClusterState seen) throws InterruptedException {
        return noteBreak(mark, mark.sighting().at(), sign, seen);
    }

    /// The snapshots up to `servedUntil` are known to be of the mark's history.
    private Outcome noteBreak(HistoryMark mark, Instant servedUntil, Sign sign, ClusterState seen)
            throws InterruptedException {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return new Undecided();
        }
        var now = HistoryMark.sight(seen, health);
        var found = new Sighting(now.cluster(), now.revision(), now.index(), clock.now());
        var members = MemberData.of(seen, health);
        var blank = HistoryMark.of(found);
        var answers = ask(members, mark.evidence(), blank, found);
        var lacking = answers.stream().filter(one -> one.shared() != Shared.YES).toList();
        // A restore by hand may have brought back all that the bot had seen.
        var hasAll = lacking.isEmpty() && !answers.isEmpty();
        var agreeing = findLargestGroup((hasAll ? answers : lacking).stream());
        var lost = mark.sighting();
        var firstLost = Math.min(lost.revision(), found.revision() + 1);
        var lostUntil = servedUntil;
        var lastShared = hasAll ? mark.evidence().revision() : 0;
        if (!agreeing.isEmpty()) {
            var source = agreeing.getFirst().member().endpoint();
            var creation = etcd.readKeys(source, DEADLINE, mark.evidence().oldest()::findLostCreation);
            firstLost = Math.min(firstLost, creation.flatMap(at -> at).orElse(firstLost));
            for (var snapshot : listSnapshotsOf(lost, seen)) {
                var shared = etcd.readLastChange(snapshot)
                        .map(last -> etcd.hasChange(last, source, DEADLINE))
                        .orElse(Shared.UNKNOWN);
                if (shared == Shared.NO) {
                    firstLost = Math.min(firstLost, snapshot.revision());
                    lostUntil = Comparators.max(snapshot.at(), lostUntil);
                } else if (shared == Shared.YES
                        && (!snapshot.at().isAfter(servedUntil) || hasOtherId(snapshot, found))) {
                    lastShared = Math.max(lastShared, snapshot.revision());
                }
            }
        }
        var v2 = blank.renewV2(seen, health);
        var next = agreeing.isEmpty()
                ? new HistoryMark(found, health.term(), idsOf(members.stream()), KeyEvidence.NONE, Optional.empty(), v2)
                : advance(blank, found, health, agreeing, Optional.empty(), v2);
        var holders = idsOf(answers.stream()
                .filter(one -> !hasAll && one.shared() == Shared.YES)
                .map(Answer::member));
        var fork = new HistoryBreak.Fork(lastShared, Math.max(Math.max(2, lastShared + 1), firstLost), lostUntil);
        return new Broke(new LostHistory(mark, found, found.at(), sign, fork, holders), next);
    }

    /// Returns the break anew, if the cluster now has more of the lost history than it had.
    public Optional<LostHistory> placeAgain(LostHistory lost, ClusterState seen) throws InterruptedException {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)
                || !DataPresence.ofDatabase(health.revision()).hasData()) {
            return Optional.empty();
        }
        var sign = lost.mark().findContradiction(seen, health).orElse(Sign.OTHER_KEYS);
        // Later snapshots may have the same cluster id, and are of what the cluster served meanwhile.
        var earlier = seen.snapshots().stream()
                .filter(one -> !one.at().isAfter(lost.fork().notBefore()))
                .toList();
        var without = ClusterState.of(seen.name(), seen.at(), seen.endpoints(), List.of(), earlier)
                .withLineage(seen.lineage());
        return noteBreak(lost.mark(), lost.fork().notBefore(), sign, without) instanceof Broke(var now, _)
                        && now.fork().lastShared() > lost.fork().lastShared()
                ? Optional.of(now)
                : Optional.empty();
    }

    /// Looks for the lost history on the members that have begun to serve since the last mark, or had it then. Raft
    /// lets such a member take the others' later entries on top of its own data, and then no number tells it from
    /// them.
    public Set<MemberId> findHolders(LostHistory lost, Set<MemberId> servedBefore, ClusterState seen)
            throws InterruptedException {
        var evidence = lost.mark().evidence();
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return lost.holders();
        }
        if (lost.fork().lastShared() >= evidence.revision()) {
            return findHoldersOfV2Keys(lost, MemberData.of(seen, health));
        }
        var holders = new HashSet<>(lost.holders());
        for (var member : MemberData.of(seen, health)) {
            var id = member.member().id();
            if (holders.contains(id) || !servedBefore.contains(id)) {
                switch (etcd.readKeys(member.endpoint(), DEADLINE, evidence::compareWith)
                        .orElse(Shared.UNKNOWN)) {
                    case YES -> holders.add(id);
                    case NO -> holders.remove(id);
                    case UNKNOWN -> {}
                }
            }
        }
        return holders;
    }

    /// A key counts only while another member shows that the cluster lacks it.
    private static Set<MemberId> findHoldersOfV2Keys(LostHistory lost, List<MemberData> members) {
        var then = lost.mark().v2();
        var isLacking = members.stream().anyMatch(member -> member.v2().contradicts(then));
        var holders = new HashSet<>(lost.holders());
        for (var member : members) {
            if (member.v2().contradicts(then)) {
                holders.remove(member.member().id());
            } else if (isLacking && member.v2().countKeysLeftOf(then) > 0) {
                holders.add(member.member().id());
            }
        }
        return holders;
    }

    private static List<Snapshot> listSnapshotsOf(Sighting lost, ClusterState seen) {
        return SnapshotCatalog.of(seen)
                .undamaged()
                .filter(one -> !one.isOfAnotherTool()
                        && one.provenance().cluster().orElse(lost.cluster()).equals(lost.cluster()))
                .limit(MAX_SNAPSHOTS)
                .toList();
    }

    /// Such a snapshot cannot be of the new history, however late it was taken.
    private static boolean hasOtherId(Snapshot snapshot, Sighting found) {
        return snapshot.provenance()
                .cluster()
                .filter(id -> !id.equals(found.cluster()))
                .isPresent();
    }

    private List<Answer> ask(List<MemberData> members, KeyEvidence known, HistoryMark mark, Sighting now)
            throws InterruptedException {
        return BatchRunner.mapAllInParallel(
                        members,
                        member -> etcd.readKeys(
                                member.endpoint(),
                                DEADLINE,
                                keys -> new Answer(member, known.compareWith(keys), renew(mark, now, keys))))
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<KeyEvidence> renew(HistoryMark mark, Sighting now, KeySpace keys) {
        var lastAsked = mark.term() > 0 ? mark.sighting().revision() : 0;
        return mark.term() > 0 && now.revision() <= lastAsked
                ? Optional.of(mark.evidence())
                : mark.evidence().renewedAt(now.revision(), lastAsked, keys);
    }

    /// Members of one history report the same last write. All else may differ by a compaction in between.
    private static List<Answer> findLargestGroup(Stream<Answer> answers) {
        var all = answers.filter(one -> one.next().isPresent()).toList();
        return all.stream()
                .map(one -> all.stream()
                        .filter(other -> lastWriteOf(other).equals(lastWriteOf(one)))
                        .toList())
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    private static List<?> lastWriteOf(Answer answer) {
        return answer.next().orElseThrow().keys().stream().limit(1).toList();
    }

    private static HistoryMark advance(
            HistoryMark mark,
            Sighting now,
            ClusterHealth.Clear health,
            List<Answer> agreeing,
            Optional<Sighting> unconfirmed,
            V2Store v2) {
        var listed = health.members().stream().map(Member::id).toList();
        var servedBy = Stream.concat(
                        mark.servedBy().stream(), idsOf(agreeing.stream().map(Answer::member)).stream())
                .filter(listed::contains)
                .collect(Collectors.toSet());
        return new HistoryMark(
                now.revision() < mark.sighting().revision() ? mark.sighting() : now,
                Math.max(mark.term(), health.term()),
                servedBy,
                agreeing.getFirst().next().orElseThrow(),
                health.downVoters().isEmpty() ? Optional.empty() : unconfirmed,
                v2);
    }

    private static Set<MemberId> idsOf(Stream<MemberData> members) {
        return members.map(one -> one.member().id()).collect(Collectors.toSet());
    }

    /// Asks only the members that had a current answer, so that a silent one costs no second deadline.
    ClusterState observeAgain(ClusterState seen) throws InterruptedException {
        var at = clock.now();
        var views = BatchRunner.mapAllInParallel(
                seen.endpoints(),
                view -> TimeoutPolicy.hasQuorumRead(view) ? etcd.poll(view.endpoint(), DEADLINE) : view);
        return ClusterState.of(seen.name(), at, views, List.of(), seen.snapshots())
                .withLineage(seen.lineage());
    }
}
