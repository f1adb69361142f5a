package dev.quorate.deploy.chats;

import dev.quorate.deploy.yaml.Spot;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/// What the operator's file may say of one chat. A new chat is a class like SlackService, and its name in `all`.
///
/// - `name`: as keys, accounts and rooms have it: `slack`
/// - `reader`: reads its part under `chats`
public record ChatKind(String name, Ids accounts, Ids rooms, Function<Spot, ChatService> reader) {
    public static List<ChatKind> all() {
        return List.of(SlackService.KIND, DiscordService.KIND, MattermostService.KIND);
    }

    /// What an id looks like. `example` is for whoever wrote something else.
    public record Ids(Pattern pattern, String example) {
        public boolean fit(String id) {
            return pattern.matcher(id).matches();
        }
    }
}
