package dev.quorate.core.recording;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.DataTrail;
import dev.quorate.core.cluster.PodFacts;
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
record StoredTrail(Map<Address, String> folders, Optional<DataTrail.Gap> gap, List<NewId> newIds) {
    private static final int MAX_NEW_IDS = 50;

    /// The cluster had all data of `before` under the id `after`, as after a restore by hand. The bot had last seen
    /// that data at `lastSeen`.
    record NewId(Instant at, ClusterId before, ClusterId after, Instant lastSeen) {}

    DataTrail trail() {
        var last = newIds.reversed().stream().findFirst();
        var predecessors = new HashMap<ClusterId, ClusterId>();
        newIds.forEach(one -> predecessors.put(one.after(), one.before()));
        return new DataTrail(folders, gap, last.map(one -> new DataTrail.Gap(one.lastSeen(), one.at())), predecessors);
    }

    static StoredTrail parse(String text) {
        var folders = new HashMap<Address, String>();
        var gap = Optional.<DataTrail.Gap>empty();
        var newIds = new ArrayList<NewId>();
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
                    default -> {}
                }
            } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException _) {
                // The other lines still hold.
            }
        }
        return new StoredTrail(folders, gap, List.copyOf(newIds));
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
        return String.join("\n", lines);
    }

    StoredTrail with(NewId next) {
        var kept = newIds.stream().skip(Math.max(0, newIds.size() + 1 - MAX_NEW_IDS));
        return new StoredTrail(
                folders, gap, Stream.concat(kept, Stream.of(next)).toList());
    }

    StoredTrail with(DataTrail.Gap next) {
        return new StoredTrail(folders, Optional.of(next), newIds);
    }

    /// Notes the folder of each member that serves, and forgets the hosts that are no longer observed.
    StoredTrail withFoldersIn(ClusterState seen) {
        var known = new HashMap<>(folders);
        known.keySet().retainAll(seen.addresses());
        for (var host : seen.addresses()) {
            seen.data(host)
                    .filter(data -> data.wal().isPresent() && seen.isServingAt(host))
                    .ifPresent(data -> known.put(host, data.path()));
            seen.pod(host)
                    .filter(_ -> seen.isServingAt(host))
                    .flatMap(PodFacts::findDataPlace)
                    .ifPresent(place -> known.put(host, place));
        }
        return new StoredTrail(known, gap, newIds);
    }
}
