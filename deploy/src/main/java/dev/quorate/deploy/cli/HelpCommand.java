package dev.quorate.deploy.cli;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/// `quorate help`, and `--help` after any command.
record HelpCommand(CommandLine topic, Streams streams) implements Command {
    private static final Operand COMMAND = Operand.any("COMMAND", "A command, such as `record show`.");

    static final Usage USAGE = Usage.of(
                    "help",
                    "Explains a command.",
                    (given, _, streams) -> new HelpCommand(find(given.all(COMMAND)), streams))
            .taking(COMMAND)
            .asIn("help record list");

    private static CommandLine find(List<String> words) {
        var command = CommandList.parser();
        for (var word : words) {
            var next = command.getSubcommands().get(word);
            if (next == null) {
                throw Arguments.unknown(command, word);
            }
            command = next;
        }
        return command;
    }

    @Override
    public int run() {
        return streams.print(List.of(topic.getUsageMessage(Ansi.OFF).stripTrailing()));
    }
}
