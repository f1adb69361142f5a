package dev.quorate.deploy.cli;

import dev.quorate.core.port.Clock;
import dev.quorate.deploy.check.ClusterDiagnosisCheck;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Command;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.ExitCode;
import dev.quorate.deploy.cli.io.Operand;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.cli.io.Usage;
import dev.quorate.deploy.config.ClusterSettings;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFinder;
import dev.quorate.deploy.setup.ConfigurationEditor;
import dev.quorate.deploy.setup.ConnectionOptions;
import dev.quorate.deploy.setup.NewChat;
import dev.quorate.deploy.setup.NewPerson;
import dev.quorate.deploy.setup.SetupException;
import dev.quorate.deploy.setup.SetupWizard;
import dev.quorate.deploy.wiring.JavaLoggingBridge;
import dev.quorate.deploy.wiring.SystemResolver;
import dev.quorate.deploy.yaml.ConfigException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `quorate init`: finds the cluster, writes the configuration, checks it, and says what comes next.
record InitCommand(Arguments given, Clock clock, CommandOutput streams) implements Command {
    private static final Option<Path> CONFIG = Option.file(
            "--config", "The file to write. Default: " + Usage.DEFAULT_CONFIG + " for root, else quorate.yaml.");
    private static final Option<String> NAME =
            Option.text("--name", "NAME", "A name for the cluster. Default: main, or the StatefulSet's.");
    private static final Option<String> PEOPLE =
            Option.text("--people", "LOGINS", "Who may ask and approve, separated by commas.");
    private static final Option<String> SSH_USER =
            Option.text("--ssh-user", "USER", "An existing login on the hosts. Default: a new user, quorate-bot.");
    private static final Option<String> TRUST =
            Option.text("--trust", "FINGERPRINTS", "The host keys to pin, as SHA256:..., separated by commas.");
    private static final Option<Boolean> NO_SSH = Option.flag(
            "--no-ssh", "Use only etcd's API: watch, diagnose and save snapshots, without a login on the hosts.");
    private static final Option<Boolean> ADD_SSH =
            Option.flag("--add-ssh", "Prepare a login on the hosts for a cluster that is configured without one.");
    private static final Option<Boolean> EDIT = Option.flag(
            "--edit",
            "With --add-ssh: add the login to the configuration without asking. Otherwise a script gets the lines"
                    + " printed. With --add-host: list the host also if it is down.");
    private static final Option<String> ADD_HOST = Option.text(
            "--add-host", "ADDRESS", "Prepare one more host, for a new or a moved member. --name chooses the cluster.");
    private static final Option<String> ADD_PERSON =
            Option.text("--add-person", "LOGIN", "Add a colleague to the configuration, who can then ask and approve.");
    private static final Option<String> ADD_CHAT = Option.text(
            "--add-chat",
            "CHAT:ID",
            "Add this channel of Slack, Discord or Mattermost to a new or an existing configuration.");
    private static final Option<String> ACCOUNTS = Option.text(
            "--accounts",
            "ACCOUNTS",
            "With --add-person: the accounts, such as unix:bob,slack:U024BE7LH. Default: the Unix login.");
    private static final Option<String> GROUPS = Option.text(
            "--groups",
            "GROUPS",
            "With --add-person: the groups, separated by commas. Default: the one that approves.");
    private static final Option<String> TUNNEL = Option.text(
            "--tunnel",
            "END",
            "Reach etcd's port through SSH: from the jump host (jump), from the member's host (host), or at"
                    + " 127.0.0.1 on that host (loopback).");
    private static final Operand ENDPOINT = Operand.optional("ENDPOINT", "One member. Quorate finds the others.");

    static final Usage USAGE = Usage.of(
                    "init", "Finds your cluster and writes the configuration. Changes no host.", InitCommand::new)
            .withOptions(EtcdOptions.ALL)
            .withOptions(
                    CONFIG,
                    NAME,
                    PEOPLE,
                    SSH_USER,
                    TRUST,
                    NO_SSH,
                    ADD_SSH,
                    ADD_HOST,
                    EDIT,
                    TUNNEL,
                    ADD_PERSON,
                    ACCOUNTS,
                    GROUPS,
                    ADD_CHAT,
                    ChatOptions.SET)
            .withOperands(ENDPOINT)
            .withExamples(
                    "init --no-ssh 10.0.1.1:2379",
                    "init --add-person bob",
                    "init --add-chat slack:C024BE91L --add-person bob --accounts slack:U024BE7LH",
                    "init --add-ssh",
                    "init --add-host 10.0.1.4",
                    "init 10.0.1.1:2379",
                    "init -n store --statefulset etcd --tls-secret etcd-client",
                    "init --certs /etc/kubernetes/pki/etcd",
                    "init --inventory hosts.ini --people alice,bob,carol");

