package dev.quorate.deploy.chats;

import dev.quorate.deploy.yaml.YamlField;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/// The configuration syntax of one chat. To add a chat, write a class like SlackService and list it in `all`.
///
/// - `name`: as used in keys, accounts and rooms, such as `slack`
/// - `requiredKeys`: what its section under `chats` must have, which may depend on the keys that are given
/// - `reader`: reads its section under `chats`
public record ChatKind(
        String name,
        IdFormat accounts,
        IdFormat rooms,
        Function<Map<String, String>, List<RequiredKey>> requiredKeys,
        Function<YamlField, ChatService> reader) {
    public static List<ChatKind> all() {
        return List.of(SlackService.KIND, DiscordService.KIND, MattermostService.KIND);
    }

    public static Optional<ChatKind> findByRoom(String room) {
        return all().stream().filter(kind -> kind.hasRoom(room)).findFirst();
    }

    /// Whether this is a well-formed room of this chat, such as `slack:C024BE91L`.
    public boolean hasRoom(String room) {
        return room.startsWith(name + ":") && rooms.matches(room.substring(name.length() + 1));
    }

    /// - `fallback`: the value if none is given; empty if the user must be asked
    /// - `what`: the value in words or, for a key that names a file, its content
    public record RequiredKey(String name, String fallback, String what, boolean isList) {
        static RequiredKey of(String name, String fallback, String what) {
            return new RequiredKey(name, fallback, what, false);
        }
    }

    /// The format of an ID. `example` is shown when a configured value does not match.
    public record IdFormat(Pattern pattern, String example) {
        public boolean matches(String id) {
            return pattern.matcher(id).matches();
        }
    }
}
