package dev.quorate.deploy.cli;

import dev.quorate.core.port.Clock;
import dev.quorate.core.question.HealthQuestion;
import dev.quorate.deploy.setup.CannotSetUp;
import java.util.Optional;

/// `quorate health`: the chat's `health` without a bot, for the configuration's clusters or for any endpoint.
record HealthCommand(LookOptions call, Clock clock, Streams streams) implements Command {
    private static final Operand CLUSTER =
            Operand.optional("CLUSTER", "A configured cluster, or an endpoint. Default: all configured clusters.");

    static final Usage USAGE = Usage.of(
                    "health",
                    "Shows which members are up. Needs no bot and no configuration.",
                    (given, clock, streams) ->
                            new HealthCommand(LookOptions.of(given, given.get(CLUSTER)), clock, streams))
            .with(LookOptions.ALL)
            .taking(CLUSTER)
            .asIn("health", "health --endpoints 10.0.1.1:2379 --watch");

    @Override
    public int run() throws InterruptedException, CannotSetUp {
        return new ShellQuestion(new HealthQuestion(), Optional.empty(), call, clock, streams).run();
    }
}
