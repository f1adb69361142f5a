package dev.quorate.deploy.config;

import dev.quorate.deploy.chats.ChatService;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The chats that people reach the bot through; at least one.
public record ChatSettings(List<ChatService> services, Optional<Console> console) {
    public ChatSettings {
        services = List.copyOf(services);
    }

    public boolean hasService(String name) {
        return services.stream().anyMatch(service -> service.name().equals(name));
    }

    /// `allowAs` lets root speak as any person: for exercises. `sharedSocket` is open to the listed people's logins.
    public record Console(Path socket, boolean allowAs, Optional<Path> sharedSocket) {}
}
