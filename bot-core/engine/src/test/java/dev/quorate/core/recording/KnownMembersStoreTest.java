package dev.quorate.core.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.observe.access.KnownMembers;
import dev.quorate.core.observe.access.KnownMembers.Standing;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.SettableClock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class KnownMembersStoreTest {
    private static final ClusterName PROD = new ClusterName("prod");

    private final SimulatedCluster cluster =
            new SimulatedCluster(PROD, new SimulatedCluster.Size(3, 0, 1), new SettableClock(Instant.EPOCH));
    private final Inventory configured = cluster.inventory(List.of());
    private final Store store = new MemoryAuditRecord().toStore();

    @Test
    void a_standby_keeps_the_list_for_the_time_when_it_has_no_database() {
        saveInDatabase(changed(Map.of(url(3), Standing.RETIRED, url(4), Standing.MEMBER)));
        assertThat(new KnownMembersStore(store.outbox(), store.revisions()).copyToFolder(PROD))
                .isPresent();

        var withoutDatabase = new MemoryAuditRecord().toStore().outbox();
        assertThat(restore(new KnownMembersStore(withoutDatabase, store.revisions())))
                .containsExactly(url(1), url(2), url(4));
    }

    @Test
    void a_stored_list_leads_to_no_address_that_the_configuration_lacks() {
        var otherPort = new Url("http", "10.0.1.4", 22);
        saveInDatabase(changed(Map.of(url(9), Standing.MEMBER, otherPort, Standing.MEMBER)));

        assertThat(restore(new KnownMembersStore(store.outbox(), store.revisions())))
                .isEqualTo(configured.endpoints());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n\n", "%zz\n3", "no list"})
    void a_damaged_list_gives_way_to_the_configuration(String text) {
        saveInDatabase(text);

        assertThat(restore(new KnownMembersStore(store.outbox(), store.revisions())))
                .isEqualTo(configured.endpoints());
    }

    private String changed(Map<Url, Standing> changes) {
        return new KnownMembers(configured.endpoints(), 3, changes).text();
    }

    private void saveInDatabase(String text) {
        store.outbox().markDelivered("history", List.of(), Map.of("members/prod", text));
    }

    private List<Url> restore(KnownMembersStore members) {
        var reader = new ReadOnlyCluster(configured, cluster, cluster);
        members.restore(reader);
        return reader.inventory().endpoints();
    }

    private static Url url(int number) {
        return new Url("http", "10.0.1." + number, 2379);
    }
}
