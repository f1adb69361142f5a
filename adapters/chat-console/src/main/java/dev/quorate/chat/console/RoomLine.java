package dev.quorate.chat.console;

import com.fasterxml.jackson.databind.node.ObjectNode;

/// A line of a room. `number` grows with every line, over restarts of the bot too.
record RoomLine(long number, String json) {
    static RoomLine of(long number, ObjectNode line) {
        return new RoomLine(number, ConsoleProtocol.toLine(line.deepCopy().put("seq", number)));
    }
}
