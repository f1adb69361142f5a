package dev.quorate.deploy.check;

import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.approval.TerminalApproval;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.intake.ApproverShortage;
import dev.quorate.core.intake.ApproverShortage.Speakers;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.run.Place;
import dev.quorate.core.text.Amounts;
import dev.quorate.deploy.config.Configuration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Checks that the requests of everybody who can ask for a plan could be approved. A single person only gets a
/// warning, because that is how every installation begins.
public final class PolicyCheck {
    private static final int MAX_NAMED_CLUSTERS = 3;

    private PolicyCheck() {}

    public static List<CheckLine> listWarnings(Configuration configuration) {
        return run(configuration).stream()
                .filter(line -> line.level() != CheckLine.Level.OK)
                .toList();
    }

    static List<CheckLine> run(Configuration configuration) {
        var people = configuration.people().all();
        if (people.size() == 1) {
            return List.of(CheckLine.warn(
                    "policy: only " + people.getFirst().name()
                            + " is listed, and a repair needs a second person's approval",
                    "add a colleague with `quorate init --add-person LOGIN`"));
        }
        var names = configuration.inventories().stream().map(Inventory::name).toList();
        var groups = configuration.policy().groupByRules(names);
        var lines = new ArrayList<CheckLine>();
        groups.forEach((policy, clusters) -> {
            var where = groups.size() > 1 ? " in " + listClusters(clusters) : "";
            var speakers = listSpeakers(configuration, Set.copyOf(clusters));
            for (var risk : ApprovalPolicy.RISKS_WITH_RULE) {
                var rule = policy.ruleFor(risk);
                var name = risk.word() + where;
                lines.add(findLockout(name, rule, speakers)
                        .orElseGet(() -> checkGroupSize(configuration, name, fitToSmallest(rule, speakers))));
            }
        });
        return lines;
    }

    static String listClusters(List<ClusterName> clusters) {
        return clusters.stream()
                        .limit(MAX_NAMED_CLUSTERS)
                        .map(ClusterName::value)
                        .collect(Collectors.joining(", "))
                + (clusters.size() > MAX_NAMED_CLUSTERS
                        ? " and " + (clusters.size() - MAX_NAMED_CLUSTERS) + " more"
                        : "");
    }

    /// Clusters whose rooms are in the same chats have the same speakers, so one stands for them all.
    private static List<Speakers> listSpeakers(Configuration configuration, Set<ClusterName> clusters) {
        var byChats = new LinkedHashMap<Set<String>, Speakers>();
        for (var cluster : configuration.inventories()) {
            if (clusters.contains(cluster.name())) {
                byChats.computeIfAbsent(
                        cluster.rooms().stream()
                                .map(room -> new Place(room, "").chat())
                                .collect(Collectors.toSet()),
                        _ -> findSpeakers(configuration, cluster));
            }
        }
        return List.copyOf(byChats.values());
    }

    static Speakers findSpeakers(Configuration configuration, Inventory cluster) {
        var kinds = cluster.rooms().stream()
                .map(room -> toAccountKind(new Place(room, "").chat()))
                .toList();
        return Speakers.of(cluster.name(), configuration.people(), kinds::contains);
    }

    static String toAccountKind(String chat) {
        return chat.equals("console") ? TerminalApproval.ACCOUNT_KIND : chat;
    }

    /// Returns the rule for the request that needs the fewest approvals.
    static Rule fitToSmallest(Rule rule, List<Speakers> byCluster) {
        return byCluster.stream()
                .flatMap(speakers -> speakers.all().stream().map(asker -> rule.fitTo(asker.name(), speakers.all())))
                .min(Comparator.comparingInt(Rule::approvals))
                .orElse(rule);
    }

    private static Optional<CheckLine> findLockout(String name, Rule rule, List<Speakers> byCluster) {
        return byCluster.stream()
                .flatMap(speakers -> speakers.all().stream()
                        .map(Person::name)
                        .sorted()
                        .flatMap(
                                asker -> ApproverShortage.find(rule, asker, speakers)
                                        .map(shortage -> describeLockout(name, asker, shortage))
                                        .stream()))
                .findFirst();
    }

    private static CheckLine describeLockout(String name, String asker, ApproverShortage shortage) {
        var groups = shortage.rule().groupNames();
        return CheckLine.fail(
                "policy " + name + ": a request of " + asker + " can never be approved. " + shortage.why(),
                shortage.lacksLogin()
                        ? "under `people`, write unix: LOGIN for a second person in " + groups
                        : "under `people`, add people to " + groups + ", or give them accounts for those rooms");
    }

    private static CheckLine checkGroupSize(Configuration configuration, String name, Rule rule) {
        var allowed = configuration.people().countInGroups(rule.from());
        var what = "policy " + name + ": needs " + Amounts.count(rule.approvals(), "approval") + " from "
                + rule.groupNames() + ", which has " + Amounts.count(allowed, "person", "people");
        if (allowed < rule.approvals()) {
            return CheckLine.warn(what + "; such a plan can never run", "add people to " + rule.groupNames());
        }
        return allowed == rule.approvals()
                ? CheckLine.warn(
                        what + "; if one of them requests the plan, too few are left to approve it",
                        "add " + (rule.approvals() + 1 - allowed) + " more to " + rule.groupNames())
                : CheckLine.ok(what
                        + (rule.fitsTeam() && rule.approvals() == 1
                                ? "; it needs 2 if two people besides the asker can approve"
                                : ""));
    }
}
