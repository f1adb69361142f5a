package dev.quorate.deploy.cli;

import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.wiring.BuildInfo;
import java.util.List;

/// `quorate version` and `quorate --version`.
record VersionCommand(CommandOutput streams) implements Command {
    static final Usage USAGE = Usage.of(
                    "version",
                    "Prints the version, the build and the version of Java.",
                    (_, _, commandOutput) -> new VersionCommand(commandOutput))
            .withExamples("version");

    @Override
    public int run() {
        return streams.print(List.of(BuildInfo.current().describe()));
    }
}
