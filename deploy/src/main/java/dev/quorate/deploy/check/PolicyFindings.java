package dev.quorate.deploy.check;

import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.deploy.config.Configuration;
import java.util.List;
import java.util.stream.Collectors;

/// Checks whether there are enough approvers, even when one of them is the person who asks.
final class PolicyFindings {
    private static final int MOST_NAMED = 3;

    private PolicyFindings() {}

    static List<CheckLine> of(Configuration configuration) {
        var groups = configuration
                .policy()
                .groupByRules(configuration.clusters().stream()
                        .map(cluster -> cluster.inventory().name())
                        .toList());
        return groups.entrySet().stream()
                .flatMap(group -> ApprovalPolicy.RISKS.stream()
                        .map(risk -> rule(
                                configuration,
                                risk.word() + (groups.size() > 1 ? " in " + named(group.getValue()) : ""),
                                group.getKey().ruleFor(risk))))
                .toList();
    }

    private static String named(List<ClusterName> clusters) {
        return clusters.stream().limit(MOST_NAMED).map(ClusterName::value).collect(Collectors.joining(", "))
                + (clusters.size() > MOST_NAMED ? " and " + (clusters.size() - MOST_NAMED) + " more" : "");
    }

    private static CheckLine rule(Configuration configuration, String name, Rule rule) {
        var allowed = configuration.people().countIn(rule.from());
        var what = "policy " + name + ": needs " + Amounts.count(rule.approvals(), "approval") + " from " + groups(rule)
                + ", which has " + Amounts.count(allowed, "person", "people");
        if (allowed < rule.approvals()) {
            return CheckLine.warn(what + "; such a plan can never run", "add people to " + groups(rule));
        }
        return allowed == rule.approvals()
                ? CheckLine.warn(
                        what + "; if one of them asks, too few are left to approve",
                        "add " + (rule.approvals() + 1 - allowed) + " more to " + groups(rule))
                : CheckLine.ok(what);
    }

    private static String groups(Rule rule) {
        return String.join(", ", rule.from().stream().sorted().toList());
    }
}