    @Override
    public int run() throws InterruptedException, SetupException {
        JavaLoggingBridge.redirect();
        refuseMismatchedFlags();
        if (given.has(ADD_HOST)) {
            return addHost();
        }
        var chat = given.get(ADD_CHAT).map(room -> ChatOptions.parse(given, ADD_CHAT, room));
        if (chat.isPresent() && !ConfigurationFinder.isBlank(findConfigToEditOrWrite())) {
            return addChat(chat.get());
        }
        if (chat.isEmpty() && given.has(ADD_PERSON)) {
            return addPerson();
        }
        if (given.has(EDIT) && !given.has(ADD_SSH)) {
            throw given.usageError("--edit needs --add-ssh or --add-host.");
        }
        StatefulSetFlags.refuseTogether(given, StatefulSetFlags.STATEFULSET, List.of(ADD_SSH, SSH_USER, TRUST, TUNNEL));
        if (given.has(StatefulSetFlags.STATEFULSET)
                && connectionOptions().endpoints().isPresent()) {
            throw given.usageError("--statefulset names the cluster, so leave out the endpoint.");
        }
        var config = given.has(ADD_SSH) ? findConfig() : chooseNewConfig();
        if (given.has(ADD_SSH)) {
            // A missing file is the cause to name, and not that its folder is closed.
            var _ = ConfigurationFile.readText(config);
        }
        var setup = new SetupWizard(
                config, config.equals(Usage.DEFAULT_CONFIG), setupChoices(), System.getenv(), streams.dialog());
        if (given.has(ADD_SSH)) {
            return addSsh(setup, config);
        }
        // A missing token must show before the configuration is written.
        return writeNew(setup, config, chat.isPresent() ? Optional.of(chat.get().complete(streams.dialog())) : chat);
    }

    private void refuseMismatchedFlags() {
        if (!given.has(ADD_PERSON) && (given.has(ACCOUNTS) || given.has(GROUPS))) {
            throw given.usageError("--accounts and --groups need --add-person.");
        }
        if (given.has(ChatOptions.SET) && !given.has(ADD_CHAT)) {
            throw given.usageError("--set needs --add-chat.");
        }
        if (given.has(ADD_CHAT) && given.has(ADD_SSH)) {
            throw given.usageError("Run --add-chat and --add-ssh as two commands.");
        }
    }

    private int writeNew(SetupWizard setup, Path config, Optional<NewChat> chat)
            throws InterruptedException, SetupException {
        streams.print(List.of("Looking for etcd ..."));
        var result = setup.write(connectionOptions(), clock);
        if (chat.isPresent() && !addFirstChat(setup, config, chat.get())) {
            return ExitCode.BAD;
        }
        var read = ConfigurationFile.read(config);
        var check = new CheckCommand(Optional.of(config), List.of(), false, clock, streams);
        // Skips premature findings: the hosts do not have the new key yet, and the service creates the console's
        // folder. The repairs of pods need no login, so they can be planned already.
        var repairs = result.role().map(_ -> new ClusterDiagnosisCheck(read, new SystemResolver(), clock));
        check.print(check.runChecks(withoutSshLogins(read, result.tunneled()), repairs).stream()
                .filter(finding -> !finding.what().startsWith("host ")
                        && !(result.forService() && finding.what().startsWith("console ")))
                .toList());
        return streams.print(new InitNextSteps(config).describeNewConfiguration(result, chat.map(NewChat::kind)));
    }

    /// A new configuration names people after their logins.
    private boolean addFirstChat(SetupWizard setup, Path config, NewChat chat) throws SetupException {
        var person = parsePerson()
                .map(one -> new NewPerson(
                        one.login().map(SetupWizard::personNameOf).orElse(one.name()), one.accounts(), one.groups()));
        try {
            return new AddChatCommand(config, chat, Optional.empty(), person, streams).edit() == ExitCode.GOOD;
        } catch (SetupException e) {
            setup.undo();
            throw e;
        }
    }

    private Path chooseNewConfig() {
        return given.get(CONFIG).orElse(SetupWizard.isRoot() ? Usage.DEFAULT_CONFIG : Usage.LOCAL_CONFIG);
    }

    /// With an endpoint, a user other than root means a bot of their own, even if the machine has one.
    private Path findConfigToEditOrWrite() {
        return connectionOptions().endpoints().isPresent() ? chooseNewConfig() : findConfig();
    }

    /// A user other than root cannot change the machine's file, so the local one comes first.
    private Path findConfig() {
        return given.has(CONFIG) || SetupWizard.isRoot()
                ? given.configFile()
                : given.configFinder().findLocalFirst().orElse(Usage.DEFAULT_CONFIG);
    }

    private int addPerson() throws SetupException {
        if (!hasOnly(List.of(ADD_PERSON, ACCOUNTS, GROUPS, CONFIG))) {
            throw given.usageError("--add-person takes one person, and only --accounts, --groups and --config.");
        }
        return new AddPersonCommand(findConfig(), parsePerson().orElseThrow(), streams).run();
    }

