package dev.quorate.core.watch.polling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.detect.Ward;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class PeerCertificateScheduleTest {
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(30);

    private final PeerCertificateSchedule schedule = new PeerCertificateSchedule();
    private Duration now = Duration.ZERO;

    private static ClusterState showing(String clientPort, String peerPort) {
        return Ward.secured()
                .withoutSsh()
                .allShow(clientPort, false)
                .showsPeers(1, peerPort)
                .seen();
    }

    private int countReads(ClusterState seen, int minutes) {
        var reads = 0;
        for (var end = now.plusMinutes(minutes); now.compareTo(end) < 0; now = now.plus(SAMPLE_INTERVAL)) {
            if (schedule.isDue(now)) {
                schedule.noteRead(now);
                reads++;
            }
            schedule.update(seen, now);
        }
        return reads;
    }

    @Test
    void a_healthy_cluster_is_read_once_an_hour() {
        assertThat(countReads(showing("good", "good"), 180)).isEqualTo(3);
    }

    @Test
    void a_certificate_that_has_called_people_is_read_at_every_sample() {
        assertThat(countReads(showing("good", "expired"), 60)).isEqualTo(120);
    }

    @Test
    void one_that_is_only_due_is_read_often_once_a_renewal_has_begun() {
        assertThat(countReads(showing("expiring", "expiring"), 15)).isPositive();
        assertThat(countReads(showing("expiring", "expiring"), 30)).isZero();
        assertThat(countReads(showing("good", "expiring"), 30)).isBetween(18, 20);
    }
}
