package dev.quorate.core.delivery.chat;

/// One thing that `quorate check` tried in a chat. `instead` says what to do, and is empty where all is well.
public record SetupCheckResult(Grade grade, String what, String instead) {
    public enum Grade {
        GOOD,
        /// Works, but is not as it should be.
        POOR,
        BAD
    }
}
