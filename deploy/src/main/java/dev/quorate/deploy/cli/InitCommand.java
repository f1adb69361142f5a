package dev.quorate.deploy.cli;

import dev.quorate.core.port.Clock;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.Operand;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.config.ClusterSettings;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.setup.ConnectionOptions;
import dev.quorate.deploy.setup.SetupException;
import dev.quorate.deploy.setup.SetupWizard;
import dev.quorate.deploy.wiring.JavaLoggingBridge;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `quorate init`: finds the cluster, writes the configuration, checks it, and says what comes next.
record InitCommand(Arguments given, Clock clock, CommandOutput streams) implements Command {
    private static final Option<Path> CONFIG = Option.file(
            "--config", "The file to write. Default: " + Usage.DEFAULT_CONFIG + " for root, else quorate.yaml.");
    private static final Option<String> NAME = Option.text("--name", "NAME", "A name for the cluster. Default: main.");
    private static final Option<String> PEOPLE =
            Option.text("--people", "LOGINS", "Who may ask and approve, separated by commas.");
    private static final Option<String> SSH_USER =
            Option.text("--ssh-user", "USER", "An existing login on the hosts. Default: a new user, quorate-bot.");
    private static final Option<String> TRUST =
            Option.text("--trust", "FINGERPRINTS", "The host keys to pin, as SHA256:..., separated by commas.");
    private static final Option<Boolean> NO_SSH =
            Option.flag("--no-ssh", "Use only etcd's API. Never log in to a host.");
    private static final Option<String> TUNNEL =
            Option.text("--tunnel", "END", "Reach etcd through SSH, from: jump, host or loopback.");
    private static final Operand ENDPOINT = Operand.optional("ENDPOINT", "One member. Quorate finds the others.");

    static final Usage USAGE = Usage.of(
                    "init", "Finds your cluster and writes the configuration. Changes no host.", InitCommand::new)
            .withOptions(EtcdOptions.ALL)
            .withOptions(CONFIG, NAME, PEOPLE, SSH_USER, TRUST, NO_SSH, TUNNEL)
            .withOperands(ENDPOINT)
            .withExamples(
                    "init 10.0.1.1:2379",
                    "init --certs /etc/kubernetes/pki/etcd",
                    "init --inventory hosts.ini --people alice,bob,carol");

    @Override
    public int run() throws InterruptedException, SetupException {
        JavaLoggingBridge.redirect();
        var config = given.get(CONFIG).orElse(SetupWizard.isRoot() ? Usage.DEFAULT_CONFIG : Path.of("quorate.yaml"));
        var setup = new SetupWizard(
                config, config.equals(Usage.DEFAULT_CONFIG), setupChoices(), System.getenv(), streams.dialog());
        streams.print(List.of("Looking for etcd ..."));
        var result = setup.write(connectionOptions(), clock);
        var read = ConfigurationFile.read(config);
        var check = new CheckCommand(Optional.of(config), List.of(), false, clock, streams);
        // Skips premature findings: the hosts do not have the new key yet, and the service creates the console's
        // folder.
        check.print(check.runChecks(withoutSshLogins(read, result.tunneled()), Optional.empty()).stream()
                .filter(finding -> !finding.what().startsWith("host ")
                        && !(result.forService() && finding.what().startsWith("console ")))
                .toList());
        return streams.print(
                describeNextSteps(result, config, given.get(SSH_USER).isPresent()));
    }

    private ConnectionOptions connectionOptions() {
        var connectionOptions = EtcdOptions.parse(given);
        return given.get(ENDPOINT)
                .filter(word -> !word.isEmpty())
                .map(connectionOptions::withEndpoint)
                .orElse(connectionOptions);
    }

    private SetupWizard.Choices setupChoices() {
        return new SetupWizard.Choices(
                given.get(NAME),
                given.get(PEOPLE),
                given.get(SSH_USER),
                given.get(TRUST),
                given.has(NO_SSH),
                given.get(TUNNEL));
    }

    private static Configuration withoutSshLogins(Configuration read, boolean tunneled) {
        var clusters = read.clusters().stream()
                .filter(_ -> !tunneled)
                .map(one -> new ClusterSettings(one.inventory(), one.tls(), one.auth(), Optional.empty(), Map.of()))
                .toList();
        return new Configuration(
                read.store(),
                clusters,
                read.people(),
                read.policy(),
                read.chats(),
                read.witnesses(),
                read.http(),
                read.watch(),
                read.paging());
    }

    private static List<String> describeNextSteps(SetupWizard.Result result, Path config, boolean hasUser) {
        var lines = new ArrayList<String>();
        result.grant().ifPresent(command -> lines.addAll(List.of("", describeGrant(result, hasUser), "  " + command)));
        var chat = result.forService() ? "quorate chat" : Usage.commandLineFor("chat", config);
        var start = result.forService()
                ? "sudo systemctl enable --now quorate && for login in " + String.join(" ", result.people())
                        + "; do sudo usermod -aG quorate $login; done   # they must log in again"
                : Usage.commandLineFor("serve", config);
        lines.addAll(List.of("", "This starts the bot; `" + chat + "` talks to it:", "  " + start));
        lines.addAll(List.of("", "next: " + Usage.commandLineFor("health", config)));
        return lines;
    }

    private static String describeGrant(SetupWizard.Result result, boolean hasUser) {
        var adds = hasUser
                ? "it adds the bot's key to these logins, and allows them"
                : "it adds the user quorate-bot, and allows it";
        var jumpHosts = " A jump host gets the user quorate-jump, who can only forward to these hosts.";
        return "I have changed no host. Run the next command on this machine. It gives the bot root on the hosts: "
                + adds + " sudo without a password. The key works only from the address that each host sees now."
                + (result.hasJumpHosts() ? jumpHosts : "");
    }
}
