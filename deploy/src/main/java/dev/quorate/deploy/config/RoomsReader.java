package dev.quorate.deploy.config;

import dev.quorate.deploy.chats.ChatKind;
import dev.quorate.deploy.chats.ChatKind.IdFormat;
import dev.quorate.deploy.yaml.ConfigErrors;
import dev.quorate.deploy.yaml.YamlField;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads `rooms`. A room's chat must be under `chats`, or the room would look configured but get no answers.
final class RoomsReader {
    private static final IdFormat CONSOLE_FORMAT =
            new IdFormat(Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}"), "console:ops");

    private record RoomKind(String chat, IdFormat ids, Predicate<ChatSettings> served) {}

    private final List<RoomKind> kinds = new ArrayList<>();

    private final Supplier<ChatSettings> chats;

    RoomsReader(Supplier<ChatSettings> chats) {
        this.chats = chats;
        for (var kind : ChatKind.all()) {
            kinds.add(new RoomKind(kind.name(), kind.rooms(), read -> read.hasService(kind.name())));
        }
        kinds.add(new RoomKind("console", CONSOLE_FORMAT, read -> read.console().isPresent()));
    }

    List<String> read(YamlField field) {
        var example = "[\"console:ops\"]";
        ConfigErrors.readEach(field.asList(example), this::check);
        return field.asTexts(example);
    }

    private void check(YamlField field) {
        check(field.asText("a room such as console:ops"), field);
    }

    /// Reports a mistake at `field`.
    void check(String text, YamlField field) {
        var kind = kinds.stream()
                .filter(known -> text.startsWith(known.chat() + ":"))
                .findFirst()
                .orElseThrow(() -> field.error("not a room; write " + listForms()));
        if (!kind.ids().matches(text.substring(kind.chat().length() + 1))) {
            throw field.error("not a room of " + kind.chat() + "; write one such as "
                    + kind.ids().example());
        }
        if (!kind.served().test(chats.get())) {
            throw field.error("chats has no " + kind.chat() + "; write chats." + kind.chat() + " or remove this room");
        }
    }

    private static String listForms() {
        return ChatKind.all().stream().map(kind -> kind.name() + ":ID").collect(Collectors.joining(", "))
                + " or console:NAME";
    }
}
