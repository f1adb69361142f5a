package dev.quorate.deploy.check;

import dev.quorate.core.approval.Rule;
import dev.quorate.core.plan.Risk;
import dev.quorate.deploy.config.Configuration;
import java.util.Arrays;
import java.util.List;

/// Checks whether there are enough approvers, even when one of them is the person who asks.
final class PolicyFindings {
    private PolicyFindings() {}

    static List<CheckLine> of(Configuration configuration) {
        return Arrays.stream(Risk.values())
                .filter(risk -> risk != Risk.READ_ONLY)
                .map(risk -> rule(configuration, risk))
                .toList();
    }

    private static CheckLine rule(Configuration configuration, Risk risk) {
        var rule = configuration.policy().rule(risk);
        var allowed = configuration.people().countIn(rule.from());
        var what = "policy " + risk.word() + ": needs " + rule.approvals()
                + (rule.approvals() == 1 ? " approval" : " approvals") + " from " + groups(rule) + ", which has "
                + allowed + (allowed == 1 ? " person" : " people");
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
