package dev.quorate.deploy.chats;

import dev.quorate.deploy.yaml.YamlField;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/// The configuration syntax of one chat. To add a chat, write a class like SlackService and list it in `all`.
///
/// - `name`: as used in keys, accounts and rooms, such as `slack`
/// - `reader`: reads its section under `chats`
public record ChatKind(String name, IdFormat accounts, IdFormat rooms, Function<YamlField, ChatService> reader) {
    public static List<ChatKind> all() {
        return List.of(SlackService.KIND, DiscordService.KIND, MattermostService.KIND);
    }

    /// The format of an ID. `example` is shown when a configured value does not match.
    public record IdFormat(Pattern pattern, String example) {
        public boolean matches(String id) {
            return pattern.matcher(id).matches();
        }
    }
}
