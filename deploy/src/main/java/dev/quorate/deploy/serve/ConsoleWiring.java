package dev.quorate.deploy.serve;

import dev.quorate.chat.console.ConsoleChat;
import dev.quorate.core.port.Clock;
import dev.quorate.deploy.config.ChatSettings;
import dev.quorate.deploy.config.Configuration;
import java.util.List;
import java.util.function.Function;

/// Creates the terminal chat from the configuration, without opening it.
record ConsoleWiring(Configuration configuration, Clock clock) {
    ConsoleChat createChat(ChatSettings.Console console, Function<String, List<String>> completion) {
        var allowAs = console.allowAs() ? ConsoleChat.AllowAs.ROOT : ConsoleChat.AllowAs.NOBODY;
        var people = configuration.people();
        return new ConsoleChat(
                new ConsoleChat.Settings(
                        console.socket(),
                        consoleRooms(),
                        allowAs,
                        people,
                        people::resolveLogin,
                        configuration.page(),
                        console.sharedSocket().map(path -> new ConsoleChat.SharedSocket(path, people::hasLogin))),
                completion,
                clock);
    }

    List<String> consoleRooms() {
        return configuration.rooms().stream()
                .filter(room -> room.startsWith("console:"))
                .toList();
    }
}
