package dev.quorate.core.changelog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.KeyChange;
import dev.quorate.core.testing.SettableClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The recorder over members in memory, for the faults that a real etcd does not show on demand.
final class ChangeRecorderTest {
    private static final ClusterId CLUSTER = new ClusterId(7);

    @TempDir
    Path home;

    private final SettableClock clock = new SettableClock(Instant.parse("2026-12-30T03:00:00Z"));
    private final List<KeyChange> history = new ArrayList<>();
    private final List<FakeMember> members = List.of(new FakeMember(), new FakeMember());
    private boolean isDiskFull;
    private final List<Long> requests = new ArrayList<>();
    private long oversizedRevision;
    private long fileBytes = 1000;
    private int leaseQuestions;
    private ChangeRecorder recorder;

    private final class FakeMember {
        private List<KeyChange> changes = history;
        private ClusterId cluster = CLUSTER;
        private boolean isMute;
        private boolean isDown;
        private boolean refuses;

        long revision() {
            return changes.isEmpty() ? 1 : changes.getLast().revision();
        }
    }

    private final class FakeWatch implements ChangeWatch {
        private final FakeMember member;
        private final long revision;
        private int sent;

        FakeWatch(FakeMember member) throws IOException {
            this.member = member;
            requireUp();
            revision = member.revision();
        }

        private void requireUp() throws IOException {
            if (member.isDown) {
                throw new IOException("connection refused");
            }
        }

        @Override
        public ClusterId cluster() {
            return member.cluster;
        }

        @Override
        public long revision() {
            return revision;
        }

        @Override
        public Shared compareWith(KeyChange change) {
            return member.changes.contains(change) ? Shared.YES : Shared.NO;
        }

        @Override
        public void start(long from) {
            requests.add(from);
            sent = (int)
                    member.changes.stream().filter(one -> one.revision() < from).count();
        }

        @Override
        public List<KeyChange> poll() throws IOException {
            requireUp();
            var next = List.copyOf(member.changes.subList(sent, member.isMute ? sent : member.changes.size()));
            if (member.refuses) {
                throw new Refused("permission denied");
            }
            if (next.stream().anyMatch(one -> one.revision() == oversizedRevision)) {
                throw new TooLarge("too large");
            }
            sent += next.size();
            return next;
        }

        @Override
        public OptionalLong pollRevision() {
            return OptionalLong.of(member.revision());
        }

        @Override
        public Future<Long> readLeaseTtl(long lease) {
            leaseQuestions++;
            return CompletableFuture.completedFuture(lease + 100);
        }

        @Override
        public void close() {}
    }

    @BeforeEach
    void start() {
        recorder = createRecorder();
        pass(1);
    }

    private ChangeRecorder createRecorder() {
        var endpoints = List.of(new Url("http", "127.0.0.1", 1), new Url("http", "127.0.0.1", 2));
        Cancellation spaceGuard = () -> {
            if (isDiskFull) {
                throw new IOException("the disk is full");
            }
        };
        return new ChangeRecorder(
                new ChangeRecorder.Surroundings(
                        () -> endpoints,
                        url -> new FakeWatch(members.get(url.port() - 1)),
                        CLUSTER::equals,
                        (_, _) -> false,
                        fileBytes,
                        spaceGuard),
                new ChangeLogFolder(home),
                clock);
    }

    private void pass(int seconds) {
        for (var second = 0; second < seconds; second++) {
            var _ = recorder.runPass();
            clock.advance(Duration.ofSeconds(1));
        }
    }

    private void write(int count) {
        for (var at = 0; at < count; at++) {
            history.add(Changes.put(members.getLast().revision() + 1, "/key", history.size() + 1L, 0));
        }
    }

    private List<ChangeRecord.Received> readLog() throws IOException {
        recorder.seal();
        var folder = new ChangeLogFolder(home);
        var found = new ArrayList<ChangeRecord.Received>();
        try (var reader = new ChangeLogReader(
                folder.list().keySet().stream().map(folder::pathOf).toList(), 0, Cancellation.NEVER)) {
            for (var next = reader.nextChange(); next.isPresent(); next = reader.nextChange()) {
                found.add(next.get());
            }
        }
        return found;
    }

