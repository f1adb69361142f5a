package dev.quorate.deploy.cli;

import java.util.List;

/// `quorate version` and `quorate --version`.
record VersionCommand(Streams streams) implements Command {
    static final Usage USAGE = Usage.of(
                    "version",
                    "Prints the version, the build and the version of Java.",
                    (_, _, streams) -> new VersionCommand(streams))
            .asIn("version");

    @Override
    public int run() {
        return streams.print(List.of(Build.running().line()));
    }
}
