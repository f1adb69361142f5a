package dev.quorate.deploy.check;

import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.port.Inventory;
import dev.quorate.deploy.config.Configuration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Checks whether there are enough approvers, even when one of them is the person who asks.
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
            for (var risk : ApprovalPolicy.RISKS_WITH_RULE) {
                lines.add(checkRule(configuration, risk.word() + where, policy.ruleFor(risk)));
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

    private static CheckLine checkRule(Configuration configuration, String name, Rule rule) {
        var allowed = configuration.people().countInGroups(rule.from());
        var what = "policy " + name + ": needs " + Amounts.count(rule.approvals(), "approval") + " from "
                + listGroups(rule) + ", which has " + Amounts.count(allowed, "person", "people");
        if (allowed < rule.approvals()) {
            return CheckLine.warn(what + "; such a plan can never run", "add people to " + listGroups(rule));
        }
        return allowed == rule.approvals()
                ? CheckLine.warn(
                        what + "; if one of them requests the plan, too few are left to approve it",
                        "add " + (rule.approvals() + 1 - allowed) + " more to " + listGroups(rule))
                : CheckLine.ok(what);
    }

    private static String listGroups(Rule rule) {
        return String.join(", ", rule.from().stream().sorted().toList());
    }
}
