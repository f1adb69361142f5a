package dev.quorate.deploy.check;

import dev.quorate.core.delivery.chat.SetupCheckResult;
import dev.quorate.core.port.Clock;
import dev.quorate.deploy.chats.ChatService;
import dev.quorate.deploy.config.Configuration;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Checks whether people can reach the bot through a chat service and get a plan approved there.
public final class ChatServiceCheck {
    private ChatServiceCheck() {}

    static List<CheckLine> run(Configuration configuration, ChatService service, Clock clock) {
        var chat = service.name();
        var lines = new ArrayList<CheckLine>();
        if (!configuration.people().hasAccountsOn(chat)) {
            lines.add(CheckLine.warn(
                    chat + ": nobody under `people` has a " + chat + " account",
                    "write " + chat + ": ID for each person who should use it"));
        }
        var rooms = listRooms(configuration, chat + ":");
        if (rooms.isEmpty()) {
            lines.add(CheckLine.warn(
                    chat + ": no cluster has a room in this chat",
                    "write " + chat + ":CHANNEL-ID under a cluster's rooms"));
        }
        try {
            service.checkSetup(rooms, configuration.people().namesOn(chat), clock)
                    .forEach(result -> lines.add(toLine(chat + ": " + result.what(), result)));
        } catch (IOException e) {
            lines.add(CheckLine.fail(chat + ": " + e.getMessage(), "put the token into that file"));
        }
        return lines;
    }

    private static List<String> listRooms(Configuration configuration, String chat) {
        return configuration.rooms().stream()
                .filter(room -> room.startsWith(chat))
                .map(room -> room.substring(chat.length()))
                .toList();
    }

    public static CheckLine toLine(String what, SetupCheckResult result) {
        return switch (result.grade()) {
            case GOOD -> CheckLine.ok(what);
            case POOR -> CheckLine.warn(what, result.instead());
            case BAD -> CheckLine.fail(what, result.instead());
        };
    }
}
