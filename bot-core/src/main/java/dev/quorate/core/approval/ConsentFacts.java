package dev.quorate.core.approval;

import java.util.Map;

/// What is known at one moment about everybody whose consent a plan depends on.
///
/// - `asker`: the current owner of the asker's accounts
/// - `voters`: by account
public record ConsentFacts(AccountStatus asker, Map<String, AccountStatus> voters) {
    public ConsentFacts {
        voters = Map.copyOf(voters);
    }

    public AccountStatus voterStatus(String account) {
        return voters.getOrDefault(account, AccountStatus.NOT_LOOKED_UP);
    }
}
