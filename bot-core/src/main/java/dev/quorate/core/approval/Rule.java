package dev.quorate.core.approval;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/// The policy for one risk. It says how many people of which groups must approve, and how soon. It may also require a
/// reason, that the approver types the cluster's name, or that one approval comes from the terminal.
public record Rule(
        int approvals,
        Set<String> from,
        Duration expires,
        boolean reason,
        boolean typeClusterName,
        boolean terminalApproval) {
    public Rule {
        from = Set.copyOf(from);
        if (approvals < 1 || from.isEmpty() || expires.isNegative() || expires.isZero()) {
            throw new IllegalArgumentException("a rule wants at least one approval, one group and some time");
        }
    }

    /// `etcd-oncall, sre`.
    public String groupNames() {
        return String.join(", ", from.stream().sorted().toList());
    }

    public boolean allows(Person person) {
        return person.groups().stream().anyMatch(from::contains);
    }

    /// Whether these people can both ask for a plan and approve it. Anybody may ask, but the asker cannot approve.
    public boolean canBeMetBy(List<Person> people) {
        return people.size() > approvals && people.stream().filter(this::allows).count() >= approvals;
    }
}
