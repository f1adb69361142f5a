package dev.quorate.deploy.config;

import dev.quorate.deploy.chats.ChatKind;
import dev.quorate.deploy.config.ChatSettings.Console;
import dev.quorate.deploy.yaml.Mistakes;
import dev.quorate.deploy.yaml.YamlField;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/// Reads `chats`.
final class ChatsSection {
    /// The kernel's limit for a socket path is 108 bytes, including the final NUL.
    private static final int LONGEST_SOCKET = 107;

    private ChatsSection() {}

    static ChatSettings read(YamlField field) {
        var section = field.section(keys());
        if (section.values().isEmpty()) {
            throw section.lacks("no chat is configured; write console: {socket: /run/quorate/chat.sock}");
        }
        var mistakes = new Mistakes();
        var services = ChatKind.all().stream()
                .map(kind -> mistakes.read(() -> section.find(kind.name()).map(kind.reader())))
                .toList();
        var console = mistakes.read(() -> section.find("console").map(ChatsSection::parseConsole));
        mistakes.refuse();
        return new ChatSettings(
                services.stream().flatMap(service -> service.get().stream()).toList(), console.get());
    }

    private static List<String> keys() {
        return Stream.concat(ChatKind.all().stream().map(ChatKind::name), Stream.of("console"))
                .toList();
    }

    static Console readConsole(YamlField field) {
        return parseConsole(field.section(keys()).need("console", "{socket: /run/quorate/chat.sock}"));
    }

    private static Console parseConsole(YamlField field) {
        var section = field.section(List.of("socket", "allow-as"));
        var allowAs = section.read("allow-as", YamlField::flag, false);
        var example = "/run/quorate/chat.sock";
        var socket = section.need("socket", example).path(example);
        if (socket.toString().getBytes(StandardCharsets.UTF_8).length > LONGEST_SOCKET) {
            throw section.need("socket", example)
                    .wrong("longer than the " + LONGEST_SOCKET + " bytes allowed for a socket's path; write "
                            + example);
        }
        return new Console(socket, allowAs);
    }
}
