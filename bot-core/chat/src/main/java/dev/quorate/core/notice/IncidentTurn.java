package dev.quorate.core.notice;

import java.time.Instant;

/// The place of a message of the watch in a chat with threads.
///
/// - `alarm`: names the thread; it is the id of the message that began it
/// - `id`: the same if a bot that has crashed tells this turn again
/// - `summary`: the turn in a sentence or two, without advice and without logs
/// - `state`: how things stand, for the top of earlier messages

public record IncidentTurn(String alarm, String id, Kind kind, Instant at, String summary, String state) {

    public enum Kind {
        /// Begins the thread.
        ALARM,
        /// Goes into the channel, and its summary into the thread.
        NEWS,
        /// Goes into the thread.
        DETAIL,
        /// Goes into the thread, and leaves the earlier advice valid. It tells what a person did.
        NOTE,
        /// Is no message, and only renews the state on top of the alarm.
        STATE,
        /// Is like `STATE`, for a turn that is held back. The latest report is outdated meanwhile.
        HELD,
        /// Is no message, and only adds the report's file to the thread.
        FILE;

        public boolean isInChannel() {
            return this == ALARM || this == NEWS;
        }

        /// Whether it has a whole report, which makes the advice of the one before it outdated.
        public boolean isReport() {
            return isInChannel() || this == DETAIL;
        }
    }
}
