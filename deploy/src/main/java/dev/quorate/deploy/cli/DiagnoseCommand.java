package dev.quorate.deploy.cli;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Target;
import dev.quorate.core.port.Clock;
import dev.quorate.core.question.DiagnoseQuestion;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Operand;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.setup.SetupException;
import java.util.Optional;

/// `quorate diagnose`: the chat's `diagnose` without a bot. An empty `member` means all members.
public record DiagnoseCommand(ObservationOptions call, Optional<String> member, Clock clock, CommandOutput streams)
        implements Command {
    private static final Option<String> CLUSTER =
            Option.text("--cluster", "CLUSTER", "A configured cluster. Default: all of them.");
    private static final Operand MEMBER =
            Operand.optional("MEMBER", "A member's name, address or ID. Default: all members.");

    static final Usage USAGE = Usage.of(
                    "diagnose",
                    "Finds out why a cluster is unhealthy, and says what to do. Changes nothing.",
                    DiagnoseCommand::of)
            .withOptions(ObservationOptions.ALL)
            .withOptions(CLUSTER)
            .withOperands(MEMBER)
            .withExamples(
                    "diagnose",
                    "diagnose 10.0.1.2",
                    "diagnose --endpoints 10.0.1.1:2379",
                    "diagnose -n store --statefulset etcd",
                    "diagnose --endpoints 10.0.1.1:2379 --jump alice@bastion.example.com");

    private static DiagnoseCommand of(Arguments given, Clock clock, CommandOutput commandOutput) {
        return new DiagnoseCommand(
                ObservationOptions.of(given, given.get(CLUSTER)), given.get(MEMBER), clock, commandOutput);
    }

    @Override
    public int run() throws InterruptedException, SetupException {
        var named = member.map(word -> Url.parse(word).map(Url::brief).orElse(word));
        if (named.filter(word -> !Address.isValid(word)).isPresent()) {
            return streams.usageError("MEMBER is a name, an address or a hex id, such as 10.0.1.2.");
        }
        return new StandaloneQuestionRunner(new DiagnoseQuestion(), named.map(Target::new), call, clock, streams).run();
    }
}
