package dev.quorate.deploy.cli;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine;

/// `quorate manual`: the help of all commands as a man page.
record ManualCommand(Streams streams) implements Command {
    static final Usage USAGE = Usage.of("manual", "Prints the man page.", (_, _, streams) -> new ManualCommand(streams))
            .asIn("manual | man -l -");

    @Override
    public int run() {
        return streams.print(List.of(page().stripTrailing()));
    }

    private static String page() {
        return ".TH QUORATE 1\n.SH NAME\nquorate \\- repair etcd from a chat, after a second person has approved\n"
                + CommandList.commands()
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
}
