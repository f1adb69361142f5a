package dev.quorate.deploy.serve;

import dev.quorate.core.engine.Engine;
import dev.quorate.core.network.ConnectionBlocked;
import dev.quorate.deploy.chats.ChatService;
import dev.quorate.deploy.chats.ChatService.Connection;
import dev.quorate.deploy.chats.ChatService.Dependencies;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Creates the connections to the chat services, without opening them.
record ChatConnectionFactory(List<ChatService> services, Dependencies dependencies) {
    private interface Connector {
        Optional<Connection> connect(ChatService service) throws IOException;
    }

    List<Connection> createForLeader(Supplier<Engine> engine) {
        return createAll(service -> Optional.of(service.connect(dependencies, engine)));
    }

    List<Connection> createForStandby() {
        return createAll(service -> service.connectAsStandby(dependencies));
    }

    private List<Connection> createAll(Connector connector) {
        var connections = new ArrayList<Connection>();
        for (var service : services) {
            try {
                connector.connect(service).ifPresent(connections::add);
            } catch (ConnectionBlocked e) {
                throw new StartupException(e.getMessage() + "; " + e.advice(), e);
            } catch (IOException e) {
                throw new StartupException(e.getMessage() + "; write it again", e);
            }
        }
        return connections;
    }
}
