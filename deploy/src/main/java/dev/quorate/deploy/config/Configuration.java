package dev.quorate.deploy.config;

import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.watch.WatchSettings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The contents of the configuration file, validated as far as reading alone allows.
public record Configuration(
        StoreSettings store,
        List<ClusterSettings> clusters,
        ConfiguredPeople people,
        ApprovalPolicy policy,
        ChatSettings chats,
        WitnessSettings witnesses,
        Optional<HttpSettings> http,
        WatchSettings watch,
        PagingSettings paging) {
    public Configuration {
        clusters = List.copyOf(clusters);
    }

    public Configuration withClusters(List<ClusterSettings> others) {
        return new Configuration(store, others, people, policy, chats, witnesses, http, watch, paging);
    }

    public List<Inventory> inventories() {
        return clusters.stream().map(ClusterSettings::inventory).toList();
    }

    public boolean isStatefulSet(ClusterName name) {
        return clusters.stream()
                .anyMatch(cluster -> cluster.inventory().name().equals(name)
                        && cluster.kubernetes().isPresent());
    }

    /// Empty if there is no web page.
    public Optional<WebPageAddress> page() {
        return http.flatMap(HttpSettings::page);
    }

    /// Returns every room that the bot posts in, without duplicates: the clusters' and the witnesses'.
    public List<String> rooms() {
        return Stream.concat(
                        clusters.stream().flatMap(cluster -> cluster.inventory().rooms().stream()),
                        witnesses.rooms().stream())
                .distinct()
                .toList();
    }
}
