package dev.quorate.core.changelog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// In these logs a file has 100 bytes, and the minute of each change is its revision unless a test shifts it.
final class ChangeLogCatalogTest {
    private static final Instant START = Instant.parse("2026-12-30T00:00:00Z");
    private static final ClusterId CLUSTER = new ClusterId(7);

    private static final long WEEK = 7 * 24 * 60;
    private static final long MONTH = 30 * 24 * 60;

    private final NavigableMap<ChangeLogFile, Long> files = new TreeMap<>(ChangeLogFile.OLDEST_FIRST);
    private final List<Snapshot> snapshots = new ArrayList<>();

    private static Instant minute(long minute) {
        return START.plusSeconds(60 * minute);
    }

    /// Logs the revisions after `start` in files of ten.
    private void log(LogTimeline.StartReason reason, long start, long end, long shift) {
        var timeline = new LogTimeline(start + shift, minute(start + shift), CLUSTER, reason);
        for (var first = start + 1; first < end; first += 10) {
            files.put(
                    new ChangeLogFile(timeline, first, first + 9, minute(first + shift), minute(first + 9 + shift)),
                    100L);
        }
    }

    private void snapshot(long revision, long shift) {
        snapshots.addFirst(Snapshot.of(minute(revision + shift), "s" + (revision + shift), 1, "", revision)
                .withProvenance(Provenance.by(Provenance.Maker.SCHEDULE).from(CLUSTER)));
    }

    private ChangeLogCatalog catalog() {
        return new ChangeLogCatalog(files, snapshots, List.of());
    }

    private List<String> spans() {
        return catalog().stretches().stream()
                .flatMap(stretch -> stretch.toSpan(false).stream())
                .map(span -> span.first().revision() + "-" + span.last().revision() + " "
                        + span.snapshots().stream().map(Snapshot::fileName).toList())
                .toList();
    }

    private List<Long> expired(long maxBytes, long minute) {
        return catalog().findExpired(maxBytes, new SettableClock(minute(minute))).stream()
                .map(ChangeLogFile::last)
                .toList();
    }

    @Test
    void a_missing_file_ends_a_span_and_the_next_begins_with_a_snapshot() {
        log(LogTimeline.StartReason.FIRST, 0, 60, 0);
        files.keySet().removeIf(file -> file.last() == 30);
        snapshot(5, 0);
        snapshot(25, 0);
        snapshot(45, 0);

        assertThat(spans()).containsExactly("5-20 [s5]", "45-60 [s45]");
        assertThat(catalog().listInterruptions((_, _) -> false))
                .extracting(ChangeLogState.Interruption::cause)
                .containsExactly(ChangeLogState.Cause.DAMAGE);
    }

    @Test
    void after_a_rollback_no_snapshot_starts_a_replay_of_the_other_history() {
        log(LogTimeline.StartReason.FIRST, 0, 60, 0);
        snapshot(5, 0);
        snapshot(35, 0);
        log(LogTimeline.StartReason.BREAK, 20, 50, 40);
        snapshot(20, 40);

        assertThat(spans()).containsExactly("5-60 [s35, s5]", "20-50 [s60]");
    }

    @Test
    void a_bot_that_leads_again_is_not_cut_short_by_the_log_of_the_one_that_stood_in() {
        log(LogTimeline.StartReason.FIRST, 0, 60, 0);
        snapshot(5, 0);
        log(LogTimeline.StartReason.FIRST, 20, 30, 0);
        snapshot(21, 0);

        assertThat(spans()).containsExactly("5-60 [s21, s5]");
        assertThat(catalog().listInterruptions((_, _) -> false)).isEmpty();
    }

    @Test
    void retention_follows_the_snapshots_and_no_limit_takes_what_follows_the_newest() {
        log(LogTimeline.StartReason.FIRST, 0, 60, 0);
        snapshot(20, 0);
        snapshot(45, 0);

        assertThat(expired(1000, 60)).containsExactly(10L);
        assertThat(expired(400, 60)).containsExactly(10L, 20L);
        assertThat(expired(0, 60)).containsExactly(10L, 20L, 30L, 40L);
        assertThat(expired(1000, 100_000)).containsExactly(10L, 20L, 30L, 40L);
    }

