package dev.quorate.etcd;

import static dev.quorate.etcd.V2WriteDetector.FULL_WAIT;
import static dev.quorate.etcd.V2WriteDetector.PROOF_TIME;
import static dev.quorate.etcd.V2WriteDetector.SHORT_WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.members.Url;
import io.grpc.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// How long an observation waits for a hidden v2 key, and that a slow report of one is not lost.
final class V2WriteDetectorTest {
    private static final Url MEMBER = new Url("http", "10.0.1.1", 2379);

    private final List<Duration> waits = new ArrayList<>();
    private Duration now = Duration.ZERO;
    private Duration reportTime = Duration.ofDays(1);
    private Optional<V2Store> known = Optional.empty();
    private boolean hasEmptyDatabase;

    private final V2WriteDetector detector = new V2WriteDetector(new Deadline.Ticker() {
        @Override
        public long nanoTime() {
            return now.toNanos();
        }
    });

    @Test
    void the_changes_of_members_in_a_repair_cost_only_short_waits() throws Exception {
        observe(8);
        now = Duration.ofMinutes(5);

        for (var index : List.of(8, 10, 10, 11, 12, 12)) {
            assertThat(observe(index)).isFalse();
        }
        assertThat(waits).containsExactly(FULL_WAIT, SHORT_WAIT, SHORT_WAIT, SHORT_WAIT);
    }

    @Test
    void a_write_that_a_short_wait_misses_is_found_when_the_proof_lapses() throws Exception {
        observe(8);
        reportTime = Duration.ofMillis(50);
        assertThat(observe(9)).isFalse();

        now = PROOF_TIME;
        assertThat(observe(9)).isTrue();
    }

    @Test
    void a_member_without_other_data_always_gets_the_full_wait() throws Exception {
        hasEmptyDatabase = true;
        observe(8);
        reportTime = Duration.ofMillis(50);

        assertThat(observe(9)).isTrue();
    }

    @Test
    void a_proof_does_not_outlast_a_restart_or_an_index_that_went_back() throws Exception {
        observe(8);
        observe(7);
        known = Optional.empty();
        observe(7);

        assertThat(waits).containsExactly(FULL_WAIT, FULL_WAIT, FULL_WAIT);
    }

    private boolean observe(long index) throws IOException, InterruptedException {
        var isWritten = detector.hasAnyWrite(MEMBER, index, known, hasEmptyDatabase, time -> {
            waits.add(time);
            return reportTime.compareTo(time) < 0;
        });
        var presence = isWritten ? DataPresence.V2_KEYS : DataPresence.NONE;
        known = Optional.of(new V2Store(presence, index, Optional.empty(), false));
        return isWritten;
    }
}
