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

/// Creates the connections to the chat services, without opening them.
record ChatConnections(List<ChatService> services, Dependencies dependencies) {
    private interface Connector {
        Optional<Connection> to(ChatService service) throws IOException;
    }

    List<Connection> leading(Engine engine) {
        return by(service -> Optional.of(service.connect(dependencies, engine)));
    }

    List<Connection> standingBy() {
        return by(service -> service.connectAsStandby(dependencies));
    }

    private List<Connection> by(Connector connector) {
        var connections = new ArrayList<Connection>();
        for (var service : services) {
            try {
                connector.to(service).ifPresent(connections::add);
            } catch (ConnectionBlocked e) {
                throw new CannotStart(e.getMessage() + "; " + e.advice(), e);
            } catch (IOException e) {
                throw new CannotStart(e.getMessage() + "; write it again", e);
            }
        }
        return connections;
    }
}
