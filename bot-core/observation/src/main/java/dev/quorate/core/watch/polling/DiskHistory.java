package dev.quorate.core.watch.polling;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.port.store.AuditRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The last readings of one cluster's disks. They are stored, or each restart of the bot would end a forecast.

public final class DiskHistory {
    private static final Logger LOG = LoggerFactory.getLogger(DiskHistory.class);

    /// A day of hourly checks, so that a daily rotation of logs is among them.
    private static final int MAX_READINGS = 25;

    private static final Duration RETENTION = Duration.ofDays(7);

    private final String storeKey;
    private final WatchStore store;
    private volatile Optional<List<Past.DiskReading>> readings = Optional.empty();

    public DiskHistory(ClusterName cluster, WatchStore store) {
        this.storeKey = "disks/" + cluster;
        this.store = store;
    }

    /// The oldest first. There are none before the first check of the hosts.
    public List<Past.DiskReading> readings() {
        return readings.orElse(List.of());
    }

    /// The check after a restart of the bot may come too soon to show any growth, so readings are `minGap` apart.
    void add(ClusterState seen, Duration minGap) {
        var all = new ArrayList<>(readings.orElseGet(this::load));
        all.removeIf(
                old -> !old.at().isBefore(seen.at()) || old.at().plus(RETENTION).isBefore(seen.at()));
        seen.exam()
                .hosts()
                .forEach((host, exam) -> exam.disks().forEach(disk -> {
                    var own = all.stream()
                            .filter(old ->
                                    old.host().equals(host) && old.mountPoint().equals(disk.mountPoint()))
                            .toList();
                    if (!own.isEmpty() && own.getLast().at().plus(minGap).isAfter(seen.at())) {
                        return;
                    }
                    all.removeAll(own.subList(0, Math.max(0, own.size() - MAX_READINGS + 1)));
                    all.add(new Past.DiskReading(
                            seen.at(), host, disk.mountPoint(), disk.freeBytes(), disk.usedPercent()));
                }));
        readings = Optional.of(List.copyOf(all));
        try {
            store.write(storeKey, all.stream().map(DiskHistory::toRow).toList());
        } catch (AuditRecord.StoreException e) {
            LOG.warn("the readings of {} are not stored: {}", storeKey, e.getMessage());
        }
    }

    private List<Past.DiskReading> load() {
        try {
            return store.read(storeKey).stream().map(DiskHistory::fromRow).toList();
        } catch (AuditRecord.StoreException e) {
            LOG.warn("the readings of {} begin anew: {}", storeKey, e.getMessage());
            return List.of();
        }
    }

    private static List<String> toRow(Past.DiskReading reading) {
        return List.of(
                reading.at().toString(),
                reading.host().value(),
                reading.mountPoint(),
                Long.toString(reading.freeBytes()),
                Integer.toString(reading.usedPercent()));
    }

    private static Past.DiskReading fromRow(List<String> row) {
        return new Past.DiskReading(
                Instant.parse(row.get(0)),
                new Address(row.get(1)),
                row.get(2),
                Long.parseLong(row.get(3)),
                Integer.parseInt(row.get(4)));
    }
}
