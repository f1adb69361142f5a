package dev.quorate.deploy.cli;

import dev.quorate.core.port.Clock;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.wiring.ClusterWiring;

/// `quorate serve`.
record ServeCommand(Arguments given, Clock clock, CommandOutput streams) implements Command {
    static final Usage USAGE = Usage.of("serve", """
        Runs the bot in the foreground.
        SIGHUP reloads the configuration. SIGTERM stops the bot; open runs continue at its next start.\
        """, ServeCommand::new)
            .withOptions(Option.CONFIG)
            .withExamples("serve --config quorate.yaml");

    @Override
    public int run() throws InterruptedException {
        var configuration = ClusterWiring.addEndpoints(ConfigurationFile.read(given.configFile()), clock);
        return new ServerProcess(given.configFile(), configuration, clock, streams).run();
    }
}
