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

    boolean hasService(String name) {
        return services.stream().anyMatch(service -> service.name().equals(name));
    }

    /// `allowAs` lets root speak as any person: for exercises.
    public record Console(Path socket, boolean allowAs) {}
}
