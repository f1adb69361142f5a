package dev.quorate.core.watch.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.watch.polling.ExpectedDisruption;
import dev.quorate.core.watch.polling.WatchEnvironment;
import dev.quorate.core.watch.polling.WatchStore;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FiringAlertStoreTest {
    private final Outbox outbox = new MemoryAuditRecord().toStore().outbox();

    private static FiringAlertStore alertsIn(Outbox store) {
        return new FiringAlertStore(
                new ClusterName("prod"),
                new WatchEnvironment(
                        seen -> seen,
                        _ -> SnapshotScheduleState.UNKNOWN,
                        _ -> List.of(),
                        _ -> List.of(),
                        _ -> ExpectedDisruption.NONE,
                        _ -> Planner.NONE,
                        (_, _) -> {},
                        new WatchStore(store),
                        new MemoryPeople(Map.of()),
                        new SettableClock(Instant.EPOCH)));
    }

    private static IncomingAlert alert(String name) {
        return new IncomingAlert(name, true, Instant.EPOCH, Map.of("alertname", name), "");
    }

    @Test
    void other_programs_leave_room_for_etcd() {
        var alerts = alertsIn(outbox);
        alerts.receive(
                IntStream.range(0, 200).mapToObj(n -> alert("Postgres" + n)).toList(), _ -> "");
        assertThat(alerts.receive(List.of(alert("etcdNoLeader")), _ -> "")).isTrue();
        assertThat(alerts.listFiring()).hasSize(51);
    }

    @Test
    void alerts_are_kept_in_memory_while_the_disk_is_full() {
        var alerts = alertsIn((Outbox) Proxy.newProxyInstance(
                Outbox.class.getClassLoader(), new Class<?>[] {Outbox.class}, (_, method, given) -> {
                    if (method.getName().equals("markDelivered")) {
                        throw new AuditRecord.StoreException("the disk is full", new IOException());
                    }
                    return method.invoke(outbox, given);
                }));
        assertThatThrownBy(() -> alerts.receive(List.of(alert("etcdNoLeader")), _ -> ""))
                .isInstanceOf(AuditRecord.StoreException.class);
        alerts.confirm(_ -> true);
        assertThat(alerts.listFiring()).singleElement().matches(FiringAlert::confirmed);
    }
}
