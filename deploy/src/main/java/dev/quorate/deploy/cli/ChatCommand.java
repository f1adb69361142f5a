package dev.quorate.deploy.cli;

import dev.quorate.chat.console.client.ClientOptions;
import dev.quorate.chat.console.client.ConsoleClient;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.StandardInput;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.setup.SharedSocketFolder;
import dev.quorate.deploy.yaml.ConfigException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// `quorate chat`: finds the socket and hands over to the console's own client.
public record ChatCommand(Arguments given, CommandOutput streams) implements Command {
    private static final int MAX_TIMEOUT_SECONDS = 7 * 24 * 3600;
    private static final int MAX_SOCKETS = 10;

    private static final Option<Path> SOCKET =
            Option.file("--socket", "The bot's socket. Default: the configured one.");
    private static final Option<String> ROOM = Option.text("--room", "ROOM", "The room to talk in, such as ops.");
    private static final Option<String> AS = Option.text(
            "--as", "PERSON", "Speak as this person, by name or login. Needs root and the setting allow-as.");
    private static final Option<String> COMMAND = new Option<>(
            List.of("-c", "--command"),
            "COMMAND",
            String.class,
            "Send one command, print the answers until it has finished, and exit. `-c -` does that for each line of"
                    + " the standard input, and ends each answer with an empty line. That is the default"
                    + " if the input is a pipe or a file.",
            Optional.empty());
    private static final Option<Boolean> FOLLOW = Option.flag(
            "--follow", "Print all that is said in the room, even if the standard input is a pipe or a file.");
    private static final Option<Boolean> JOURNAL =
            Option.flag("--journal", "Print every step of a run and every line of its hosts' journals.");
    private static final Option<Boolean> NO_WAIT = Option.flag("--no-wait", "Exit as soon as the plan is posted.");
    private static final Option<Integer> TIMEOUT =
            Option.of("--timeout", "SECONDS", Integer.class, "Stop waiting after this time. A running plan continues.");

    static final Usage USAGE = Usage.of("chat", "Talks to the running bot over its Unix socket.", ChatCommand::new)
            .withOptions(Option.CONFIG, SOCKET, ROOM, AS, COMMAND, FOLLOW, Option.JSON, JOURNAL, NO_WAIT, TIMEOUT)
            .withExamples("chat", "chat -c 'replace member 10.0.1.2 because its disk died'");

    @Override
    public int run() {
        var options = clientOptions(StandardInput.ofThisProcess());
        var client = new ConsoleClient(options, System.in, streams.out(), streams.err());
        var isUndeclaredPipe = options.command().isPresent() && !given.has(COMMAND) && !options.json();
        return isUndeclaredPipe ? client.runOnPipe() : client.run();
    }

    public ClientOptions clientOptions(StandardInput input) {
        if (given.has(SOCKET) && given.has(Option.CONFIG)) {
            throw given.usageError("Give either --config or --socket.");
        }
        if (given.has(COMMAND) && given.isOn(FOLLOW)) {
            throw given.usageError("Give either -c or --follow.");
        }
        var isPiped = input == StandardInput.SCRIPT && !given.isOn(FOLLOW);
        var command =
                isPiped ? given.get(COMMAND).or(() -> Optional.of(ConsoleClient.STDIN_ARGUMENT)) : given.get(COMMAND);
        if (command.isEmpty() && (given.wantsJson() || given.has(NO_WAIT) || given.has(TIMEOUT))) {
            throw given.usageError("--json, --no-wait and --timeout need -c COMMAND.");
        }
        var timeout = given.get(TIMEOUT);
        if (timeout.filter(seconds -> seconds < 1 || seconds > MAX_TIMEOUT_SECONDS)
                .isPresent()) {
            throw given.usageError("--timeout must be 1 to " + MAX_TIMEOUT_SECONDS + " seconds.");
        }
        var socket = given.get(SOCKET).orElseGet(this::readSocket);
        return new ClientOptions(
                socket,
                given.get(ROOM),
                given.get(AS),
                command,
                given.wantsJson(),
                given.isOn(JOURNAL),
                given.isOn(NO_WAIT),
                timeout.map(Duration::ofSeconds),
                CommandOutput.isTerminal(),
                CommandOutput.hasColor(),
                Optional.of(stateFolder().resolve("history")),
                ClientOptions.RECONNECT_TIMEOUT);
    }

    private Path readSocket() {
        try {
            return ConfigurationFile.readConsole(given.configFile()).socket();
        } catch (ConfigException e) {
            throw given.has(Option.CONFIG) ? e : addSharedSockets(e, SharedSocketFolder.DEFAULT);
        }
    }

    /// A colleague's configuration is in a home directory that this user cannot enter. The user chooses the socket,
    /// because anybody on the machine can open one that looks like a bot's.
    static ConfigException addSharedSockets(ConfigException cause, SharedSocketFolder folder) {
        var lines = new ArrayList<>(cause.lines());
        var sockets = folder.listSockets();
        sockets.entrySet().stream()
                .limit(MAX_SOCKETS)
                .forEach(socket -> lines.addAll(List.of(
                        TextEscaper.escapeLine(
                                "To talk to the bot that " + socket.getValue() + " runs on this machine:"),
                        TextEscaper.escapeLine("  quorate chat --socket " + Usage.quotePath(socket.getKey())))));
        if (sockets.isEmpty()) {
            lines.add("If a colleague runs the bot on this machine, ask them to start it, after `quorate init"
                    + " --add-person "
                    + System.getProperty("user.name") + "`.");
        }
        return new ConfigException(lines);
    }

    /// Returns Quorate's folder in the XDG state directory.
    private static Path stateFolder() {
        var state = Optional.ofNullable(System.getenv("XDG_STATE_HOME"))
                .filter(path -> path.startsWith("/"))
                .map(Path::of)
                .orElseGet(() -> Path.of(System.getProperty("user.home", "."), ".local", "state"));
        return state.resolve("quorate");
    }
}
