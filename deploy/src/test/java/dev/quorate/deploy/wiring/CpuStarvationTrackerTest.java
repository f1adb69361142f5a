package dev.quorate.deploy.wiring;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CpuStarvationTrackerTest {
    @TempDir
    Path tasks;

    private Duration queued = Duration.ZERO;
    private Duration now = Duration.ZERO;
    private final CpuStarvationTracker lost = new CpuStarvationTracker(() -> queued);

    /// Waits for about two seconds, with each tick late by so much. Returns what that has lost.
    private Duration waits(Duration late) {
        lost.start(now);
        var before = lost.totalTimeLost(now);
        var end = now.plusSeconds(2);
        for (var due = lost.tick(now); due.compareTo(end) < 0; due = lost.tick(now)) {
            now = due.plus(late);
        }
        return lost.totalTimeLost(now).minus(before);
    }

    @Test
    void the_small_delays_of_every_machine_are_no_shortage() {
        queued = ofMillis(20);

        assertThat(waits(ofMillis(1))).isLessThan(ofMillis(200));
        assertThat(lost.recentTimeLost(now)).isZero();
    }

    @Test
    void a_process_that_stands_still_for_nine_tenths_of_the_time_loses_them() {
        assertThat(waits(ofMillis(180))).isBetween(ofMillis(1750), ofMillis(1850));
    }

    @Test
    void threads_in_the_run_queue_count_although_the_ticks_are_in_time_but_not_for_more_than_the_wait() {
        queued = ofSeconds(1);

        assertThat(waits(Duration.ZERO)).isBetween(ofMillis(1600), ofSeconds(2));
    }

    @Test
    void a_pause_counts_before_its_tick_has_come() {
        lost.start(now);

        assertThat(lost.totalTimeLost(ofSeconds(3))).isEqualTo(ofMillis(2950));
    }

    @Test
    void the_time_between_two_waits_is_not_lost_and_a_shortage_is_forgotten_after_a_minute() {
        waits(ofMillis(180));
        now = now.plusSeconds(30);

        assertThat(waits(Duration.ZERO)).isZero();
        assertThat(lost.recentTimeLost(now)).isBetween(ofMillis(1500), ofMillis(1850));
        assertThat(lost.recentTimeLost(now.plusSeconds(30))).isZero();
    }

    @Test
    void only_the_waiting_of_threads_beyond_their_running_is_a_shortage() throws IOException {
        var threads = new ThreadSchedulerStats(tasks);
        thread(1, "500 400 7\n");
        thread(2, "100 150 3\n");
        assertThat(threads.readExcessWait()).isZero();

        thread(1, "510 700 8\n");
        thread(3, "5 25 1\n");
        Files.delete(tasks.resolve("2/schedstat"));
        thread(4, "no numbers here\n");
        assertThat(threads.readExcessWait()).isEqualTo(Duration.ofNanos(290 + 20));
    }

    @Test
    void a_system_without_these_files_shows_no_shortage() {
        assertThat(new ThreadSchedulerStats(tasks.resolve("none")).readExcessWait())
                .isZero();
    }

    private void thread(int id, String schedstat) throws IOException {
        Files.writeString(Files.createDirectories(tasks.resolve("" + id)).resolve("schedstat"), schedstat);
    }
}
