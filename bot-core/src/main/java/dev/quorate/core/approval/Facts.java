package dev.quorate.core.approval;

import java.util.Map;

/// What is known at one moment about everybody whose consent a plan depends on.
///
/// - `asker`: the current owner of the asker's accounts
/// - `voters`: by account
public record Facts(Standing asker, Map<String, Standing> voters) {
    public Facts {
        voters = Map.copyOf(voters);
    }

    public Standing voter(String account) {
        return voters.getOrDefault(account, Standing.NOBODY);
    }
}
