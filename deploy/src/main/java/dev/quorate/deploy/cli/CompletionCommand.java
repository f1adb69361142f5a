package dev.quorate.deploy.cli;

import dev.quorate.core.settings.ShellWords;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Operand;
import dev.quorate.deploy.cli.io.Usage;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// `quorate completion`: tab completion for a shell.
record CompletionCommand(Arguments given, CommandOutput streams) implements Command {
    private static final Operand SHELL = Operand.required("SHELL", "bash, zsh or fish.");

    static final Usage USAGE = Usage.of("completion", "Prints a script for tab completion.", CompletionCommand::new)
            .withOperands(SHELL)
            .withExamples("completion bash");

    @Override
    public int run() {
        return streams.print(List.of(buildScript().stripTrailing()));
    }

    private String buildScript() {
        return switch (given.requireOperand(SHELL)) {
            case "bash" -> AutoComplete.bash("quorate", CommandList.newParser());
            case "zsh" -> zshScript();
            case "fish" ->
                CommandList.allCommands().flatMap(CompletionCommand::fishLines).collect(Collectors.joining("\n"));
            default -> throw given.usageError("SHELL must be one of: bash, zsh, fish.");
        };
    }

    private static String zshScript() {
        var start = "#compdef quorate\ncase ${words[CURRENT-1]} in (" + String.join("|", fileOptions())
                + ") _files; return ;; esac\ncase \"quorate ${words[2,CURRENT-1]} \" in\n";
        var cases = CommandList.allCommands().toList().reversed().stream().map(CompletionCommand::zshCase);
        return cases.collect(Collectors.joining("", start, "esac || _files\n"));
    }

    private static List<String> fileOptions() {
        return CommandList.allCommands()
                .flatMap(command -> command.options().stream())
                .filter(option -> option.paramLabel().equals("FILE"))
                .map(OptionSpec::longestName)
                .distinct()
                .toList();
    }

    private static String zshCase(CommandSpec command) {
        return "  " + ShellWords.quote(command.qualifiedName(" ") + " ") + "*) compadd -- "
                + String.join(" ", command.subcommands().keySet()) + " "
                + String.join(" ", command.optionsMap().keySet()) + " ;;\n";
    }

    private static Stream<String> fishLines(CommandSpec command) {
        var start = "complete -c quorate -n "
                + ShellWords.quoteAlways(
                        command.parent() == null
                                ? "__fish_use_subcommand"
                                : "__fish_seen_subcommand_from " + command.name())
                + " ";
        return Stream.concat(
                command.subcommands().keySet().stream().map(name -> start + "-f -a " + name),
                command.options().stream()
                        .map(option -> start + "-l " + option.longestName().substring(2)
                                + (option.arity().max() > 0 ? " -r" : "")));
    }
}
