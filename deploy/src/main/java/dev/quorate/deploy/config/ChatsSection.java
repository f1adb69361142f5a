package dev.quorate.deploy.config;

import dev.quorate.deploy.chats.ChatKind;
import dev.quorate.deploy.config.ChatSettings.Console;
import dev.quorate.deploy.yaml.ConfigErrors;
import dev.quorate.deploy.yaml.YamlField;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/// Reads `chats`.
final class ChatsSection {
    /// The kernel's limit for a socket path is 108 bytes, including the final NUL.
    private static final int MAX_SOCKET_PATH = 107;

    private ChatsSection() {}

    static ChatSettings read(YamlField field) {
        var section = field.asSection(keys());
        if (section.values().isEmpty()) {
            throw section.missingKeyError("no chat is configured; write console: {socket: /run/quorate/chat.sock}");
        }
        var configErrors = new ConfigErrors();
        var services = ChatKind.all().stream()
                .map(kind ->
                        configErrors.tryRead(() -> section.find(kind.name()).map(kind.reader())))
                .toList();
        var console = configErrors.tryRead(() -> section.find("console").map(ChatsSection::parseConsole));
        configErrors.throwIfAny();
        return new ChatSettings(
                services.stream().flatMap(service -> service.get().stream()).toList(), console.get());
    }

    private static List<String> keys() {
        return Stream.concat(ChatKind.all().stream().map(ChatKind::name), Stream.of("console"))
                .toList();
    }

    static Console readConsole(YamlField field) {
        return parseConsole(field.asSection(keys()).require("console", "{socket: /run/quorate/chat.sock}"));
    }

    private static Console parseConsole(YamlField field) {
        var section = field.asSection(List.of("socket", "allow-as"));
        var allowAs = section.read("allow-as", YamlField::asBoolean, false);
        var example = "/run/quorate/chat.sock";
        var socket = section.require("socket", example).asPath(example);
        if (socket.toString().getBytes(StandardCharsets.UTF_8).length > MAX_SOCKET_PATH) {
            throw section.require("socket", example)
                    .error("longer than the " + MAX_SOCKET_PATH + " bytes allowed for a socket's path; write "
                            + example);
        }
        return new Console(socket, allowAs);
    }
}
