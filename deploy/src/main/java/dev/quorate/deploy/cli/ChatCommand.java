package dev.quorate.deploy.cli;

import dev.quorate.chat.console.ClientOptions;
import dev.quorate.chat.console.ConsoleClient;
import dev.quorate.deploy.config.ConfigurationFile;
import java.nio.file.Path;
import java.util.Optional;

/// `quorate chat`: finds the socket and hands over to the console's own client.
record ChatCommand(Call.Chat call, Streams streams) {
    int run() {
        return run(call.socket()
                .orElseGet(() -> ConfigurationFile.readConsole(call.config()).socket()));
    }

    private int run(Path socket) {
        var terminal = Streams.isTerminal();
        var options = new ClientOptions(
                socket,
                call.room(),
                call.as(),
                call.command(),
                call.json(),
                call.noWait(),
                call.timeout(),
                terminal,
                Streams.hasColor(),
                Optional.of(stateFolder().resolve("history")),
                ClientOptions.RECONNECT_TIMEOUT);
        return new ConsoleClient(options, System.in, streams.out(), streams.err()).run();
    }

    /// Returns Quorate's folder in the XDG state directory.
    static Path stateFolder() {
        var state = Optional.ofNullable(System.getenv("XDG_STATE_HOME"))
                .filter(path -> path.startsWith("/"))
                .map(Path::of)
                .orElseGet(() -> Path.of(System.getProperty("user.home", "."), ".local", "state"));
        return state.resolve("quorate");
    }
}
