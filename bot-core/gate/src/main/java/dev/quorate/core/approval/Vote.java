package dev.quorate.core.approval;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.plan.Digest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// One person's yes or no to one digest. Votes are counted by person. `account` is where the vote came from, and is
/// used to check that the person is still the same.
public sealed interface Vote {
    /// Separates an account from the login that acted for it: `unix:bob said by root`.
    String SAID_BY = " said by ";

    String person();

    String account();

    Digest digest();

    Instant at();

    /// `bob`; or `bob (said by root)` or `bob (logged in as ubuntu)` where another login was behind it.
    default String voterLabel() {
        return voterLabel(person(), account());
    }

    static String voterLabel(String person, String account) {
        var mask = account.lastIndexOf(SAID_BY);
        var from = mask < 0 ? account.indexOf(SudoLogins.LOGIN_SEPARATOR) : mask;
        return from < 0 ? person : person + " (" + account.substring(from + 1).strip() + ")";
    }

    /// Returns the first vote against a plan. A plan that is stored as denied without one was withdrawn.
    static Optional<No> findDenial(List<Vote> votes) {
        return votes.stream().filter(No.class::isInstance).map(No.class::cast).findFirst();
    }

    static List<Yes> approvals(List<? extends Vote> votes) {
        return votes.stream().filter(Yes.class::isInstance).map(Yes.class::cast).toList();
    }

    /// `named` is the cluster's name where the approver typed it.
    record Yes(
            String person,
            String account,
            Digest digest,
            Instant at,
            Optional<String> reason,
            Optional<ClusterName> named)
            implements Vote {}

    record No(String person, String account, Digest digest, Instant at, String reason) implements Vote {}
}