    @Test
    void the_log_of_a_wiped_cluster_does_not_push_out_that_of_the_lost_data() {
        log(LogTimeline.StartReason.FIRST, 100, 130, 0);
        snapshot(105, 0);
        log(LogTimeline.StartReason.BREAK, 0, 40, 140);

        assertThat(expired(0, 200)).containsExactly(10L, 20L, 30L);
    }

    @Test
    void a_log_that_stopped_at_its_limit_makes_room_once_a_later_snapshot_has_its_changes() {
        log(LogTimeline.StartReason.FIRST, 0, 40, 0);
        snapshot(5, 0);
        assertThat(expired(200, 90)).isEmpty();

        snapshot(90, 0);
        assertThat(expired(200, 90)).as("before its test").isEmpty();
        assertThat(expired(200, 100)).as("if no test comes").containsExactly(10L, 20L);
        noteOnNewest(known -> known.provenBy(new Proof(
                Proof.Kind.RESTORED,
                minute(90),
                "",
                OptionalLong.empty(),
                OptionalLong.empty(),
                OptionalLong.empty())));
        assertThat(expired(200, 90)).containsExactly(10L, 20L);
    }

    private void noteOnNewest(UnaryOperator<Provenance> change) {
        snapshots.set(
                0,
                snapshots
                        .getFirst()
                        .withProvenance(change.apply(snapshots.getFirst().provenance())));
    }

    private void prune(long maxBytes, long minute) {
        catalog().findExpired(maxBytes, new SettableClock(minute(minute))).forEach(files::remove);
    }

    @Test
    void the_end_of_a_lost_history_outlasts_the_snapshots_of_the_wiped_cluster() {
        log(LogTimeline.StartReason.FIRST, 0, 30, 0);
        snapshot(5, 0);
        noteOnNewest(known -> known.heldBecause("the revision fell"));
        log(LogTimeline.StartReason.BREAK, 0, 200, 40);
        snapshot(185, 40);

        prune(500, 240);

        assertThat(spans()).containsExactly("5-30 [s5]", "185-200 [s225]");
        assertThat(expired(200, 240)).as("too large to hold").containsExactly(30L);
        assertThat(expired(500, 100_000)).as("too old").containsExactly(10L, 20L, 30L);
    }

    @Test
    void the_changes_up_to_a_loss_of_keys_stay_and_only_a_hole_elsewhere_is_damage() {
        log(LogTimeline.StartReason.FIRST, 0, 200, 0);
        snapshot(5, 0);
        noteOnNewest(known -> known.heldBecause("keys", Optional.of(new Provenance.KeysLost(25, minute(25)))));
        snapshot(185, 0);

        prune(500, 200);

        assertThat(spans()).containsExactly("5-30 [s5]", "185-200 [s185]");
        assertThat(catalog().listInterruptions((_, _) -> false)).isEmpty();
        files.keySet().removeIf(file -> file.last() == 30);
        assertThat(catalog().listInterruptions((_, _) -> false)).hasSize(1);
    }

    @Test
    void a_snapshot_from_after_a_rollback_does_not_join_the_old_history_when_its_files_expire() {
        log(LogTimeline.StartReason.FIRST, 0, 60, 0);
        snapshot(35, 0);
        log(LogTimeline.StartReason.BREAK, 40, 70, 20);
        snapshot(41, 20);
        files.keySet().removeIf(file -> file.to().equals(minute(70)));

        assertThat(spans()).containsExactly("35-60 [s35]");
    }

    @Test
    void a_restore_keeps_the_earlier_changes_for_another_week() {
        log(LogTimeline.StartReason.FIRST, 0, 30, 0);
        snapshot(5, 0);
        snapshot(25, 0);
        var day = Duration.ofDays(1).toMinutes();
        var restored = new LogTimeline(6 * day, minute(6 * day), new ClusterId(8), LogTimeline.StartReason.BREAK);
        files.put(new ChangeLogFile(restored, 1001, 1010, minute(6 * day), minute(6 * day + 10)), 100L);
        snapshots.addFirst(Snapshot.of(minute(6 * day + 1), "restored", 1, "", 1001)
                .withProvenance(Provenance.by(Provenance.Maker.SCHEDULE).from(new ClusterId(8))));

        assertThat(expired(1000, 13 * day - 1)).isEmpty();
        assertThat(expired(300, 12 * day)).as("the size still counts").containsExactly(10L);
        assertThat(expired(1000, 13 * day + 1)).containsExactly(10L, 20L, 30L);
    }

