package dev.quorate.core.detect;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Alarm;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.Copy;
import dev.quorate.core.cluster.DatabaseEnd;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.EtcdCommand;
import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.HostView.DataDirectory;
import dev.quorate.core.cluster.HostView.UnitFacts;
import dev.quorate.core.cluster.StartRequest;
import dev.quorate.core.cluster.StartTrial;
import dev.quorate.core.cluster.StartTrial.Lack;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds a quota in the settings on disk that the member's database already fills. etcd starts with it, and at the next
/// write raises the alarm NOSPACE, which stops writes on all members.
record NextQuota(ExaminedHost host, UnitFacts unit) {

    /// The database that the member will have.
    private record Database(long bytes, List<Alarm> alarms) {}

    /// Returns nothing where the alarm is raised already: the start then changes nothing, and may be part of the cure.
    Optional<Lack> exceededBy(StartRequest start) {
        var quota = unit.quota();
        return database(start)
                .filter(_ -> isQuotaKnown())
                .filter(database -> database.bytes() >= quota && quota < start.fullAt())
                .filter(database -> start.fullAt() != Long.MAX_VALUE
                        || database.alarms().stream().noneMatch(alarm -> alarm.kind() == Alarm.Kind.NOSPACE))
                .map(database -> new Lack(
                        StartTrial.Kind.SETTING,
                        "the database has " + Figures.bytes(database.bytes())
                                + ", and the quota in its settings is only " + Figures.bytes(quota),
                        "On " + host.address() + ", raise quota-backend-bytes to at least " + 2 * database.bytes()
                                + " in " + new HostCures(host).settings()
                                + (unit.isPod() ? "." : ". Then run `systemctl daemon-reload`.")));
    }

    /// A wrapper script or an image may set a quota that the unit does not show.
    private boolean isQuotaKnown() {
        return unit.setting("ETCD_QUOTA_BACKEND_BYTES").isPresent()
                || (EtcdCommand.of(unit).isPresent()
                        && unit.container()
                                .filter(container -> !container.unread().isEmpty())
                                .isEmpty());
    }

    private Optional<Database> database(StartRequest start) {
        var seen = host.seen();
        if (start.pending().snapshot().isPresent()) {
            return seen.snapshots().stream()
                    .filter(snapshot -> start.pending().snapshot().get().equals(snapshot.path()))
                    .map(snapshot -> new Database(snapshot.bytes(), snapshot.alarms()))
                    .findFirst();
        }
        // A new member gets the database of whichever member leads.
        var sources = start.kind() == StartRequest.Kind.NEW_MEMBER
                ? seen.addresses().stream()
                        .filter(other -> !other.equals(host.address())
                                && !start.givenUp().contains(other)
                                && (host.quorum().isEmpty()
                                        || !start.givenUp().isEmpty()
                                        || answer(other).isPresent()))
                : Stream.of(host.address());
        return sources.flatMap(source -> databaseOn(source).stream()).max(Comparator.comparingLong(Database::bytes));
    }

    private Optional<Database> databaseOn(Address source) {
        return answer(source)
                .map(view -> view.status().dbBytes())
                .or(() -> stored(source).map(DatabaseEnd::bytes))
                .map(bytes -> new Database(bytes, alarms()));
    }

    /// Without a quorum, the furthest copy tells the alarms, since a member that was down has missed their end. Where
    /// that copy is in use and was not read, the member's own alarms count if it is as full.
    private List<Alarm> alarms() {
        var seen = host.seen();
        var furthest = Copy.furthestFirst(seen.addresses(), other -> Copy.on(other, seen))
                .getFirst();
        var isAsFull = answer(furthest)
                .filter(view -> view.status().dbBytes() >= unit.quota())
                .isPresent();
        return host.quorum()
                .map(ClusterHealth.Clear::alarms)
                .or(() -> stored(furthest)
                        .or(() -> stored(host.address()).filter(_ -> isAsFull))
                        .map(DatabaseEnd::alarms))
                .orElse(List.of());
    }

    private Optional<DatabaseEnd> stored(Address source) {
        return host.seen().facts(source).flatMap(HostView.Facts::data).flatMap(DataDirectory::database);
    }

    private Optional<EndpointView.Answered> answer(Address source) {
        return host.seen().answered().stream()
                .filter(view -> view.endpoint().address().equals(source)
                        && view.status().version().generation() == Generation.V3)
                .findFirst();
    }
}
