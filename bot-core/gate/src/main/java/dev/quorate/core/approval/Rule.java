package dev.quorate.core.approval;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/// The policy for one risk. It says how many people of which groups must approve, and how soon. It may also require a
/// reason, that the approver types the cluster's name, or that one approval comes from the terminal.
///
/// - `fitsTeam`: the policy names no number, so the size of the team decides it; see [#fitTo]
public record Rule(
        int approvals,
        Set<String> from,
        Duration expires,
        boolean reason,
        boolean typeClusterName,
        boolean terminalApproval,
        boolean fitsTeam) {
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

    /// Returns the sorted names of those among these people who may approve a plan of this asker.
    public List<String> listApprovers(String asker, List<Person> people) {
        return people.stream()
                .filter(person -> allows(person) && !person.name().equals(asker))
                .map(Person::name)
                .sorted()
                .toList();
    }

    /// Returns the rule for one request. A rule that fits the team asks for no more approvals than the others can
    /// give, and never for less than one. The request stores the result, so the number never changes afterwards.
    ///
    /// - `team`: everybody with an account for the cluster's rooms
    public Rule fitTo(String asker, List<Person> team) {
        return fitsTeam ? withApprovals(Math.clamp(listApprovers(asker, team).size(), 1, approvals), true) : this;
    }

    /// Whether both rules demand the same, no matter what has decided the number.
    public boolean demandsSameAs(Rule other) {
        return withApprovals(approvals, other.fitsTeam).equals(other);
    }

    private Rule withApprovals(int count, boolean isFitted) {
        return new Rule(count, from, expires, reason, typeClusterName, terminalApproval, isFitted);
    }

    /// Whether these people can both ask for a plan and approve it. Anybody may ask, but the asker cannot approve.
    public boolean canBeMetBy(List<Person> people) {
        return people.size() > approvals && people.stream().filter(this::allows).count() >= approvals;
    }
}
