package dev.quorate.chat.console.client;

/// The exit codes of `quorate chat -c`.
final class ChatExitCode {
    /// Done, healthy, or the question was answered.
    static final int SUCCESS = 0;
    /// Refused, denied, failed, expired, void, unhealthy.
    static final int FAILURE = 1;
    /// Wrong usage, or no bot is listening.
    static final int USAGE = 2;
    /// Timed out waiting.
    static final int TIMED_OUT = 3;
    /// Stopped, or cannot go on without a person.
    static final int NEEDS_PERSON = 4;

    private ChatExitCode() {}
}