    private void assertOneTimelineWithEverything() throws IOException {
        assertThat(readLog()).extracting(ChangeRecord.Received::change).isEqualTo(history);
        assertThat(new ChangeLogFolder(home).list().keySet())
                .allMatch(file -> file.timeline().reason() == LogTimeline.StartReason.FIRST);
    }

    private List<LogTimeline.StartReason> listTimelines() throws IOException {
        return new ChangeLogFolder(home)
                .list().keySet().stream()
                        .map(ChangeLogFile::timeline)
                        .distinct()
                        .map(LogTimeline::reason)
                        .toList();
    }

    private void assertOneGapAndRequests(Long... from) throws IOException {
        assertThat(listTimelines()).containsExactly(LogTimeline.StartReason.FIRST, LogTimeline.StartReason.GAP);
        assertThat(requests).containsExactly(from);
    }

    private void restart() {
        recorder.stop();
        recorder = createRecorder();
    }

    @Test
    void a_message_beyond_the_limit_is_asked_of_no_other_member_and_not_after_a_restart() throws IOException {
        oversizedRevision = 2;
        write(1);
        pass(3);
        restart();
        write(1);
        pass(2);

        assertOneGapAndRequests(2L, 3L, 3L);
        assertThat(readLog()).hasSize(1);
    }

    @Test
    void a_revision_that_would_fill_the_log_becomes_a_gap() throws IOException {
        history.addAll(Changes.deletion(2, 500));
        pass(3);

        assertOneGapAndRequests(2L, 3L);
    }

    @Test
    void a_backlog_is_fetched_up_to_the_limit_and_never_asked_for_beyond_it() throws IOException {
        fileBytes = 1 << 20;
        restart();
        write(20_000);
        pass(2);
        assertOneTimelineWithEverything();

        restart();
        write(20_001);
        pass(2);

        assertOneGapAndRequests(2L, 2L, 40_003L);
    }

    @Test
    void the_backlog_of_a_cluster_with_large_writes_is_given_up_sooner() throws IOException {
        fileBytes = 4 << 20;
        restart();
        LongStream.range(2, 102).forEach(at -> history.add(Changes.put(at, "k".repeat(20_000), at, 0)));
        pass(1);
        restart();
        write(4000);
        pass(1);

        assertOneGapAndRequests(2L, 2L, 4102L);
    }

    @Test
    void a_watch_that_falls_far_behind_is_ended() throws IOException {
        members.getFirst().isMute = true;
        write(20_001);
        pass(3);

        assertOneGapAndRequests(2L, 20_003L);
    }

    @Test
    void a_burst_of_a_minute_makes_one_gap_which_ends_seconds_after_it() throws IOException {
        for (var burst = 1; burst <= 3; burst++) {
            flood(60);
            assertThat(listTimelines()).as("no timeline begins during a burst").hasSize(burst);

            pass(4);
            assertThat(recorder.progress().failure()).isEmpty();
            assertThat(listTimelines()).hasSize(burst + 1);
        }
    }

    @Test
    void a_cluster_that_stays_busy_gets_a_new_timeline_after_ten_minutes() throws IOException {
        flood(9 * 60);
        assertThat(listTimelines()).hasSize(1);

        flood(90);
        assertThat(listTimelines()).hasSize(2);
    }

    /// Raises the revision by 14,000 a second, of which no member sends any.
    private void flood(int seconds) {
        members.forEach(member -> member.isMute = true);
        for (var second = 0; second < seconds; second++) {
            history.add(Changes.put(members.getLast().revision() + 14_000, "/key", history.size() + 1L, 0));
            pass(1);
        }
        members.forEach(member -> member.isMute = false);
    }

    @Test
    void a_backlog_that_one_member_could_not_send_is_not_asked_of_the_next() throws IOException {
        restart();
        members.getFirst().isMute = true;
        write(1);
        pass(65);

        assertOneGapAndRequests(2L, 2L, 3L);
    }

    @Test
    void a_refused_watch_gives_up_nothing() throws IOException {
        members.forEach(member -> member.refuses = true);
        write(3);
        pass(10);
        members.forEach(member -> member.refuses = false);
        pass(2);

        assertOneTimelineWithEverything();
    }

