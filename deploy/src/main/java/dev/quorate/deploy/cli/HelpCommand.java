package dev.quorate.deploy.cli;

import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Operand;
import dev.quorate.deploy.cli.io.Usage;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/// `quorate help`, and `--help` after any command.
record HelpCommand(CommandLine topic, CommandOutput streams) implements Command {
    private static final Operand COMMAND = Operand.any("COMMAND", "A command, such as `record show`.");

    static final Usage USAGE = Usage.of(
                    "help",
                    "Explains a command.",
                    (given, output) -> new HelpCommand(findCommand(given.operandValues(COMMAND)), output))
            .withOperands(COMMAND)
            .withExamples("help record list");

    private static CommandLine findCommand(List<String> words) {
        var command = CommandList.newParser();
        for (var word : words) {
            var next = command.getSubcommands().get(word);
            if (next == null) {
                throw Arguments.unknownWordError(command, word);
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
