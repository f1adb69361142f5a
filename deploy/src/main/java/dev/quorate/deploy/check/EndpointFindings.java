package dev.quorate.deploy.check;

import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.EndpointView.Answered;
import dev.quorate.core.cluster.EndpointView.Current;
import dev.quorate.core.cluster.EndpointView.NotCurrent;
import dev.quorate.core.cluster.EndpointView.Silent;
import dev.quorate.core.cluster.Lineage;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.VersionEffect;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Evaluates the answers of a cluster's endpoints: each alone, then whether they form one cluster. Pure.
///
/// - `pinned`: the cluster ID from the configuration, if it has one
/// - `lineage`: the ids that the record connects with it
record EndpointFindings(ClusterName cluster, Optional<ClusterId> pinned, Lineage lineage) {
    List<CheckLine> of(List<EndpointView> views) {
        var findings = new ArrayList<CheckLine>();
        views.forEach(view -> findings.addAll(alone(view)));
        var answered = views.stream()
                .filter(Answered.class::isInstance)
                .map(Answered.class::cast)
                .toList();
        findings.addAll(oneCluster(answered));
        findings.addAll(sameMember(answered));
        findings.addAll(versions(answered));
        if (answered.size() == views.size()) {
            findings.addAll(unnamedMembers(answered));
        }
        return findings;
    }

    private List<CheckLine> alone(EndpointView view) {
        return switch (view) {
            case Answered answered -> answered(answered);
            case Silent(var endpoint, _, _, var why) ->
                List.of(CheckLine.fail(name(endpoint.toString()) + ": " + why, "`quorate diagnose` says why"));
        };
    }

    private List<CheckLine> answered(Answered view) {
        var status = view.status();
        var findings = new ArrayList<CheckLine>();
        var what = name(view.endpoint().toString()) + ": member " + status.memberId() + ", etcd " + status.version();
        findings.add(
                switch (view.reading()) {
                    case Current(var revision, var members, _) ->
                        CheckLine.ok(what + ", revision " + revision + ", " + members.size() + " members, "
                                + view.evidence().took().toMillis() + " ms");
                    case NotCurrent(var why, _) ->
                        status.learner()
                                ? CheckLine.warn(what + ", a learner: " + why, "promote it or remove it")
                                : CheckLine.fail(what + ": " + why, "`quorate diagnose` says why");
                });

        return findings;
    }

    private List<CheckLine> oneCluster(List<Answered> answered) {
        var byId = new TreeMap<String, List<String>>();
        for (var view : answered) {
            byId.computeIfAbsent(view.status().clusterId().hex(), _ -> new ArrayList<>())
                    .add(view.endpoint().toString());
        }
        return switch (byId.size()) {
            case 0 -> List.of();
            case 1 -> List.of(id(answered.getFirst().status().clusterId()));
            default ->
                List.of(CheckLine.fail(
                        "cluster " + cluster + ": its endpoints belong to different clusters: " + byId,
                        "name the endpoints of one cluster only"));
        };
    }

    private CheckLine id(ClusterId seen) {
        var later = lineage.current().filter(id -> lineage.own().contains(seen) && lineage.supersedes(id, seen));
        if (later.isPresent()) {
            return CheckLine.warn(
                    "cluster " + cluster + ": it answers as " + seen + ", the id that it had before it was restored as "
                            + later.get(),
                    "it may have lost its data; ask `health` in a room of " + cluster);
        }
        return pinned.filter(id -> !id.equals(seen) && !lineage.own().contains(seen))
                .map(id -> CheckLine.fail(
                        "cluster " + cluster + ": it answers as " + seen + ", and the configuration pins " + id,
                        "correct the endpoints, or cluster-id if the cluster was rebuilt"))
                .orElseGet(
                        () -> CheckLine.ok("cluster " + cluster + ": id " + seen + " at every endpoint that answers"));
    }

    private List<CheckLine> sameMember(List<Answered> answered) {
        var byMember = new TreeMap<String, List<String>>();
        for (var view : answered) {
            byMember.computeIfAbsent(view.status().memberId().hex(), _ -> new ArrayList<>())
                    .add(view.endpoint().toString());
        }
        return byMember.entrySet().stream()
                .filter(entry -> entry.getValue().size() > 1)
                .map(entry -> CheckLine.warn(
                        "cluster " + cluster + ": " + String.join(" and ", entry.getValue()) + " are the same member "
                                + entry.getKey(),
                        "name each member by one endpoint"))
                .toList();
    }

    /// Warns of a release that would spoil a repair. Those with bugs that strike at any time are findings of the
    /// diagnosis.
    private List<CheckLine> versions(List<Answered> answered) {
        return answered.stream()
                .map(view -> view.status().version())
                .distinct()
                .sorted()
                .flatMap(version -> Stream.of(VersionEffect.PROMOTION_NOT_SAVED)
                        .filter(row -> row.in(version))
                        .map(row -> CheckLine.warn(
                                "cluster " + cluster + ": etcd " + version + " " + row.effect() + " (" + row.source()
                                        + ")",
                                row.remedy())))
                .toList();
    }

    /// Warns about members that match no endpoint, because the bot would consider them down.
    private List<CheckLine> unnamedMembers(List<Answered> answered) {
        var named = answered.stream().map(view -> view.status().memberId()).toList();
        return answered.stream()
                .map(Answered::reading)
                .filter(Current.class::isInstance)
                .map(reading -> ((Current) reading).members())
                .flatMap(Collection::stream)
                .filter(member -> !named.contains(member.id()))
                .map(this::unnamed)
                .distinct()
                .toList();
    }

    private CheckLine unnamed(Member member) {
        return CheckLine.warn(
                "cluster " + cluster + ": member " + member.id() + " at " + member.where()
                        + " answers at none of the endpoints",
                "add its client URL to clusters." + cluster + ".endpoints; without it the member counts as down");
    }

    private String name(String endpoint) {
        return "endpoint " + endpoint + " of " + cluster;
    }
}
