package dev.quorate.deploy.cli;

import dev.quorate.core.port.Clock;
import dev.quorate.deploy.config.ConfigurationFile;

/// `quorate serve`.
record ServeCommand(Arguments given, Clock clock, Streams streams) implements Command {
    static final Usage USAGE =
            Usage.of("serve", """
                Runs the bot in the foreground.
                SIGHUP reloads the configuration. SIGTERM stops the bot; open runs continue at its next start.\
                """, ServeCommand::new).with(Option.CONFIG).asIn("serve --config quorate.yaml");

    @Override
    public int run() throws InterruptedException {
        return new Serving(given.config(), ConfigurationFile.read(given.config()), clock, streams).run();
    }
}
