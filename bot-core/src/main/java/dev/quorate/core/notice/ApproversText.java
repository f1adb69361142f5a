package dev.quorate.core.notice;

import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Policy;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.plan.Risk;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The answer to `approvers`: for each risk, how many approvals a plan needs and who can give them.
public final class ApproversText {
    private static final int MOST_NAMES = 20;

    private ApproversText() {}

    /// - `people`: empty for an unknown account, which is told no names
    public static String of(Policy policy, Optional<List<Person>> people) {
        var lines = new ArrayList<String>();
        for (var risk : List.of(Risk.CHANGING, Risk.DESTRUCTIVE, Risk.DISASTER)) {
            var rule = policy.rule(risk);
            lines.add("A " + risk.word() + " plan needs " + rule.approvals()
                    + (rule.approvals() == 1 ? " approval" : " approvals") + " from " + rule.groups()
                    + people.map(all -> ": " + names(rule, all)).orElse("") + ".");
        }
        lines.add("Nobody can approve their own plan.");
        return String.join("\n", lines);
    }

    private static String names(Rule rule, List<Person> people) {
        var names =
                people.stream().filter(rule::allows).map(Person::name).sorted().toList();
        if (names.size() > MOST_NAMES) {
            return String.join(", ", names.subList(0, MOST_NAMES)) + " and " + (names.size() - MOST_NAMES) + " more";
        }
        return names.isEmpty() ? "nobody is in that group" : String.join(", ", names);
    }
}