    /// Gives the file that ends with this revision the dates of a wrong clock.
    private void misdate(long last, long minutes) {
        var file = files.keySet().stream()
                .filter(one -> one.last() == last)
                .findFirst()
                .orElseThrow();
        files.remove(file);
        var by = Duration.ofMinutes(minutes);
        files.put(
                new ChangeLogFile(
                        file.timeline(),
                        file.first(),
                        last,
                        file.from().plus(by),
                        file.to().plus(by)),
                100L);
    }

    @ParameterizedTest
    @ValueSource(longs = {MONTH, -MONTH})
    void a_misdated_file_expires_with_its_neighbors(long error) {
        log(LogTimeline.StartReason.FIRST, 0, 60, 0);
        snapshot(5, 0);
        snapshot(55, 0);
        noteOnNewest(known -> known.provenBy(new Proof(
                Proof.Kind.RESTORED,
                minute(55),
                "",
                OptionalLong.empty(),
                OptionalLong.empty(),
                OptionalLong.empty())));
        misdate(30, error);

        assertThat(expired(1000, 60)).isEmpty();
        assertThat(expired(1000, WEEK + 15)).containsExactly(10L);
        assertThat(expired(1000, WEEK + 45)).containsExactly(10L, 20L, 30L, 40L);
    }

    @ParameterizedTest
    @ValueSource(longs = {MONTH, -MONTH})
    void a_time_is_looked_for_in_its_own_file_and_not_in_a_misdated_one(long error) {
        log(LogTimeline.StartReason.FIRST, 0, 60, 0);
        snapshot(0, 0);
        misdate(30, error);
        var stretch = catalog().stretches().getFirst();

        assertThat(stretch.listFilesAround(minute(0)))
                .extracting(ChangeLogFile::last)
                .containsExactly(10L);
        assertThat(stretch.listFilesAround(minute(15)))
                .extracting(ChangeLogFile::last)
                .containsExactly(20L);
        assertThat(stretch.listFilesAround(minute(45)))
                .extracting(ChangeLogFile::last)
                .containsExactly(50L);
    }

    @Test
    void a_snapshot_of_a_clock_that_is_behind_does_not_make_the_earlier_log_useless() {
        files.put(ChangeLogFile.marker(timelineFrom(-2 * MONTH), 0, minute(0)), 0L);
        for (var first = 1; first < 60; first += 10) {
            files.put(
                    new ChangeLogFile(timelineFrom(-2 * MONTH), first, first + 9, minute(first), minute(first + 9)),
                    1L);
        }
        snapshot(0, 0);
        snapshot(55, -MONTH);
        noteOnNewest(known -> known.provenBy(new Proof(
                Proof.Kind.RESTORED,
                minute(55),
                "",
                OptionalLong.empty(),
                OptionalLong.empty(),
                OptionalLong.empty())));
        misdate(60, -MONTH);

        assertThat(expired(1000, 60 - MONTH)).isEmpty();
    }

    private static LogTimeline timelineFrom(long minute) {
        return new LogTimeline(1, minute(minute), CLUSTER, LogTimeline.StartReason.FIRST);
    }

    @Test
    void a_timeline_that_began_while_the_clock_was_ahead_takes_the_later_snapshots() {
        files.put(ChangeLogFile.marker(timelineFrom(MONTH), 0, minute(MONTH)), 0L);
        files.put(new ChangeLogFile(timelineFrom(MONTH), 1, 10, minute(1), minute(10)), 100L);
        snapshot(0, MONTH);
        snapshot(5, 0);

        assertThat(spans()).containsExactly("5-10 [s5]");
    }

    @Test
    void a_timeline_that_began_while_the_clock_was_behind_does_not_claim_the_time_of_the_one_before() {
        log(LogTimeline.StartReason.FIRST, 0, 30, 0);
        snapshot(5, 0);
        var later = new LogTimeline(1, minute(40 - MONTH), CLUSTER, LogTimeline.StartReason.GAP);
        files.put(new ChangeLogFile(later, 41, 50, minute(41 - MONTH), minute(50)), 100L);
        snapshot(41, -MONTH);
        snapshot(45, 0);

        assertThat(spans()).containsExactly("5-30 [s5]", "45-50 [s45]");
        assertThat(expired(1000, 60)).isEmpty();
    }
}
