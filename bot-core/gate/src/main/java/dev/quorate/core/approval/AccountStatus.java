package dev.quorate.core.approval;

import dev.quorate.core.plan.Refusal;
import java.util.Optional;

/// What is known about an account at one moment.
///
/// - `person`: its owner; empty if it has none
/// - `doubt`: why its chat does not vouch for it
/// - `unread`: why the account cannot read the whole plan, as the end of a sentence
public record AccountStatus(Optional<Person> person, Optional<Refusal> doubt, Optional<String> unread) {
    /// The status of an account that was not looked up.
    public static final AccountStatus NOT_LOOKED_UP =
            new AccountStatus(Optional.empty(), Optional.empty(), Optional.empty());

    /// Returns the status of a person against whom there is no objection.
    public static AccountStatus of(Person person) {
        return new AccountStatus(Optional.of(person), Optional.empty(), Optional.empty());
    }
}