    @Test
    void a_skipped_backlog_does_not_hide_another_history() throws IOException {
        write(1);
        pass(1);
        restart();
        history.set(0, Changes.put(2, "/other", 1, 0));
        write(20_001);
        pass(1);

        assertThat(listTimelines()).containsExactly(LogTimeline.StartReason.FIRST, LogTimeline.StartReason.BREAK);
    }

    @Test
    void lasting_overload_makes_ever_fewer_gaps_and_the_log_goes_on_afterwards() throws IOException {
        for (var second = 0; second < 1800; second++) {
            write(1);
            oversizedRevision = history.getLast().revision();
            pass(1);
        }
        assertThat(listTimelines())
                .as("the first, and gaps after 0, 1, 2, 3, 4, 5, 10 and 20 minutes")
                .hasSize(9);

        pass(10);
        write(1);
        pass(1);

        assertThat(readLog()).hasSize(1);
    }

    @Test
    void a_member_that_answers_and_sends_nothing_is_left_and_what_it_held_back_is_marked_as_late() throws IOException {
        write(2);
        pass(2);
        members.getFirst().isMute = true;
        write(3);
        pass(65);

        assertOneTimelineWithEverything();
        assertThat(readLog()).extracting(ChangeRecord.Received::isLate).containsExactly(false, false, true, true, true);
    }

    @Test
    void one_member_with_another_history_breaks_nothing_while_another_continues_the_log() throws IOException {
        write(3);
        pass(2);
        recorder.stop();
        members.getLast().changes = LongStream.range(2, 9)
                .mapToObj(at -> Changes.put(at, "/other", at, 0))
                .toList();
        history.add(Changes.put(5, "/key", 4, 0));
        pass(5);

        assertOneTimelineWithEverything();
    }

    @Test
    void a_cluster_that_is_not_expected_gets_no_timeline() throws IOException {
        write(3);
        pass(2);
        members.getFirst().isDown = true;
        members.getLast().cluster = new ClusterId(8);
        pass(5);

        assertThat(recorder.progress().failure().orElseThrow()).hasMessageContaining("which I do not expect");
        assertOneTimelineWithEverything();
    }

    @Test
    void a_full_disk_costs_only_the_end_and_the_log_catches_up_afterwards() throws IOException {
        write(3);
        pass(1);
        isDiskFull = true;
        write(100);
        pass(3);
        assertThat(recorder.progress().failure().orElseThrow()).hasMessage("the disk is full");
        var kept = readLog().stream().map(ChangeRecord.Received::change).toList();
        assertThat(kept).hasSizeBetween(3, 99).isEqualTo(history.subList(0, kept.size()));

        isDiskFull = false;
        pass(2);

        assertOneTimelineWithEverything();
    }

    @Test
    void half_a_revision_is_never_sealed_and_comes_again_from_another_member() throws IOException {
        write(1);
        var deletion = Changes.deletion(3, 60);
        history.addAll(deletion.subList(0, 40));
        pass(1);
        members.getFirst().isDown = true;
        pass(1);
        assertThat(readLog()).hasSize(1);

        history.addAll(deletion.subList(40, 60));
        pass(2);

        assertOneTimelineWithEverything();
        assertThat(recorder.progress().deletions())
                .extracting(ChangeLogState.Deletion::keys)
                .containsExactly(60L);
    }

    @Test
    void a_restore_that_comes_before_the_first_pass_reads_what_a_crash_has_left_open() throws IOException {
        write(3);
        pass(1);

        recorder = createRecorder();

        assertOneTimelineWithEverything();
    }

    @Test
    void a_file_is_sealed_in_time_to_be_off_site_within_a_minute() throws IOException {
        write(1);
        pass(31);

        assertThat(new ChangeLogFolder(home).list().lastKey().last()).isEqualTo(2);
    }

    @Test
    void each_lease_is_asked_for_once_and_at_most_a_hundred_in_a_second() {
        LongStream.range(0, 2000).forEach(at -> history.add(Changes.put(at + 2, "/key", at + 1, at % 1000 + 1)));
        pass(3);
        assertThat(leaseQuestions).isBetween(100, 300);

        pass(30);
        assertThat(leaseQuestions).isEqualTo(1000);
    }
}
