package dev.quorate.core.approval;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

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

    /// Returns these facts with another answer to why this voter cannot read the plan.
    public ConsentFacts withUnread(String account, Optional<String> unread) {
        var voter = voterStatus(account);
        var changed = new HashMap<>(voters);
        changed.put(account, new AccountStatus(voter.person(), voter.doubt(), unread));
        return new ConsentFacts(asker, changed);
    }
}
