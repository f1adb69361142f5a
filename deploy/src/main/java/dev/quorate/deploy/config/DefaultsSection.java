package dev.quorate.deploy.config;

import dev.quorate.deploy.yaml.YamlDefaults;
import dev.quorate.deploy.yaml.YamlField;
import dev.quorate.deploy.yaml.YamlSection;
import java.util.List;

/// Reads `defaults`: any key of a cluster, except those that say which etcd it is. The readers of those keys see only
/// the merged sections.
final class DefaultsSection {
    private static final List<String> PER_CLUSTER_KEYS = List.of("endpoints", "cluster-id");

    private DefaultsSection() {}

    /// Returns `clusters`, with the defaults in each of them.
    static YamlField mergeIntoClusters(YamlSection top) {
        var clusters = top.require("clusters", "a section with one key for each cluster");
        return top.find("defaults")
                .map(defaults -> YamlDefaults.applyToEach(clusters, validate(defaults)))
                .orElse(clusters);
    }

    private static YamlField validate(YamlField defaults) {
        defaults.asSection("the keys that the clusters share, such as ssh and rooms")
                .values()
                .forEach((key, value) -> {
                    if (PER_CLUSTER_KEYS.stream().anyMatch(key::equalsIgnoreCase)) {
                        throw value.error("clusters cannot share this; write it under each cluster");
                    }
                });
        return defaults;
    }
}