    private int addHost() throws SetupException, InterruptedException {
        if (!hasOnly(List.of(ADD_HOST, NAME, TRUST, EDIT, EtcdOptions.INVENTORY, CONFIG))) {
            throw given.usageError(
                    "--add-host takes one host, and only --name, --trust, --edit, --inventory and --config.");
        }
        return new AddHostCommand(given, findConfig(), streams)
                .run(
                        given.get(ADD_HOST).orElse(""),
                        given.get(NAME),
                        connectionOptions(),
                        given.get(TRUST),
                        given.isOn(EDIT));
    }

    private int addChat(NewChat chat) throws SetupException {
        var config = findConfigToEditOrWrite();
        if (!hasOnly(List.of(ADD_CHAT, ChatOptions.SET, NAME, ADD_PERSON, ACCOUNTS, GROUPS, CONFIG))) {
            throw given.usageError(config
                    + " exists already. Leave out the endpoint, --no-ssh and the other options for a new cluster.");
        }
        return new AddChatCommand(config, chat, given.get(NAME), parsePerson(), streams).run();
    }

    private boolean hasOnly(List<Option<?>> allowed) {
        return given.get(ENDPOINT).isEmpty()
                && USAGE.options().stream().filter(given::has).allMatch(allowed::contains);
    }

    private Optional<NewPerson> parsePerson() throws SetupException {
        return given.has(ADD_PERSON)
                ? Optional.of(NewPerson.parse(given.get(ADD_PERSON).orElse(""), given.get(ACCOUNTS), given.get(GROUPS)))
                : Optional.empty();
    }

    private int addSsh(SetupWizard setup, Path config) throws InterruptedException, SetupException {
        if (given.has(NO_SSH)
                || given.get(PEOPLE).isPresent()
                || connectionOptions().endpoints().isPresent()) {
            throw given.usageError(
                    "--add-ssh takes the cluster from the configuration. Leave out the endpoint, --people and"
                            + " --no-ssh.");
        }
        var withoutSsh = ConfigurationFile.read(config).clusters().stream()
                .filter(cluster -> cluster.ssh().isEmpty())
                .filter(cluster -> given.get(NAME)
                        .map(cluster.inventory().name().value()::equals)
                        .orElse(true))
                .toList();
        var candidates = withoutSsh.stream()
                .filter(cluster -> cluster.kubernetes().isEmpty())
                .map(ClusterSettings::inventory)
                .toList();
        if (candidates.isEmpty() && !withoutSsh.isEmpty()) {
            throw given.usageError(
                    "The cluster " + withoutSsh.getFirst().inventory().name()
                            + " runs as a StatefulSet, so it takes no SSH login. For a repair, Quorate prints kubectl"
                            + " commands.");
        }
        if (candidates.size() != 1) {
            throw given.usageError(
                    candidates.isEmpty()
                            ? config + " has no cluster "
                                    + given.get(NAME).map(name -> name + " ").orElse("")
                                    + "without `ssh`. For one more host, use --add-host ADDRESS."
                            : "Several clusters in " + config + " have no `ssh`. Choose one with --name.");
        }
        var cluster = candidates.getFirst();
        var access = setup.addSsh(cluster.endpoints(), connectionOptions());
        var name = cluster.name().value();
        var isWanted = given.isOn(EDIT)
                || (!given.has(EDIT) && streams.dialog().confirm("Add the login to " + config + " now?"));
        var refusal = isWanted ? editConfig(config, name, access) : Optional.<String>empty();
        refusal.ifPresent(why -> streams.note(InitNextSteps.describeRefusedEdit(config, why)));
        streams.print(new InitNextSteps(config).describeAddedSsh(name, access, isWanted && refusal.isEmpty()));
        return refusal.isPresent() ? ExitCode.BAD : ExitCode.GOOD;
    }

    /// Returns why the file was left as it is. The key and the scripts exist by now, so nothing is thrown.
    private static Optional<String> editConfig(Path config, String cluster, SetupWizard.HostAccess access) {

        try {
            return new ConfigurationEditor(config).add(List.of(access.toAddition(cluster)));
        } catch (ConfigException e) {
            return Optional.of("it would be invalid: " + String.join(" ", e.lines()));
        }
    }

    private ConnectionOptions connectionOptions() {
        var connectionOptions = EtcdOptions.parse(given);
        return given.get(ENDPOINT)
                .filter(word -> !word.isEmpty())
                .map(connectionOptions::withEndpoint)
                .orElse(connectionOptions);
    }

    private SetupWizard.Choices setupChoices() throws SetupException {
        var login = parsePerson().flatMap(NewPerson::login);
        return new SetupWizard.Choices(
                given.get(NAME),
                given.get(PEOPLE).or(() -> login),
                given.get(SSH_USER),
                given.get(TRUST),
                given.has(NO_SSH),
                given.get(TUNNEL));
    }

    private static Configuration withoutSshLogins(Configuration read, boolean tunneled) {
        var clusters = read.clusters().stream()
                .filter(_ -> !tunneled)
                .map(one -> new ClusterSettings(
                        one.inventory(),
                        one.tls(),
                        one.auth(),
                        Optional.empty(),
                        Map.of(),
                        Optional.empty(),
                        one.kubernetes()))
                .toList();
        return read.withClusters(clusters);
    }
}
