package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.cluster.versions.Version;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Which version of etcd was seen where, by endpoint or host.
public record ObservedVersions(SortedMap<String, Version> seen) {
    public ObservedVersions {
        seen = Collections.unmodifiableSortedMap(new TreeMap<>(seen));
    }

    /// Returns the versions that the responding members report.
    public static ObservedVersions ofMembers(ClusterState seen) {
        var versions = new TreeMap<String, Version>();
        seen.answered()
                .forEach(view ->
                        versions.put(seen.nameOf(view).value(), view.status().version()));
        return new ObservedVersions(versions);
    }

    /// Checks whether the versions belong to different generations.
    boolean isMixed() {
        return seen.values().stream().map(Version::generation).distinct().count() > 1;
    }

    /// Checks that at least one version was seen and that all are of this generation.
    public boolean isAll(Generation generation) {
        return !seen.isEmpty() && seen.values().stream().allMatch(version -> version.generation() == generation);
    }

    public Version oldest() {
        return seen.values().stream().min(Version::compareTo).orElseThrow();
    }

    String describe() {
        return seen.entrySet().stream()
                .map(one -> one.getKey() + " has " + one.getValue())
                .collect(Collectors.joining(", "));
    }
}
