package dev.quorate.deploy.check;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.EndpointView.Answered;
import dev.quorate.core.cluster.endpoints.EndpointView.Current;
import dev.quorate.core.cluster.endpoints.EndpointView.NotCurrent;
import dev.quorate.core.cluster.endpoints.EndpointView.Silent;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Says whether the bot can read from each endpoint, and whether together they are the configured cluster. Pure.
///
/// - `pinned`: the cluster ID from the configuration, if it has one
/// - `lineage`: the ids that the audit record connects with it
record EndpointCheck(ClusterName cluster, Optional<ClusterId> pinned, Lineage lineage) {
    List<CheckLine> run(List<EndpointView> views) {
        var lines = new ArrayList<CheckLine>();
        views.forEach(view -> lines.add(checkEndpoint(view)));
        var answered = views.stream()
                .filter(Answered.class::isInstance)
                .map(Answered.class::cast)
                .toList();
        lines.addAll(checkSameCluster(answered));
        lines.addAll(checkDistinctMembers(answered));
        return lines;
    }

    private CheckLine checkEndpoint(EndpointView view) {
        var name = "endpoint " + view.endpoint() + " of " + cluster + ": ";
        return switch (view) {
            case Silent silent -> CheckLine.fail(name + silent.why(), "run `quorate diagnose` to find the cause");
            case Answered(_, var evidence, var status, var reading) -> {
                var what = name + "member " + status.memberId() + ", etcd " + status.version();
                yield switch (reading) {
                    case Current(var revision, var members, _) ->
                        CheckLine.ok(what + ", revision " + revision + ", " + Amounts.count(members.size(), "member")
                                + ", " + evidence.took().toMillis() + " ms");
                    // A learner serves no reads, and has a finding of its own.
                    case NotCurrent(var why, _) ->
                        status.learner()
                                ? CheckLine.ok(what + ", a learner")
                                : CheckLine.fail(what + ": " + why, "run `quorate diagnose` to find the cause");
                };
            }
        };
    }

    private List<CheckLine> checkSameCluster(List<Answered> answered) {
        var byId = groupEndpoints(answered, view -> view.status().clusterId().hex());
        return switch (byId.size()) {
            case 0 -> List.of();
            case 1 -> List.of(checkClusterId(answered.getFirst().status().clusterId()));
            default ->
                List.of(CheckLine.fail(
                        "cluster " + cluster + ": its endpoints belong to different clusters: " + byId,
                        "name the endpoints of one cluster only"));
        };
    }

    /// No detector can tell an earlier id here, since `check` has no earlier observation to compare with.
    private CheckLine checkClusterId(ClusterId seen) {
        var later = lineage.current().filter(id -> lineage.own().contains(seen) && lineage.supersedes(id, seen));
        if (later.isPresent()) {
            return CheckLine.warn(
                    "cluster " + cluster + ": it reports its old cluster ID " + seen
                            + ", although a restore changed the ID to " + later.get(),
                    "it may have lost its data; ask `health` in a room of " + cluster);
        }
        return pinned.filter(id -> !id.equals(seen) && !lineage.own().contains(seen))
                .map(id -> CheckLine.fail(
                        "cluster " + cluster + ": its cluster ID is " + seen
                                + ", but `cluster-id` in the configuration is " + id,
                        "correct the endpoints; if the cluster was rebuilt, change `cluster-id`"))
                .orElseGet(
                        () -> CheckLine.ok("cluster " + cluster + ": id " + seen + " at every endpoint that answers"));
    }

    private List<CheckLine> checkDistinctMembers(List<Answered> answered) {
        var byMember = groupEndpoints(answered, view -> view.status().memberId().hex());
        return byMember.entrySet().stream()
                .filter(entry -> entry.getValue().size() > 1)
                .map(entry -> CheckLine.warn(
                        "cluster " + cluster + ": " + String.join(" and ", entry.getValue()) + " are the same member "
                                + entry.getKey(),
                        "name each member by one endpoint"))
                .toList();
    }

    private static Map<String, List<String>> groupEndpoints(List<Answered> answered, Function<Answered, String> id) {
        var endpoints = Collectors.mapping((Answered view) -> view.endpoint().toString(), Collectors.toList());
        return answered.stream().collect(Collectors.groupingBy(id, TreeMap::new, endpoints));
    }
}
