package dev.quorate.core.approval;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Risk;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/// The rules by risk. Every risk that changes something has one; reading is free.
///
/// - `clusters`: the clusters whose rules differ from these
public record ApprovalPolicy(Map<Risk, Rule> rules, Map<ClusterName, ApprovalPolicy> clusters) {
    /// The risks that have a rule, mildest first.
    public static final List<Risk> RISKS_WITH_RULE = List.of(Risk.CHANGING, Risk.DESTRUCTIVE, Risk.DISASTER);

    public ApprovalPolicy {
        rules = new EnumMap<>(rules);
        clusters = Map.copyOf(clusters);
        for (var risk : Risk.values()) {
            if (risk != Risk.READ_ONLY && !rules.containsKey(risk)) {
                throw new IllegalArgumentException("the policy has no rule for " + risk.word());
            }
        }
    }

    /// Returns the default rules.
    public static ApprovalPolicy defaults() {
        var oncall = Set.of("etcd-oncall");
        var quarter = Duration.ofMinutes(15);
        return new ApprovalPolicy(
                Map.of(
                        Risk.CHANGING, new Rule(1, oncall, quarter, false, false, false, false),
                        Risk.DESTRUCTIVE, new Rule(1, oncall, quarter, true, false, false, false),
                        Risk.DISASTER, new Rule(2, oncall, quarter, true, true, false, true)),
                Map.of());
    }

    /// Returns the rules that apply in this cluster.
    public ApprovalPolicy forCluster(ClusterName cluster) {
        return clusters.getOrDefault(cluster, new ApprovalPolicy(rules, Map.of()));
    }

    /// Returns the rule that applies to this plan, before it is [fitted][Rule#fitTo] to the team.
    public Rule ruleFor(Plan plan) {
        return forCluster(plan.ask().cluster()).ruleFor(plan.risk());
    }

    /// Groups these clusters by the rules that apply in them, keeping their order.
    public SequencedMap<ApprovalPolicy, List<ClusterName>> groupByRules(List<ClusterName> names) {
        return names.stream().collect(Collectors.groupingBy(this::forCluster, LinkedHashMap::new, Collectors.toList()));
    }

    /// Returns the rule for a risk. A read-only plan gets the mildest rule: no rule lets one person act alone.
    public Rule ruleFor(Risk risk) {
        var rule = rules.get(risk == Risk.READ_ONLY ? Risk.CHANGING : risk);
        if (rule == null) {
            throw new IllegalStateException("no rule for " + risk.word());
        }
        return rule;
    }
}
