package dev.quorate.deploy.config;

import dev.quorate.deploy.chats.ChatKind;
import dev.quorate.deploy.config.ChatSettings.Console;
import dev.quorate.deploy.yaml.ConfigErrors;
import dev.quorate.deploy.yaml.YamlField;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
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
        var section = field.asSection(List.of("socket", "shared-socket", "allow-as"));
        var allowAs = section.read("allow-as", YamlField::asBoolean, false);
        var example = "/run/quorate/chat.sock";
        var socket = readSocket(section.require("socket", example), example);
        var shared = section.find("shared-socket").map(at -> {
            var path = readSocket(at, "/var/tmp/quorate-alice/chat.sock");
            if (path.equals(socket)) {
                throw at.error("the same path as `socket`; write another one, in a directory of its own");
            }
            return path;
        });
        return new Console(socket, allowAs, shared);
    }

    private static Path readSocket(YamlField field, String example) {
        var socket = field.asPath(example);
        if (socket.toString().getBytes(StandardCharsets.UTF_8).length > MAX_SOCKET_PATH) {
            throw field.error(
                    "longer than the " + MAX_SOCKET_PATH + " bytes allowed for a socket's path; write " + example);
        }
        return socket;
    }
}
