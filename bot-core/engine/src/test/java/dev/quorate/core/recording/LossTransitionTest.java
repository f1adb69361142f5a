package dev.quorate.core.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.DataTrail;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.history.HistoryMark;
import dev.quorate.core.history.KeyEvidence;
import dev.quorate.core.history.LostHistory;
import dev.quorate.core.observe.HistoryChecker;
import dev.quorate.core.recording.LossState.Diverged;
import dev.quorate.core.recording.LossState.Emptied;
import dev.quorate.core.recording.LossState.Intact;
import dev.quorate.core.recording.LossState.Recovered;
import dev.quorate.core.recording.LossTransition.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LossTransitionTest {
    private static final Instant NOW = Scene.AT;
    private static final Instant RECENTLY = NOW.minus(Duration.ofHours(23));
    private static final Instant LONG_AGO = NOW.minus(Duration.ofHours(25));
    private static final ClusterId EARLIER_ID = new ClusterId(7);
    private static final StoredTrail NO_TRAIL = StoredTrail.parse("");
    private static final Set<MemberId> HOLDERS = Set.of(Scene.id(3));

    /// The cluster had revision 100, and has none of it.
    private static final LostHistory OPEN = loss(Scene.CLUSTER, 100, 0, RECENTLY);

    private static final LostHistory OLD = loss(Scene.CLUSTER, 100, 0, LONG_AGO);
    private static final LostHistory NEARER = loss(Scene.CLUSTER, 100, 60, NOW);
    private static final LostHistory NEW = loss(Scene.CLUSTER, 30, 0, NOW);

    /// The cluster has all keys up to the mark, under another id.
    private static final LostHistory RESTORED = loss(EARLIER_ID, 100, 100, NOW);

    private static final HistoryMark NEXT = mark(Scene.CLUSTER, 5, NOW);
    private static final Read CONTINUES = new Read(new HistoryChecker.Continues(NEXT, true), false, Optional.empty());

    record Read(HistoryChecker.Outcome result, boolean servesLostData, Optional<LostHistory> nearer) {
        Read withLostData() {
            return new Read(result, true, nearer);
        }

        Read with(LostHistory placed) {
            return new Read(result, false, Optional.of(placed));
        }
    }

    /// `gapFrom` is the beginning of the time whose writes the cluster has given up.
    record Row(
            String name, LossState state, Read read, Kind kind, Optional<LostHistory> lost, Optional<Instant> gapFrom) {

        Row(String name, LossState state, Read read, Kind kind) {
            this(name, state, read, kind, Optional.empty(), Optional.empty());
        }

        Row leaving(LostHistory open) {
            return new Row(name, state, read, kind, Optional.of(open), gapFrom);
        }

        Row withGapFrom(Instant from) {
            return new Row(name, state, read, kind, lost, Optional.of(from));
        }

        @Override
        public String toString() {
            return state.getClass().getSimpleName() + ": " + name;
        }
    }

    static List<Row> transitions() {
        var undecided = new Read(new HistoryChecker.Undecided(), false, Optional.empty());
        var lastSeen = OPEN.fork().notBefore();
        return List.of(
                new Row("too few answers", new Intact(), undecided, Kind.UNDECIDED),
                new Row("clients write", new Intact(), CONTINUES, Kind.STAYS_INTACT),
                new Row("the disks are emptied", new Intact(), broke(NEW), Kind.LOSS_BEGINS).leaving(NEW),
                new Row(
                        "an unused cluster is founded again",
                        new Intact(),
                        broke(loss(Scene.CLUSTER, 1, 0, NOW)),
                        Kind.STAYS_INTACT),
                new Row("a restore by hand has everything", new Intact(), broke(RESTORED), Kind.NOTHING_MISSING),
                new Row("it has the lost data", new Recovered(OPEN), CONTINUES.withLostData(), Kind.STAYS_INTACT)
                        .withGapFrom(RECENTLY),
                new Row("it has other data", new Recovered(OPEN), CONTINUES, Kind.STAYS_INTACT),
                new Row("the disks are emptied", new Recovered(OPEN), broke(NEW), Kind.LOSS_BEGINS).leaving(NEW),
                new Row("too few answers", new Emptied(OPEN), undecided, Kind.UNDECIDED),
                new Row("nothing happens", new Emptied(OPEN), CONTINUES, Kind.STAYS_LOST).leaving(held(OPEN)),
                new Row("it is emptied again", new Emptied(OPEN), broke(NEW), Kind.STAYS_LOST).leaving(held(OPEN)),
                new Row(
                        "the disk returns, however late",
                        new Emptied(OLD),
                        CONTINUES.withLostData(),
                        Kind.DATA_RETURNS),
                new Row("an older disk returns", new Emptied(OPEN), CONTINUES.with(NEARER), Kind.PART_RETURNS)
                        .leaving(NEARER),
                new Row("a restore has everything", new Emptied(OPEN), CONTINUES.with(RESTORED), Kind.NOTHING_MISSING),
                new Row("clients write", new Diverged(OPEN), CONTINUES, Kind.STAYS_LOST).leaving(held(OPEN)),
                new Row("a newer disk returns", new Diverged(OPEN), CONTINUES.withLostData(), Kind.DATA_RETURNS),
                new Row(
                                "it has evidence that it never lacked",
                                new Diverged(withEvidenceAt(50, NEARER)),
                                CONTINUES.withLostData(),
                                Kind.STAYS_LOST)
                        .leaving(held(withEvidenceAt(50, NEARER))),
                new Row(
                        "all keys are written again",
                        new Diverged(OPEN.sharedUpTo(100)),
                        CONTINUES,
                        Kind.NOTHING_MISSING),
                new Row("it is emptied again", new Diverged(OPEN), broke(NEW), Kind.LOST_AGAIN)
                        .leaving(held(OPEN.repeatedAt(NOW))),
                new Row("the disk returns", new Diverged(OPEN), broke(NEW).withLostData(), Kind.DATA_RETURNS)
                        .withGapFrom(lastSeen),
                new Row("an older disk returns", new Diverged(OPEN), broke(NEW).with(NEARER), Kind.PART_RETURNS)
                        .leaving(NEARER)
                        .withGapFrom(lastSeen),
                new Row("the disk returns late", new Diverged(OLD), broke(NEW).withLostData(), Kind.RETURNS_TOO_LATE)
                        .leaving(NEW),
                new Row(
                                "an older disk returns late",
                                new Diverged(OLD),
                                broke(NEW).with(NEARER),
                                Kind.LOST_AGAIN)
                        .leaving(held(OLD.repeatedAt(NOW))));
    }

    @ParameterizedTest
    @MethodSource("transitions")
    void a_check_leads_from_one_state_to_the_next(Row row) {
        var next = follow(row.state(), row.read(), Scene.of(3));

        assertThat(next.kind()).isEqualTo(row.kind());
        assertThat(next.lost()).isEqualTo(row.lost());
        assertThat(next.trail().gap()).isEqualTo(row.gapFrom().map(from -> new DataTrail.Gap(from, NOW)));
    }

    @Test
    void each_kind_of_transition_has_a_row() {
        assertThat(transitions()).map(Row::kind).contains(Kind.values());
    }

    @Test
    void a_cluster_with_all_data_keeps_its_new_id() {
        var next = follow(new Intact(), broke(RESTORED), Scene.of(3));

        assertThat(next.trail().newIds())
                .containsExactly(new StoredTrail.NewId(
                        NOW, EARLIER_ID, Scene.CLUSTER, RESTORED.fork().notBefore()));
    }

    @Test
    void a_loss_stays_open_while_a_member_that_may_have_more_is_down() {
        assertThat(follow(new Intact(), broke(RESTORED), Scene.of(3).silent(3)).kind())
                .isEqualTo(Kind.LOSS_BEGINS);
    }

    @Test
    void the_first_write_to_an_emptied_cluster_makes_it_diverge() {
        var open = Optional.of(OPEN);

        assertThat(LossState.of(Optional.of(mark(Scene.CLUSTER, 1, NOW)), open, Optional.empty()))
                .isEqualTo(new Emptied(OPEN));
        assertThat(LossState.of(Optional.of(mark(Scene.CLUSTER, 2, NOW)), open, Optional.empty()))
                .isEqualTo(new Diverged(OPEN));
    }

    private static LossTransition follow(LossState state, Read read, Scene scene) {
        var reading = new LossReading(scene.state(), NOW, read.result(), read.servesLostData(), read.nearer(), HOLDERS);
        return LossTransition.from(state, NO_TRAIL, reading);
    }

    private static Read broke(LostHistory lost) {
        return new Read(new HistoryChecker.Broke(lost, NEXT), false, Optional.empty());
    }

    private static LostHistory held(LostHistory lost) {
        return lost.withHolders(HOLDERS);
    }

    private static LostHistory loss(ClusterId id, long had, long lastShared, Instant noticed) {
        var lastSeen = noticed.minusSeconds(10);
        return new LostHistory(
                mark(id, had, lastSeen),
                new Sighting(Scene.CLUSTER, 1, 1, noticed),
                noticed,
                HistoryBreak.Sign.LOWER_REVISION,
                new HistoryBreak.Fork(lastShared, lastShared + 1, lastSeen),
                Set.of());
    }

    private static LostHistory withEvidenceAt(long revision, LostHistory lost) {
        var mark = new HistoryMark(
                lost.mark().sighting(), 2, Set.of(), evidenceAt(revision), Optional.empty(), V2Store.OFF);
        return lost.withMark(mark);
    }

    private static HistoryMark mark(ClusterId id, long revision, Instant at) {
        var sighting = new Sighting(id, revision, revision, at);
        return new HistoryMark(sighting, 2, Set.of(), evidenceAt(revision), Optional.empty(), V2Store.OFF);
    }

    private static KeyEvidence evidenceAt(long revision) {
        return KeyEvidence.of(new StoredChange("6b", revision, revision, new TreeMap<>()));
    }
}
