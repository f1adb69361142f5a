package dev.quorate.core.run;

/// The place in a chat where a message was posted and is answered: a room as the configuration writes it
/// (`console:ops`) and a thread id that only the room's adapter understands. Without a thread it is the room itself,
/// and a run's notices go to the run's card in that room.
public record Place(String room, String thread) {
    /// `console` of `console:ops`.
    public String chat() {
        var colon = room.indexOf(':');
        return colon < 0 ? room : room.substring(0, colon);
    }

    /// `ops` of `console:ops`.
    public String channel() {
        return room.substring(room.indexOf(':') + 1);
    }
}
