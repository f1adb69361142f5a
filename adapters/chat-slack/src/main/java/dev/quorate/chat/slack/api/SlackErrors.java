package dev.quorate.chat.slack.api;

import dev.quorate.core.delivery.chat.Result;
import java.util.function.BooleanSupplier;

/// Turns Slack's error codes into results, with advice on what a person can do. Source: the error tables of each
/// method on docs.slack.dev.
final class SlackErrors {
    private SlackErrors() {}

    /// Gives up an outbox entry only for an error known to be about that entry. Any other error may be temporary.
    ///
    /// - `isServed`: whether Slack answers us at all; called only for an unknown error
    static <T> Result<T> toResult(String error, String method, BooleanSupplier isServed) {
        return switch (error) {
            case "not_in_channel" -> channelRefusal(error, "Invite the bot: /invite it in that channel.");
            case "channel_not_found" ->
                channelRefusal(
                        error,
                        "The bot cannot see that channel: check its id in the configuration, or invite the bot.");
            case "is_archived" -> channelRefusal(error, "The channel is archived: unarchive it, or bind another room.");
            case String code
            when code.equals("restricted_action") && method.startsWith("files.") ->
                new Result.Refused<>(
                        error, "A workspace setting keeps the bot from uploading files.", Result.Scope.MESSAGE);
            case "restricted_action", "restricted_action_read_only_channel", "restricted_action_thread_only_channel" ->
                channelRefusal(error, "A workspace setting keeps the bot from posting there: ask a workspace admin.");
            case "invalid_auth", "not_authed", "token_revoked", "token_expired", "account_inactive" ->
                accountRefusal(error, "Slack rejects the bot token: reinstall the app and replace the token file.");
            case "missing_scope", "no_permission", "not_allowed_token_type" ->
                // Without files or the history, the bot can still post.
                new Result.Refused<>(
                        error,
                        "The app lacks a scope for " + method
                                + ": reinstall it from the manifest, and run `quorate check`.",
                        method.startsWith("chat.") ? Result.Scope.ACCOUNT : Result.Scope.MESSAGE);
            case "ekm_access_denied",
                    "org_login_required",
                    "accesslimited",
                    "team_access_not_granted",
                    "two_factor_setup_required",
                    "message_limit_exceeded" ->
                accountRefusal(error, "The workspace does not let the bot post: ask an administrator of Slack.");
            case "msg_too_long",
                    "msg_blocks_too_long",
                    "invalid_blocks",
                    "invalid_blocks_format",
                    "invalid_arguments",
                    "metadata_too_large",
                    "no_text",
                    "cant_update_message",
                    "edit_window_closed",
                    "update_failed",
                    "http_413" ->
                new Result.Refused<>(error, "Slack rejects the message as it was laid out.", Result.Scope.MESSAGE);
            case "message_not_found", "thread_not_found" ->
                new Result.Refused<>(error, "Somebody deleted the message it belongs to.", Result.Scope.THREAD);
            case "restricted_action_thread_locked", "cannot_reply_to_message" ->
                new Result.Refused<>(error, "Nobody can reply there any more.", Result.Scope.THREAD);
            case "internal_error", "fatal_error", "service_unavailable", "request_timeout", "team_added_to_org" ->
                new Result.Unknown<>(method + ": " + error);
            default ->
                isServed.getAsBoolean()
                        ? new Result.Refused<>(
                                error, "See the errors of " + method + " on docs.slack.dev.", Result.Scope.UNCLEAR)
                        : accountRefusal(error, "Slack or a proxy refuses every call. Run `quorate check`.");
        };
    }

    /// Slack offers a slash command in a person's notes and between two people. Nobody can invite the bot there, so a
    /// retry is of no use, and only the command's response URL reaches the person.
    static <T> Result<T> inChannel(String channel, Result<T> outcome) {
        return SlackLocation.isDirect(channel)
                        && outcome instanceof Result.Refused<T> no
                        && no.error().equals("channel_not_found")
                ? new Result.Refused<>(
                        no.error(), "The bot is not in that conversation. Ask again.", Result.Scope.CONVERSATION)
                : outcome;
    }

    private static <T> Result<T> channelRefusal(String error, String whatToDo) {
        return new Result.Refused<>(error, whatToDo, Result.Scope.CHANNEL);
    }

    private static <T> Result<T> accountRefusal(String error, String whatToDo) {
        return new Result.Refused<>(error, whatToDo, Result.Scope.ACCOUNT);
    }
}
