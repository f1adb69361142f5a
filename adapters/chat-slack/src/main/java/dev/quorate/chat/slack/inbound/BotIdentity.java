package dev.quorate.chat.slack.inbound;

import org.jspecify.annotations.Nullable;

/// The bot's identity in Slack, from auth.test.
///
/// - `user`: the bot's own member id, `U0...`
/// - `team`: its workspace, `T0...`
/// - `enterprise`: its organization in an Enterprise Grid, else empty
public record BotIdentity(String user, String team, String enterprise) {
    /// In a Grid any workspace may be ours, since no delivery lists them. Requests and votes look the account up.
    boolean mayBeOurTeam(@Nullable String other) {
        return team.equals(other) || !enterprise.isEmpty();
    }
}
