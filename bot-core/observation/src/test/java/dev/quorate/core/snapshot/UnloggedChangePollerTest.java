package dev.quorate.core.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/// Both databases have the auth revision 1.
final class UnloggedChangePollerTest {
    private static final String OF_3_5 = "promoted-on-3.5.16.db";
    private static final String OF_3_6 = "history-on-3.6.17.db";

    private final SettableClock clock = new SettableClock(Instant.EPOCH);
    private String metrics = "";
    private boolean requiresLogin;
    private final UnloggedChangePoller poller =
            new UnloggedChangePoller(_ -> Metrics.parse(clock.now(), metrics), _ -> requiresLogin, clock);

    private OptionalInt countSecondsUntilNeed(String file, String version, int authRevision) {
        metrics = "etcd_server_proposals_committed_total 1\netcd_debugging_auth_revision " + authRevision
                + "\netcd_cluster_version{cluster_version=\"" + version + "\"} 1";
        var snapshot = Snapshot.of(Instant.EPOCH, "src/test/resources/etcd/" + file, 1, "", 1);
        for (var seconds = 0; seconds < 3600; seconds++) {
            if (poller.needsSnapshotAfter(snapshot)) {
                return OptionalInt.of(seconds);
            }
            clock.advance(Duration.ofSeconds(1));
        }
        return OptionalInt.empty();
    }

    @Test
    void an_unchanged_cluster_and_a_member_that_is_starting_need_no_snapshot() {
        assertThat(countSecondsUntilNeed(OF_3_6, "3.6", 1)).isEmpty();
        assertThat(countSecondsUntilNeed(OF_3_6, "3.0", 0)).isEmpty();
    }

    @Test
    void auth_enable_needs_a_snapshot_although_the_auth_revision_stays() {
        requiresLogin = true;
        assertThat(countSecondsUntilNeed(OF_3_6, "3.6", 1)).hasValue(60);
    }

    @Test
    void an_upgrade_needs_a_snapshot_within_a_minute_and_the_next_change_must_wait() {
        assertThat(countSecondsUntilNeed(OF_3_5, "3.6", 1)).hasValue(60);
        assertThat(countSecondsUntilNeed(OF_3_6, "3.6", 2)).hasValue(15 * 60 + 30);
    }
}
