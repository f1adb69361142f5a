package dev.quorate.deploy.cli;

import dev.quorate.deploy.chats.ChatKind;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.UsageException;
import dev.quorate.deploy.setup.NewChat;
import dev.quorate.deploy.setup.SetupException;
import java.util.List;

/// The options with which `rehearse` and `init` describe a chat that no configuration has yet.
final class ChatOptions {
    static final Option<String[]> SET = Option.of(
            "--set",
            "KEY=VALUE",
            String[].class,
            "A key of the chat's section under `chats`, such as url=https://chat.example.com. May be repeated.");

    private ChatOptions() {}

    /// `option` is the one that has named the room.
    static NewChat parse(Arguments given, Option<String> option, String room) {
        var kind = ChatKind.findByRoom(room).orElseThrow(() -> askForRoom(given, option, List.of()));
        try {
            return NewChat.parse(kind, room, given.get(SET).map(List::of).orElse(List.of()));
        } catch (SetupException e) {
            throw given.usageError(String.valueOf(e.getMessage()));
        }
    }

    static UsageException askForRoom(Arguments given, Option<String> option, List<String> configured) {
        var examples = configured.isEmpty()
                ? ChatKind.all().stream().map(kind -> kind.rooms().example()).toList()
                : configured;
        var flag = option.longName() + " ";
        return given.usageError(
                "Name the channel by its id, as in " + flag + String.join(" or " + flag, examples) + ".");
    }
}
