package dev.quorate.core.recording;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.DataTrail;
import dev.quorate.core.cluster.pods.PodFacts;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A [DataTrail] as it is stored, with the ids that the cluster has taken without a plan. The text has one fact in each
/// line, and a line that cannot be read is dropped.
///
/// - `machines`: for each host, the machine on which its member last served
/// - `rejoined`: for each host that has become a member again without a plan, the run that had retired it
@Copyable
record StoredTrail(
        Map<Address, String> folders,
        Optional<DataTrail.Gap> gap,
        List<NewId> newIds,
        Map<Address, Machine> machines,
        Map<Address, String> rejoined)
        implements StoredTrailBuilder.With {
    private static final int MAX_NEW_IDS = 50;

    /// The cluster had all data of `before` under the id `after`, as after a restore by hand. The bot had last seen
    /// that data at `lastSeen`.
    record NewId(Instant at, ClusterId before, ClusterId after, Instant lastSeen) {}

    DataTrail trail(Map<Address, DataTrail.Retirement> recorded) {
        var last = newIds.reversed().stream().findFirst();
        var predecessors = new HashMap<ClusterId, ClusterId>();
        newIds.forEach(one -> predecessors.put(one.after(), one.before()));
        var newId = last.map(one -> new DataTrail.Gap(one.lastSeen(), one.at()));
        var retirements = new HashMap<>(recorded);
        retirements.entrySet().removeIf(one -> one.getValue().run().equals(rejoined.get(one.getKey())));
        return new DataTrail(folders, gap, newId, predecessors, machines.keySet(), retirements);
    }

    static StoredTrail parse(String text) {
        var folders = new HashMap<Address, String>();
        var gap = Optional.<DataTrail.Gap>empty();
        var newIds = new ArrayList<NewId>();
        var machines = new HashMap<Address, Machine>();
        var rejoined = new HashMap<Address, String>();
        for (var line : text.lines().toList()) {
            var words = line.split(" ", -1);
            try {
                switch (words[0]) {
                    case "folder" -> folders.put(new Address(words[1]), line.split(" ", 3)[2]);
                    case "gap" ->
                        gap = Optional.of(new DataTrail.Gap(Instant.parse(words[1]), Instant.parse(words[2])));
                    case "id" ->
                        newIds.add(new NewId(
                                Instant.parse(words[1]),
                                parseId(words[2]),
                                parseId(words[3]),
                                Instant.parse(words[4])));
                    case "machine" -> machines.put(new Address(words[1]), new Machine(words[2], words[3]));
                    case "rejoined" -> rejoined.put(new Address(words[1]), words[2]);
                    default -> {}
                }
            } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException _) {
                // The other lines still hold.
            }
        }
        return new StoredTrail(folders, gap, List.copyOf(newIds), machines, rejoined);
    }

    private static ClusterId parseId(String hex) {
        return ClusterId.parse(hex).orElseThrow(IllegalArgumentException::new);
    }

    String text() {
        var lines = new ArrayList<String>();
        new TreeMap<>(folders)
                .forEach((host, path) -> lines.add("folder " + host.value() + " " + path.replaceAll("\\R", " ")));
        gap.ifPresent(time -> lines.add("gap " + time.from() + " " + time.until()));
        newIds.forEach(one -> lines.add(
                "id " + one.at() + " " + one.before().hex() + " " + one.after().hex() + " " + one.lastSeen()));
        new TreeMap<>(machines)
                .forEach((host, one) ->
                        lines.add("machine " + host.value() + " " + one.id() + " " + one.installation()));
        new TreeMap<>(rejoined).forEach((host, run) -> lines.add("rejoined " + host.value() + " " + run));
        return String.join("\n", lines);
    }

    StoredTrail addNewId(NewId next) {
        var kept = newIds.stream().skip(Math.max(0, newIds.size() + 1 - MAX_NEW_IDS));
        return withNewIds(Stream.concat(kept, Stream.of(next)).toList());
    }

    StoredTrail withRejoined(Address host, String run) {
        var known = new HashMap<>(rejoined);
        known.put(host, run);
        return withRejoined(known);
    }

    StoredTrail withoutMachine(Address host) {
        var known = new HashMap<>(machines);
        known.remove(host);
        return withMachines(known);
    }

    /// Notes the folder and the machine of each member that serves, and forgets the folders of other hosts.
    StoredTrail withHostsIn(ClusterState seen) {
        var known = new HashMap<>(folders);
        known.keySet().retainAll(seen.addresses());
        for (var host : seen.hosts()) {
            // A unit may name a new folder before etcd has restarted. That one has no log yet.
            var isInUse = host.wal().isPresent()
                    || host.seen().map(HostView.Facts::owner).orElse(null) instanceof HostView.Foreign;
            host.pod()
                    .flatMap(PodFacts::findDataPlace)
                    .or(() -> isInUse ? host.dataFolder() : Optional.empty())
                    .filter(place -> !place.isEmpty() && seen.isServingAt(host.address()))
                    .ifPresent(place -> known.put(host.address(), place));
        }
        return withFolders(known).withMachinesIn(seen);
    }

    /// It forgets no machine, because an observation may leave out the very host that is expected back.
    StoredTrail withMachinesIn(ClusterState seen) {
        var known = new HashMap<>(machines);
        for (var host : seen.hosts()) {
            if (seen.isServingAt(host.address()) && ClusterHealth.of(seen) instanceof ClusterHealth.Clear) {
                Machine.of(host).ifPresent(machine -> known.put(host.address(), machine));
            }
        }
        return withMachines(known);
    }
}
