package dev.quorate.deploy.cli;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.text.Amounts;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.ExitCode;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.config.ClusterSettings;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.setup.ConnectionOptions;
import dev.quorate.deploy.setup.HostAdder;
import dev.quorate.deploy.setup.SetupException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// `quorate init --add-host`: prepares a host on which the bot may then add, move or replace a member.
record AddHostCommand(Arguments given, Path config, CommandOutput streams) {

    int run(
            String word,
            Optional<String> name,
            ConnectionOptions options,
            Optional<String> trusted,
            boolean listsAnyway)
            throws SetupException, InterruptedException {
        var typed = word.replaceFirst("^\\[(.*)]$", "$1");
        if (!Address.isValid(typed) || typed.matches("[^:]*:[^:]*")) {
            throw given.usageError("--add-host takes one IP address or DNS name, without a user or a port.");
        }
        var cluster = chooseCluster(name);
        var host = cluster.inventory().hosts().stream()
                .filter(listed -> listed.value().equalsIgnoreCase(typed))
                .findFirst()
                .orElseGet(() -> new Address(typed));
        requireLogin(cluster, host);
        var result = new HostAdder(config, cluster, System.getenv(), streams.dialog())
                .add(host, options, trusted, listsAnyway);
        var steps = new InitNextSteps(config);
        var lines = new ArrayList<>(List.of(
                "",
                host + (result.isNew() ? " is now" : " is already") + " a host of "
                        + cluster.inventory().name() + " in " + config + ". No host was changed."));
        if (result.isTrusted()) {
            lines.addAll(result.access()
                    .map(InitNextSteps::describeAccess)
                    .orElse(List.of("`quorate init` did not make the bot's login, so there is no grant script. Give"
                            + " the bot the same login there as on the other hosts, and let any jump host forward to"
                            + " it.")));
            lines.addAll(List.of("Afterwards, test the login:", "  " + Usage.commandLineFor("check", config)));
        } else {
            lines.add("Its host key is not confirmed, so the bot cannot log in there. To confirm it, run this command"
                    + " again.");
        }
        lines.add("");
        lines.addAll(steps.describeReload());
        streams.print(lines);
        return result.isTrusted() || listsAnyway ? ExitCode.GOOD : ExitCode.BAD;
    }

    private ClusterSettings chooseCluster(Optional<String> name) {
        var clusters = ConfigurationFile.read(config).clusters();
        var names = clusters.stream().map(one -> one.inventory().name().value()).toList();
        var chosen = name.map(names::indexOf).orElse(names.size() == 1 ? 0 : -1);
        if (chosen < 0) {
            throw given.usageError("Choose the cluster with --name. " + config + " has " + Amounts.list(names) + ".");
        }
        return clusters.get(chosen);
    }

    private void requireLogin(ClusterSettings cluster, Address host) {
        var name = cluster.inventory().name();
        if (cluster.kubernetes().isPresent()) {
            throw given.usageError("The cluster " + name + " runs as a StatefulSet, so it has pods and no hosts.");
        }
        if (cluster.ssh().isEmpty()) {
            var like = cluster.inventory().endpoints().getFirst();
            throw given.usageError("The bot has no login on the hosts of " + name + ". Run `"
                    + Usage.commandLineFor("init --add-ssh --name " + name, config) + "` first. To watch a member"
                    + " there without a login, add " + new Url(like.scheme(), host.value(), like.port())
                    + " to `endpoints`.");
        }
        if (!Files.isWritable(config.toAbsolutePath().resolveSibling("."))) {
            throw given.usageError("The directory of " + config + " is not writable for you. Use sudo.");
        }
    }
}
