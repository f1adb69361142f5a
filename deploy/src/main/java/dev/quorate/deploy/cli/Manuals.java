package dev.quorate.deploy.cli;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Generates the man page and the shell completions from the same command definitions as the help.
final class Manuals {
    private Manuals() {}

    static String page() {
        return ".TH QUORATE 1\n.SH NAME\nquorate \\- repair etcd from a chat, with the approval of a second person\n"
                + commands()
                        .map(command -> ".SH \"" + command.qualifiedName(" ").toUpperCase(Locale.ROOT) + "\"\n.nf\n"
                                + command.commandLine()
                                        .setUsageHelpWidth(72)
                                        .getUsageMessage(CommandLine.Help.Ansi.OFF)
                                        .replace("\\", "\\e")
                                        .replace("-", "\\-")
                                        .replaceAll("(?m)^", "\\\\&")
                                + ".fi\n")
                        .collect(Collectors.joining())
                + ".SH FILES\n" + Usage.CONFIG + ", /var/lib/quorate, /usr/share/doc/quorate\n";
    }

    static Optional<String> completion(String shell) {
        return switch (shell) {
            case "bash" -> Optional.of(AutoComplete.bash("quorate", new CommandLine(Usage.all())));
            case "zsh" ->
                Optional.of(commands().toList().reversed().stream()
                        .map(Manuals::zsh)
                        .collect(Collectors.joining(
                                "",
                                "#compdef quorate\ncase ${words[CURRENT-1]} in (" + String.join("|", fileOptions())
                                        + ") _files; return ;; esac\ncase \"quorate ${words[2,CURRENT-1]} \" in\n",
                                "esac || _files\n")));
            case "fish" -> Optional.of(commands().flatMap(Manuals::fish).collect(Collectors.joining("\n")));
            default -> Optional.empty();
        };
    }

    private static List<String> fileOptions() {
        return commands()
                .flatMap(command -> command.options().stream())
                .filter(option -> option.paramLabel().equals("FILE"))
                .map(OptionSpec::longestName)
                .distinct()
                .toList();
    }

    private static String zsh(CommandSpec command) {
        return "  '" + command.qualifiedName(" ") + " '*) compadd -- "
                + String.join(" ", command.subcommands().keySet()) + " "
                + String.join(" ", command.optionsMap().keySet()) + " ;;\n";
    }

    private static Stream<String> fish(CommandSpec command) {
        var start = "complete -c quorate -n '"
                + (command.parent() == null ? "__fish_use_subcommand" : "__fish_seen_subcommand_from " + command.name())
                + "' ";
        return Stream.concat(
                command.subcommands().keySet().stream().map(name -> start + "-f -a " + name),
                command.options().stream()
                        .map(option -> start + "-l " + option.longestName().substring(2)
                                + (option.arity().max() > 0 ? " -r" : "")));
    }

    private static Stream<CommandSpec> commands() {
        return Usage.tree(new CommandLine(Usage.all()).getCommandSpec());
    }
}
