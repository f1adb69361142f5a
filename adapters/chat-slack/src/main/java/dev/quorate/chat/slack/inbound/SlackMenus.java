package dev.quorate.chat.slack.inbound;

import dev.quorate.core.command.CommandForm;
import dev.quorate.core.command.CompletionItem;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.notice.Card;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.port.chat.People;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/// What forms and the Home tab offer. `candidates` takes the room.
public record SlackMenus(
        List<CommandForm> offers,
        BiFunction<Phrase.Kind, String, List<CompletionItem>> candidates,
        Function<People.Account, Map<String, List<Card>>> overview) {
    /// The empty menus of a standby bot.
    public static final SlackMenus NONE = new SlackMenus(List.of(), (_, _) -> List.of(), _ -> Map.of());

    public static SlackMenus of(Engine engine) {
        return new SlackMenus(
                engine.listCommands(),
                (kind, room) -> engine.suggestValues(kind, room, Optional.empty(), ""),
                engine::openCardsByCluster);
    }
}
