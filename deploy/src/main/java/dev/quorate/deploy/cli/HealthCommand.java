package dev.quorate.deploy.cli;

import dev.quorate.core.port.Clock;
import dev.quorate.core.question.HealthQuestion;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Operand;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.setup.SetupException;
import java.util.Optional;

/// `quorate health`: the chat's `health` without a bot, for the configuration's clusters or for any endpoint.
record HealthCommand(ObservationOptions call, Clock clock, CommandOutput streams) implements Command {
    private static final Operand CLUSTER =
            Operand.optional("CLUSTER", "A configured cluster, or an endpoint. Default: all configured clusters.");

    static final Usage USAGE = Usage.of(
                    "health",
                    "Shows which members are up. Needs no bot and no configuration.",
                    (given, clock, commandOutput) ->
                            new HealthCommand(ObservationOptions.of(given, given.get(CLUSTER)), clock, commandOutput))
            .withOptions(ObservationOptions.ALL)
            .withOperands(CLUSTER)
            .withExamples("health", "health --endpoints 10.0.1.1:2379 --watch");

    @Override
    public int run() throws InterruptedException, SetupException {
        return new StandaloneQuestionRunner(new HealthQuestion(), Optional.empty(), call, clock, streams).run();
    }
}
