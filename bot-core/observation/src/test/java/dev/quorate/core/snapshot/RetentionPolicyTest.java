package dev.quorate.core.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.snapshots.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RetentionPolicyTest {
    private static Snapshot at(Instant time) {
        return Snapshot.of(time, time.toString(), 1, "", 1);
    }

    @Test
    void days_without_a_snapshot_do_not_count_and_a_wrong_date_takes_one_place() {
        var all = Stream.of(
                        "2026-03-09T18",
                        "2030-01-01T00",
                        "2026-03-09T06",
                        "2026-02-01T23",
                        "2026-02-01T01",
                        "2031-01-01T00")
                .map(hour -> at(Instant.parse(hour + ":00:00Z")))
                .toList();
        assertThat(new RetentionPolicy(0, 0, 3, 0, 0, 0).select(all))
                .containsExactly(all.get(0), all.get(1), all.get(3));
    }

    @Test
    void the_oldest_snapshot_gets_as_old_as_foretold() {
        var policy = new RetentionPolicy(0, 24, 7, 4, 0, 0);
        var every = Duration.ofHours(6);
        var kept = new ArrayList<Snapshot>();
        var oldest = 0L;
        for (var count = 0; count < 300; count++) {
            var now = Instant.EPOCH.plus(every.multipliedBy(count));
            kept.addFirst(at(now));
            oldest = Math.max(oldest, Duration.between(kept.getLast().at(), now).toHours());
            kept.retainAll(policy.select(kept));
        }
        assertThat(policy.maxAge(every)).hasHours(oldest);
    }
}
