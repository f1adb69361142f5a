package dev.quorate.deploy.config;

import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.deploy.yaml.ConfigErrors;
import dev.quorate.deploy.yaml.YamlField;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Reads each cluster's `watch`: `true`, or `{call: [GROUP], member-down: 10m, check-hosts: 1h}`. Without groups,
/// those are called who may approve a destructive plan there.
final class WatchSection {

    private static final int MAX_CLUSTERS = 1000;
    private static final int MAX_ENDPOINTS = 5000;

    private static final List<String> KEYS = List.of("call", "member-down", "check-hosts");
    private static final Duration MAX_MEMBER_DOWN = Duration.ofHours(24);

    private WatchSection() {}

    /// `listens`: the page and the metrics show every cluster, so all are observed.
    static WatchSettings read(
            YamlField field,
            List<ClusterSettings> clusters,
            ApprovalPolicy policy,
            ConfiguredPeople people,
            boolean servesHttp) {
        var onCall = new HashMap<ClusterName, Set<String>>();
        var delays = new HashMap<ClusterName, Duration>();
        var hostChecks = new HashMap<ClusterName, Duration>();
        var sections = field.asSection("one key for each cluster").values();
        ConfigErrors.readEach(sections.entrySet(), cluster -> {
            var name = new ClusterName(cluster.getKey());
            var approvers = policy.forCluster(name).ruleFor(Risk.DESTRUCTIVE).from();
            var watch = cluster.getValue().find("watch");
            watch.flatMap(at -> readOnCallGroups(at, approvers, people)).ifPresent(groups -> onCall.put(name, groups));
            watch.filter(YamlField::isSection)
                    .flatMap(at -> at.asSection(KEYS).find("member-down"))
                    .ifPresent(at -> delays.put(
                            name, at.asDuration(Duration.ZERO, MAX_MEMBER_DOWN, "a time from 0s to 24h, such as 10m")));
            watch.filter(YamlField::isSection)
                    .flatMap(at -> at.asSection(KEYS).find("check-hosts"))
                    .flatMap(WatchSection::readHostCheckInterval)
                    .ifPresent(interval -> hostChecks.put(name, interval));
        });
        var watched = clusters.stream()
                .map(ClusterSettings::inventory)
                .filter(cluster -> servesHttp || onCall.containsKey(cluster.name()))
                .toList();
        var endpoints = watched.stream().mapToInt(one -> one.endpoints().size()).sum();
        if (watched.size() > MAX_CLUSTERS || endpoints > MAX_ENDPOINTS) {
            throw field.error("one bot watches at most " + MAX_CLUSTERS + " clusters and " + MAX_ENDPOINTS
                    + " endpoints" + (servesHttp ? ", and with `http` it watches all" : "") + "; run another bot");
        }
        return new WatchSettings(onCall, servesHttp, WatchSettings.DEFAULT_INTERVAL, delays, hostChecks, true);
    }

    private static Optional<Set<String>> readOnCallGroups(
            YamlField watch, Set<String> approvers, ConfiguredPeople people) {
        if (!watch.isSection()) {
            return Optional.of(approvers).filter(_ -> watch.asBoolean());
        }
        return Optional.of(watch.asSection(KEYS)
                .find("call")
                .map(call -> call.asOneOrMore("[etcd-oncall]").stream()
                        .map(group -> readKnownGroup(group, people))
                        .collect(Collectors.toSet()))
                .orElse(approvers));
    }

    private static Optional<Duration> readHostCheckInterval(YamlField field) {
        if (field.isBoolean()) {
            return field.asBoolean() ? Optional.of(WatchSettings.DEFAULT_HOST_CHECK_INTERVAL) : Optional.empty();
        }
        return Optional.of(field.asDuration(
                Duration.ofMinutes(1), Duration.ofHours(24), "true, false, or a time from 1m to 24h, such as 1h"));
    }

    private static String readKnownGroup(YamlField field, ConfiguredPeople people) {
        var group = field.asText("etcd-oncall");
        if (people.countInGroups(Set.of(group)) == 0) {
            throw field.error("nobody is in the group " + group + ", so nobody would be called; write groups: [" + group
                    + "] for the people on call");
        }
        return group;
    }
}
