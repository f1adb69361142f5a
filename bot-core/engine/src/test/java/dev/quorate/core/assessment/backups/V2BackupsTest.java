package dev.quorate.core.assessment.backups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.planning.ClusterIdGuard;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The ids are those that `etcdctl backup` of 2.3.8 wrote five seconds after the time in that name.
class V2BackupsTest {
    private static final String NAME = "backup.quorate-20270103T113726Z";
    private static final Address HOST = new Address("10.0.1.2");
    private static final long BACKUP_MEMBER = 0xa2db5725fd01L;

    private static ClusterState observe(long member, long cluster, String... entries) {
        var now = Instant.parse("2027-01-04T03:00:00Z");
        var wal = new WalIdentity(new MemberId(member), new ClusterId(cluster));
        var data = HostView.DataDirectory.of("/var/lib/etcd2", true, "700", "etcd", List.of(entries), Optional.of(wal));
        var facts = new HostView.Facts(
                "machine",
                "boot",
                "node2",
                Duration.ZERO,
                new HostView.Nobody(""),
                Optional.of(data),
                0,
                0,
                Optional.empty(),
                List.of(),
                Symptoms.NONE,
                Map.of(),
                DependentUnits.NONE);
        var host = new HostView.Reached(HOST, new Evidence(now, "ssh", Duration.ZERO), facts);
        return ClusterState.of(new ClusterName("lab"), now, List.of(), List.of(host), List.of())
                .withLineage(Lineage.of(new ClusterId(0x782fbe81b144ccdcL)));
    }

    @Test
    void the_new_ids_of_its_own_backup_are_accepted() {
        var seen = observe(BACKUP_MEMBER, BACKUP_MEMBER + 1, "member", NAME, NAME + ".sha256");
        assertThat(new V2Backups(seen).findRestoredOn(HOST).orElseThrow())
                .isBetween(Instant.parse("2027-01-03T11:37:31Z"), Instant.parse("2027-01-03T11:37:32Z"));
        assertThat(ClusterIdGuard.findRefusal(seen)).isEmpty();
    }

    @Test
    void a_backup_of_another_day_or_the_log_of_another_cluster_is_refused() {
        var weekEarlier = BACKUP_MEMBER - (Duration.ofDays(7).toMillis() << Byte.SIZE);
        assertThat(ClusterIdGuard.findRefusal(observe(weekEarlier, weekEarlier + 1, "member", NAME, NAME + ".sha256")))
                .isPresent();
        assertThat(ClusterIdGuard.findRefusal(observe(7, BACKUP_MEMBER + 1, "member", NAME, NAME + ".sha256")))
                .isPresent();
    }

    @Test
    void an_unfinished_backup_and_a_name_without_a_time_are_not_listed() {
        var seen = observe(7, 8, NAME, "backup.quorate-old", "backup.quorate-old.sha256");
        assertThat(new V2Backups(seen).listOwn()).isEmpty();
    }
}
