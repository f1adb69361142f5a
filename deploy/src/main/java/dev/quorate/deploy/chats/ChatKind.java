package dev.quorate.deploy.chats;

import dev.quorate.deploy.yaml.YamlField;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/// The configuration syntax of one chat. To add a chat, write a class like SlackService and list it in `all`.
///
/// - `name`: as used in keys, accounts and rooms, such as `slack`
/// - `example`: its shortest section under `chats`
/// - `reader`: reads its section under `chats`
public record ChatKind(
        String name, IdFormat accounts, IdFormat rooms, String example, Function<YamlField, ChatService> reader) {
    public static List<ChatKind> all() {
        return List.of(SlackService.KIND, DiscordService.KIND, MattermostService.KIND);
    }

    /// Whether this is a well-formed room of this chat, such as `slack:C024BE91L`.
    public boolean hasRoom(String room) {
        return room.startsWith(name + ":") && rooms.matches(room.substring(name.length() + 1));
    }

    /// The format of an ID. `example` is shown when a configured value does not match.
    public record IdFormat(Pattern pattern, String example) {
        public boolean matches(String id) {
            return pattern.matcher(id).matches();
        }
    }
}
