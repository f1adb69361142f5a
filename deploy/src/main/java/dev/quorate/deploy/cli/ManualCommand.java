package dev.quorate.deploy.cli;

import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Usage;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// `quorate manual`: the help of all commands as a man page.
record ManualCommand(CommandOutput streams) implements Command {
    static final Usage USAGE = Usage.of(
                    "manual", "Prints the man page.", (_, _, commandOutput) -> new ManualCommand(commandOutput))
            .withExamples("manual | man -l -");

    @Override
    public int run() {
        return streams.print(List.of(renderManPage().stripTrailing()));
    }

    private static String renderManPage() {
        return ".TH QUORATE 1\n.SH NAME\nquorate \\- repair etcd from a chat, after a second person has approved\n"
                + CommandList.allCommands().map(ManualCommand::renderSection).collect(Collectors.joining())
                + ".SH FILES\n" + Usage.DEFAULT_CONFIG + ", /var/lib/quorate, /usr/share/doc/quorate\n";
    }

    private static String renderSection(CommandSpec command) {
        var help = command.commandLine().setUsageHelpWidth(72).getUsageMessage(CommandLine.Help.Ansi.OFF);
        var escaped = help.replace("\\", "\\e").replace("-", "\\-").replaceAll("(?m)^", "\\\\&");
        return ".SH \"" + command.qualifiedName(" ").toUpperCase(Locale.ROOT) + "\"\n.nf\n" + escaped + ".fi\n";
    }
}
