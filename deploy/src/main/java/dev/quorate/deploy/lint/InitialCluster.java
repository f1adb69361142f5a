package dev.quorate.deploy.lint;

import dev.quorate.core.cluster.members.Url;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The list of `NAME=URL` with which a member starts for the first time.
record InitialCluster(List<String> items) {
    static InitialCluster of(UnitSettings settings) {
        return new InitialCluster(settings.listItems("initial-cluster").stream()
                .filter(item -> !item.isEmpty())
                .toList());
    }

    /// Returns the items that are not `NAME=URL`. The name may be empty, as `member add` prints it for a member that
    /// never started.
    List<String> malformedItems() {
        return items.stream()
                .filter(item -> parseUrl(item).isEmpty() || !item.contains("="))
                .toList();
    }

    /// Returns the URLs that several names have.
    List<Url> duplicateUrls() {
        var owners = new TreeMap<Url, Set<String>>();
        items.forEach(item -> parseUrl(item)
                .ifPresent(
                        url -> owners.computeIfAbsent(url, _ -> new TreeSet<>()).add(item.split("=", 2)[0])));
        return owners.entrySet().stream()
                .filter(entry -> entry.getValue().size() > 1)
                .map(Map.Entry::getKey)
                .toList();
    }

    Set<String> names() {
        return items.stream()
                .filter(item -> item.indexOf('=') > 0)
                .map(item -> item.substring(0, item.indexOf('=')))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    Set<Url> urls() {
        return items.stream()
                .map(InitialCluster::parseUrl)
                .flatMap(Optional::stream)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    Set<Url> urlsOf(String name) {
        return items.stream()
                .filter(item -> item.startsWith(name + "="))
                .map(InitialCluster::parseUrl)
                .flatMap(Optional::stream)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Optional<Url> parseUrl(String item) {
        return Url.parse(item.substring(item.indexOf('=') + 1));
    }
}
