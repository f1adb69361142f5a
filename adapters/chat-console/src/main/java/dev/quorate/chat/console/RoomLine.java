package dev.quorate.chat.console;

import com.fasterxml.jackson.databind.node.ObjectNode;

/// A line of a room. `number` grows with every line, over restarts of the bot too.
record RoomLine(long number, String forListed, String forStranger) {
    static RoomLine of(long number, ObjectNode line) {
        var json = write(number, line);
        return new RoomLine(number, json, json);
    }

    static String write(long number, ObjectNode line) {
        return ConsoleProtocol.toMaskedLine(line.deepCopy().put("seq", number));
    }

    String jsonFor(ConsoleRoom.Reader reader) {
        return reader.isListed() ? forListed : forStranger;
    }
}
