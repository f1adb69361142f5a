package dev.quorate.core.observe.access;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.Inventory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Where a cluster's members were last seen. It begins as the configured `endpoints`, and has only URLs that the
/// configuration allows, under their configured names.
///
/// - `start`: the configured endpoints that it began with
/// - `voters`: how many voters the cluster had when no member was missing
/// - `changes`: the endpoints that are not what `start` makes them
public record KnownMembers(List<Url> start, int voters, Map<Url, Standing> changes) {
    public enum Standing {
        MEMBER,
        /// No member, in a cluster that has lost most of its members and has not got them back.
        MISSING,
        /// No member any more.
        RETIRED
    }

    public KnownMembers {
        start = List.copyOf(start);
        changes = Collections.unmodifiableMap(new TreeMap<>(changes));
    }

    public static KnownMembers atStart(Inventory configured) {
        return new KnownMembers(configured.endpoints(), configured.endpoints().size(), Map.of());
    }

    /// Begins again if somebody has edited `endpoints`, so that people can always correct the bot. A host that has
    /// left the configuration is forgotten.
    public static KnownMembers parse(Optional<String> text, Inventory configured) {
        var fresh = atStart(configured);
        var rows = text.orElse("")
                .lines()
                .map(line -> List.of(line.split(" ", -1)))
                .toList();
        if (rows.size() < 2
                || !Set.copyOf(rows.getFirst()).equals(Set.copyOf(fresh.startRow()))
                || !rows.get(1).getFirst().matches("\\d{1,4}")) {
            return fresh;
        }
        var changes = new TreeMap<Url, Standing>();
        for (var row : rows.subList(2, rows.size())) {
            var url = Url.parse(row.getFirst()).filter(configured::allows);
            var standing = Stream.of(Standing.values())
                    .filter(one -> one.name().equals(row.getLast()))
                    .findFirst();
            if (url.isPresent() && standing.isPresent()) {
                changes.put(url.get(), standing.get());
            }
        }
        var stored = new KnownMembers(fresh.start, Integer.parseInt(rows.get(1).getFirst()), changes);
        return stored.listMembers().isEmpty() ? fresh : stored;
    }

    /// The start, the number of voters, and then a line for each change.
    public String text() {
        var lines = new ArrayList<>(List.of(String.join(" ", startRow()), Integer.toString(voters)));
        changes.forEach((url, standing) -> lines.add(url + " " + standing));
        return String.join("\n", lines);
    }

    private List<String> startRow() {
        return start.stream().map(Url::toString).toList();
    }

    /// Empty for an endpoint that has never been a member's.
    Optional<Standing> standingOf(Url endpoint) {
        return Optional.ofNullable(changes.get(endpoint))
                .or(() -> start.contains(endpoint) ? Optional.of(Standing.MEMBER) : Optional.empty());
    }

    /// Whether the host had a member, and the cluster is whole without it.
    public boolean isRetired(Address host) {
        var standings = listAll().stream()
                .filter(url -> url.address().equals(host))
                .map(url -> changes.getOrDefault(url, Standing.MEMBER));
        return standings.distinct().toList().equals(List.of(Standing.RETIRED));
    }

    /// Returns the endpoints of the members and of the former ones.
    List<Url> listAll() {
        return Stream.concat(start.stream(), changes.keySet().stream())
                .distinct()
                .toList();
    }

    List<Url> listMembers() {
        return listAll().stream()
                .filter(url -> changes.getOrDefault(url, Standing.MEMBER) == Standing.MEMBER)
                .toList();
    }

    KnownMembers withStanding(Url endpoint, Standing standing) {
        var next = new TreeMap<>(changes);
        next.put(endpoint, standing);
        if (start.contains(endpoint)) {
            next.remove(endpoint, Standing.MEMBER);
        }
        return new KnownMembers(start, voters, next);
    }

    KnownMembers withVoters(int count) {
        return new KnownMembers(start, count, changes);
    }
}
