package dev.quorate.core.changelog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ChangeLogState;
import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.Provenance;
import dev.quorate.core.cluster.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// In these logs a file has 100 bytes, and the minute of each change is its revision unless a test shifts it.
final class ChangeLogCatalogTest {
    private static final Instant START = Instant.parse("2026-12-30T00:00:00Z");
    private static final ClusterId CLUSTER = new ClusterId(7);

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
        snapshots.addFirst(new Snapshot(minute(revision + shift), "s" + (revision + shift), 1, "", revision)
                .with(Provenance.by(Provenance.Maker.SCHEDULE).from(CLUSTER)));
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
        return catalog().findExpired(maxBytes, minute(minute)).stream()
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
        assertThat(expired(200, 90)).containsExactly(10L, 20L);
    }
}
