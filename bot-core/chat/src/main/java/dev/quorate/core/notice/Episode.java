package dev.quorate.core.notice;

import java.util.List;

/// What a post-mortem is about: an incident, or a run that belongs to none.
public sealed interface Episode permits IncidentSummary, RunRecap {
    /// What people type to name it.
    String shortId();

    Recap recap();

    /// Six lines for a chat: its duration, cause, impact, repair, data, and what is left to do.
    default List<String> recapLines() {
        return recap().toLines();
    }
}
