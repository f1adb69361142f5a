package dev.quorate.core.notice;

import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Request;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The answer to `approvers`: for each risk, how many approvals a plan needs and who can give them.
public final class ApproversText {
    private static final int MAX_NAMES = 20;

    private ApproversText() {}

    /// - `clusters`: those of the room. They are named only if their rules differ
    /// - `people`: empty for an unknown account, which is told no names
    public static String of(ApprovalPolicy policy, List<ClusterName> clusters, Optional<List<Person>> people) {
        var lines = new ArrayList<String>();
        var groups = policy.groupByRules(clusters);
        if (groups.size() > 1) {
            groups.forEach((rules, names) -> {
                lines.add("In "
                        + listFirstFew(names.stream().map(ClusterName::value).toList()) + ":");
                lines.addAll(describeRules(rules, people));
            });
        } else {
            lines.addAll(describeRules(
                    groups.isEmpty() ? policy : groups.firstEntry().getKey(), people));
        }
        lines.add("Nobody can approve their own plan.");
        return String.join("\n", lines);
    }

    /// Says what a waiting plan still needs. `eligible` is empty for an unknown account, which is told no names.
    public static String of(Request request, List<Vote> votes, Optional<List<String>> eligible) {
        var needs = "It " + request.describeNeededVotes(votes) + ".";
        return eligible.map(names -> (names.isEmpty() ? "Nobody who is left" : listFirstFew(names))
                        + " can approve this plan. " + needs)
                .orElse(needs);
    }

    private static List<String> describeRules(ApprovalPolicy policy, Optional<List<Person>> people) {
        var lines = new ArrayList<String>();
        for (var risk : ApprovalPolicy.RISKS_WITH_RULE) {
            var rule = policy.ruleFor(risk);
            lines.add("A " + risk.word() + " plan needs " + Amounts.count(rule.approvals(), "approval") + " from "
                    + rule.groupNames() + (rule.terminalApproval() ? ", including one in the terminal" : "")
                    + people.map(all -> ": " + listApprovers(rule, all)).orElse("") + "."
                    + (rule.fitsTeam() ? " One is enough if only one person besides the asker can approve." : ""));
        }
        return lines;
    }

    private static String listApprovers(Rule rule, List<Person> people) {
        var names =
                people.stream().filter(rule::allows).map(Person::name).sorted().toList();
        return names.isEmpty() ? "nobody is in that group" : listFirstFew(names);
    }

    private static String listFirstFew(List<String> names) {
        if (names.size() > MAX_NAMES) {
            return String.join(", ", names.subList(0, MAX_NAMES)) + " and " + (names.size() - MAX_NAMES) + " more";
        }
        return String.join(", ", names);
    }
}
