package dev.quorate.core.observe;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HistoryBreak.Sign;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.MemberData;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.cluster.Sighting;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.history.HistoryMark;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.history.LostHistory;
import dev.quorate.core.history.Witness;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdReader;
import java.time.Duration;
import java.util.Comparator;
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

    public sealed interface Outcome {}

    /// Nothing contradicts the mark. `isUnanimous` is false while a member differs or has not answered.
    public record Continues(HistoryMark next, boolean isUnanimous) implements Outcome {}

    /// `next` is the first mark of what the cluster serves now.
    public record Broke(LostHistory lost, HistoryMark next) implements Outcome {}

    /// Too few members have answered alike, so the mark must stay where it is.
    public record Undecided() implements Outcome {}

    /// What one member has said. `next` is empty if it has not reached the revision of the others.
    private record Answer(MemberData member, Shared shared, Optional<Witness> next) {}

    /// Makes the first mark of a history. The observation may be older than the end of the history before.
    public Outcome begin(ClusterState earlier) throws InterruptedException {
        var seen = observeAgain(earlier);
        return seen.health() instanceof ClusterHealth.Clear health
                ? check(HistoryMark.of(HistoryMark.sight(seen, health)), seen, false)
                : new Undecided();
    }

    /// With `isUndisturbed`, the same processes have served in the same term since the last check. The leader's
    /// word on a part of the evidence is then enough.
    public Outcome check(HistoryMark mark, ClusterState observed, boolean isUndisturbed) throws InterruptedException {
        var isSuspect = observed.health() instanceof ClusterHealth.Clear first
                && mark.findContradiction(observed, first).isPresent();
        var seen = isSuspect ? observeAgain(observed) : observed;
        if (!(seen.health() instanceof ClusterHealth.Clear health)) {
            return new Undecided();
        }
        var sign = mark.findContradiction(seen, health);
        if (sign.isPresent()) {
            return noteBreak(mark, sign.get(), seen);
        }
        var sighting = HistoryMark.sight(seen, health);
        var members = MemberData.of(seen, health);
        if (isUndisturbed && !isSuspect && confirmsAtOnce(mark, sighting)) {
            return new Continues(mark, true);
        }
        if (isUndisturbed && !isSuspect) {
            var leader = members.stream().filter(one -> one.member().id().equals(health.leader()));
            var answers = ask(leader.toList(), mark.witness().abridged(), mark, sighting);
            if (answers.stream()
                    .anyMatch(answer ->
                            answer.shared() != Shared.NO && answer.next().isPresent())) {
                return new Continues(advance(mark, sighting, health, answers, mark.unconfirmed()), true);
            }
        }
        var answers = ask(members, mark.witness(), mark, sighting);
        if (2 * answers.stream().filter(one -> one.shared() == Shared.NO).count() > members.size()) {
            return noteBreak(mark, Sign.OTHER_KEYS, seen);
        }
        var agreeing = findLargestGroup(answers.stream().filter(one -> one.shared() != Shared.NO));
        if (2 * agreeing.size() <= members.size()) {
            return new Undecided();
        }
        var isConfirmed =
                mark.witness().keys().isEmpty() || agreeing.stream().anyMatch(one -> one.shared() == Shared.YES);
        var unconfirmed = isConfirmed ? mark.unconfirmed() : mark.unconfirmed().or(() -> Optional.of(mark.sighting()));
        return new Continues(advance(mark, sighting, health, agreeing, unconfirmed), agreeing.size() == members.size());
    }

    /// A cluster to which nobody writes is not asked anything.
    private static boolean confirmsAtOnce(HistoryMark mark, Sighting now) {
        return mark.term() > 0 && now.revision() == mark.sighting().revision();
    }

    /// Whether every serving member has the last writes of this mark.
    public boolean isServing(HistoryMark mark, ClusterState seen) throws InterruptedException {
        return seen.health() instanceof ClusterHealth.Clear health
                && mark.findContradiction(seen, health).isEmpty()
                && BatchRunner.mapAllInParallel(
                                seen.answered().stream()
                                        .filter(view -> view.isServing())
                                        .toList(),
                                view -> etcd.readKeys(view.endpoint(), DEADLINE, mark.witness()::compareWith))
                        .stream()
                        .allMatch(Optional.of(Shared.YES)::equals);
    }

    /// Describes a break that is certain.
    public Outcome noteBreak(HistoryMark mark, Sign sign, ClusterState seen) throws InterruptedException {
        if (!(seen.health() instanceof ClusterHealth.Clear health)) {
            return new Undecided();
        }
        var now = HistoryMark.sight(seen, health);
        var found = new Sighting(now.cluster(), now.revision(), now.index(), clock.now());
        var members = MemberData.of(seen, health);
        var blank = HistoryMark.of(found);
        var agreeing = findLargestGroup(ask(members, Witness.NONE, blank, found).stream());
        var source = agreeing.stream().map(one -> one.member().endpoint()).findFirst();
        var lost = mark.sighting();
        var firstLost = Math.min(lost.revision(), found.revision() + 1);
        var lostUntil = lost.at();
        if (source.isPresent()) {
            var creation = etcd.readKeys(source.get(), DEADLINE, mark.witness().oldest()::findLostCreation);
            firstLost = Math.min(firstLost, creation.flatMap(at -> at).orElse(firstLost));
            var lacked = findLackedSnapshot(seen, lost, source.get());
            firstLost = Math.min(firstLost, lacked.map(Snapshot::revision).orElse(firstLost));
            lostUntil = lacked.map(Snapshot::at).filter(lostUntil::isBefore).orElse(lostUntil);
            // A restore by hand may have brought back all that the bot had seen.
            if (etcd.readKeys(source.get(), DEADLINE, mark.witness()::compareWith)
                    .equals(Optional.of(Shared.YES))) {
                firstLost = Math.max(firstLost, mark.witness().revision() + 1);
            }
        }
        var next = agreeing.isEmpty()
                ? new HistoryMark(found, health.term(), idsOf(members.stream()), Witness.NONE, Optional.empty())
                : advance(blank, found, health, agreeing, Optional.empty());
        return new Broke(new LostHistory(mark, found, found.at(), sign, Math.max(2, firstLost), lostUntil), next);
    }

    /// Returns the newest snapshot of the lost history whose last write the cluster certainly lacks.
    private Optional<Snapshot> findLackedSnapshot(ClusterState seen, Sighting lost, Url endpoint) {
        return seen.catalog()
                .undamaged()
                .filter(one -> !one.isOfAnotherTool()
                        && one.provenance().cluster().orElse(lost.cluster()).equals(lost.cluster()))
                .limit(MAX_SNAPSHOTS)
                .filter(one -> etcd.readLastChange(one)
                        .filter(last -> etcd.hasChange(last, endpoint, DEADLINE) == Shared.NO)
                        .isPresent())
                .findFirst();
    }

    private List<Answer> ask(List<MemberData> members, Witness known, HistoryMark mark, Sighting now)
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

    private static Optional<Witness> renew(HistoryMark mark, Sighting now, KeySpace keys) {
        return mark.term() > 0 && now.revision() <= mark.sighting().revision()
                ? Optional.of(mark.witness())
                : mark.witness().renewedAt(now.revision(), keys);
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
            Optional<Sighting> unconfirmed) {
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
                health.downVoters().isEmpty() ? Optional.empty() : unconfirmed);
    }

    private static Set<MemberId> idsOf(Stream<MemberData> members) {
        return members.map(one -> one.member().id()).collect(Collectors.toSet());
    }

    /// Asks only the members that had a current answer, so that a silent one costs no second deadline.
    private ClusterState observeAgain(ClusterState seen) throws InterruptedException {
        var at = clock.now();
        var views = BatchRunner.mapAllInParallel(
                seen.endpoints(),
                view -> TimeoutPolicy.hasQuorumRead(view) ? etcd.poll(view.endpoint(), DEADLINE) : view);
        return new ClusterState(seen.name(), at, views, List.of(), seen.snapshots()).with(seen.lineage());
    }
}
