package dev.quorate.deploy.setup;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.SshTunnelPort;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.deploy.ansible.AnsibleInventory;
import dev.quorate.deploy.config.ConfigurationFinder;
import dev.quorate.deploy.config.KubernetesSettings;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.etcd.connection.PemSource;
import dev.quorate.host.ssh.SshTunnel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Writes the configuration for a cluster that was found, with a comment at every key.
public final class SetupWizard {
    static final String USER_NAME_REGEX = "[A-Za-z_][A-Za-z0-9._-]{0,31}";

    static final String LOGIN_REGEX = "[A-Za-z][\\w.-]{0,31}(@[\\w.-]{1,64})?";

    private static final String BASTION_ADVICE =
            "If the cluster is behind a bastion, set ProxyJump for its hosts in ~/.ssh/config. If etcd's port is"
                    + " closed, add `--tunnel host` or `--tunnel loopback`.";
    private static final String BASTION_ADVICE_WITHOUT_SSH =
            "With --no-ssh, this machine must reach etcd's port directly. If the cluster is behind a bastion, run"
                    + " Quorate there.";
    private static final int FIRST_PAGE_PORT = 9390;
    private static final int MAX_PAGE_PORTS = 100;
    private static final Path SERVICE_FOLDER = Path.of("/var/lib/quorate");

    /// The values given as flags. Missing ones are asked for on the terminal.
    public record Choices(
            Optional<String> name,
            Optional<String> people,
            Optional<String> sshUser,
            Optional<String> trusted,
            boolean noSsh,
            Optional<String> tunnel) {}

    /// The bot's logins on the hosts, which exist once the grant script has run. `yaml` is their configuration.
    public record HostAccess(String user, Path grantScript, Path revokeScript, boolean hasJumpHosts, String yaml) {

        public ConfigurationEditor.Addition toAddition(String cluster) {
            return new ConfigurationEditor.Addition(
                    List.of("clusters", cluster),
                    yaml.stripTrailing().stripIndent().lines().toList());
        }
    }

    /// If `tunneled`, the bot cannot see etcd before it has its `access`.
    public record Result(
            List<String> people,
            Optional<HostAccess> access,
            Optional<Path> snapshotFolder,
            int pagePort,
            boolean forService,
            boolean tunneled,
            Optional<Path> sharedSocket,
            Optional<Role> role) {}

    /// The files with the bot's rights to watch a StatefulSet and to repair it, which nobody has applied yet.
    public record Role(Path file, Path repairFile, Path kubeconfigScript, KubernetesSettings settings) {}

    private final Path config;
    private final Choices choices;
    private final Map<String, String> environment;
    private final SetupDialog dialog;
    private final OpenSsh ssh;
    private final Optional<UserPrincipal> serviceUser;
    private final ConfigurationWriter writer;
    private final StringBuilder yaml = new StringBuilder();

    /// Validates the input before any question is asked. `packaged`: the package's service would read this file.
    public SetupWizard(
            Path config, boolean packaged, Choices choices, Map<String, String> environment, SetupDialog dialog)
            throws SetupException {
        if (!ConfigurationWriter.isWritable(config)) {
            throw new SetupException(
                    config + " is not writable for you. Use sudo, or name another file with --config FILE.");
        }
        if (!choices.name().orElse("main").matches("\\w[\\w.-]{0,62}")
                || !choices.sshUser().orElse("root").matches(USER_NAME_REGEX)) {
            throw new SetupException(
                    "--name and --ssh-user may only contain letters, digits, dots, dashes and underscores.");
        }
        if (choices.tunnel()
                .filter(end -> choices.noSsh() || !end.matches("jump|host|loopback"))
                .isPresent()) {
            throw new SetupException("--tunnel takes jump, host or loopback, and cannot be combined with --no-ssh.");
        }
        this.config = config;
        this.choices = choices;
        this.environment = environment;
        this.dialog = dialog;
        this.ssh = new OpenSsh(environment);
        this.serviceUser = findServiceUser(packaged);
        this.writer = new ConfigurationWriter(config, serviceUser);
    }

    public static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    /// Returns the user who must own the secrets, if that is not the one who runs this command.
    static Optional<UserPrincipal> findServiceUser(boolean packaged) {
        return packaged && isRoot() ? findUser(SecretFile.SERVICE_USER) : Optional.empty();
    }

    /// Returns the login of the person who runs this command, also under `sudo`.
    public static String ownLogin(Map<String, String> environment) {
        return environment.getOrDefault("SUDO_USER", System.getProperty("user.name", "root"));
    }

    static Optional<UserPrincipal> findUser(String login) {
        try {
            return Optional.of(
                    FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(login));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// Finds the cluster, through SSH if need be, and writes its configuration.
    public Result write(ConnectionOptions connectionOptions, Clock clock) throws SetupException, InterruptedException {
        if (!ConfigurationFinder.isBlank(config)) {
            throw new SetupException(config
                    + " already exists, so I wrote nothing. To add a colleague, use --add-person, and for a chat"
                    + " --add-chat. To give the bot a login on the hosts, use --add-ssh. To write a second"
                    + " configuration, use --config FILE.");
        }
        if (connectionOptions.statefulSet().isPresent()) {
            return new StatefulSetDiscovery(connectionOptions, environment, dialog, clock)
                    .withCluster(pods -> write(pods, clock));
        }
        var inventory = InventoryImporter.read(connectionOptions, dialog);
        var routes = newRouteFinder(inventory);
        var discovery = new ClusterDiscovery(connectionOptions, environment, dialog, clock);
        var urls = discovery.candidateUrls(inventory);
        return write(
                discovery.find(
                        urls,
                        chooseTunnels(urls, routes),
                        choices.noSsh() ? BASTION_ADVICE_WITHOUT_SSH : BASTION_ADVICE),
                routes);
    }

    /// Removes the configuration and the files that `write` has made, so that the corrected command can begin again.
    public void undo() throws SetupException {
        writer.undo();
        dialog.say("I took back what I wrote to " + config + ". Correct the command, and run it again.");
    }

    private List<Optional<SshTunnelPort>> chooseTunnels(List<Url> urls, SshRouteFinder routes)
            throws SetupException, InterruptedException {
        var chooser = new TunnelChooser(ssh, routes);
        if (choices.noSsh()) {
            return TunnelChooser.DIRECT;
        }
        return namedTunnel().isPresent() ? chooser.through(List.of(namedTunnel().get())) : chooser.choose(urls);
    }

    private Optional<SshTunnel.ExitPoint> namedTunnel() {
        return Stream.of(SshTunnel.ExitPoint.values())
                .filter(end -> choices.tunnel().equals(Optional.of(end.configValue())))
                .findFirst();
    }

    /// Writes the key, the host keys and the scripts for a configured cluster that has no `ssh` yet. The
    /// configuration stays as it is.
    public HostAccess addSsh(List<Url> endpoints, ConnectionOptions connectionOptions)
            throws SetupException, InterruptedException {
        try {
            var routes = newRouteFinder(InventoryImporter.read(connectionOptions, dialog));
            var access = setUpSsh(endpoints, namedTunnel(), routes)
                    .orElseThrow(() ->
                            new SetupException("No host key was confirmed, so I wrote nothing. Run this again on a"
                                    + " terminal, or pass the fingerprints with --trust."));
            writer.write(Optional.empty());
            return access;
        } catch (IOException e) {
            throw new SetupException("I cannot write the files next to " + config + " (" + e.getMessage() + ").");
        }
    }

    SshRouteFinder newRouteFinder(AnsibleInventory inventory) {
        return new SshRouteFinder(ssh, new InventoryImporter(inventory, dialog), choices.sshUser(), dialog);
    }

    Result write(ClusterDiscovery.FoundCluster found, SshRouteFinder routes)
            throws SetupException, InterruptedException {
        return write(found, routes, Optional.empty());
    }

    Result write(StatefulSetDiscovery.Found pods, Clock clock) throws SetupException, InterruptedException {
        return write(pods.toAnsweringCluster(clock), newRouteFinder(AnsibleInventory.NONE), Optional.of(pods));
    }

    private Result write(
            ClusterDiscovery.FoundCluster found, SshRouteFinder routes, Optional<StatefulSetDiscovery.Found> pods)
            throws SetupException, InterruptedException {
        dialog.say("Found etcd " + found.version() + ", cluster " + found.id() + ": "
                + found.endpoints().stream().map(Url::toString).collect(Collectors.joining(", ")));
        var people = askForPeople();
        try {
            var folder = serviceUser.isPresent() ? SERVICE_FOLDER : Path.of("state");
            appendYamlKey(
                    "store: sqlite:" + folder + "/quorate.db",
                    "The audit record of all plans and runs. Snapshots are saved in the same directory.");
            writeCluster(found, pods.map(StatefulSetDiscovery.Found::settings));
            var role = pods.map(this::writeKubernetes);
            var snapshotFolder = Optional.of(config.toAbsolutePath().resolveSibling(folder))
                    .filter(_ -> found.version().has(Capability.SNAPSHOTS));
            snapshotFolder.ifPresent(_ -> appendYamlKey(
                    "    snapshots: {every: 6h, keep: {last: 8, daily: 7}, change-log: true}",
                    "Snapshots, and a log of the changes between them. Both hold all keys and values, unencrypted."));
            var access = choices.noSsh() || pods.isPresent()
                    ? Optional.<HostAccess>empty()
                    : setUpSsh(found.endpoints(), tunnelOf(found), routes);
            if (access.isEmpty() && pods.isEmpty()) {
                continueWithoutSsh(found);
            }
            appendYamlKey(
                    "people:",
                    "Who may ask and approve. A repair takes two people. In a larger team, a recovery takes three.");
            people.forEach(login -> appendYamlKey(
                    "  \"" + personNameOf(login) + "\": {unix: \"" + login + "\", groups: [etcd-oncall]}",
                    "A login on this machine; the group etcd-oncall may approve."));
            appendYamlKey(
                    "chats:",
                    "Where people talk to the bot. `quorate init --add-chat` adds Slack, Discord or Mattermost.");
            var sharedSocket = writeConsole(people);
            var pagePort = writePage();
            writer.write(Optional.of(yaml.toString()));
            dialog.say("Wrote " + config + ".");
            return new Result(
                    people,
                    access,
                    snapshotFolder,
                    pagePort,
                    serviceUser.isPresent(),
                    tunnelOf(found).isPresent(),
                    sharedSocket,
                    role);
        } catch (IOException e) {
            throw new SetupException(config + " was not written (" + e.getMessage()
                    + "). Use sudo, or name another file with --config FILE.");
        }
    }

    private Role writeKubernetes(StatefulSetDiscovery.Found pods) {
        new StatefulSetYaml(this::appendYamlKey).write(pods);
        var manifest = new RoleManifest(pods.layout(), pods.settings().secretNames(), pods.usesPortForward());
        var script = new KubeconfigScript(
                pods.settings(),
                config.toAbsolutePath().resolveSibling(KubeconfigScript.TARGET),
                serviceUser.map(UserPrincipal::getName));
        return new Role(
                writer.addScript(RoleManifest.FILE, manifest.render()),
                writer.addScript(PodRepairFacts.ROLE_FILE, manifest.renderRepairs()),
                writer.addScript(KubeconfigScript.FILE, script.render()),
                pods.settings());
    }

    /// Returns the shared socket, if colleagues need one.
    private Optional<Path> writeConsole(List<String> logins) throws IOException {
        var hasColleagues = logins.stream()
                .anyMatch(login -> !login.equals(System.getProperty("user.name"))
                        && findUser(login).isPresent());
        var shared = serviceUser.isEmpty() && hasColleagues
                ? Optional.of(SharedSocketFolder.DEFAULT.create(config))
                : Optional.<Path>empty();
        appendYamlKey(
                "  console: {socket: " + (serviceUser.isPresent() ? "/run/quorate" : "run") + "/chat.sock"
                        + shared.map(path -> ", shared-socket: " + path).orElse("") + "}",
                "For `quorate chat`. The group that owns the directory of `socket` can use it.");
        return shared;
    }

    private int writePage() {
        var port = IntStream.range(FIRST_PAGE_PORT, FIRST_PAGE_PORT + MAX_PAGE_PORTS)
                .filter(SetupWizard::isPortFree)
                .findFirst()
                .orElse(FIRST_PAGE_PORT);
        appendYamlKey("http:", "The web page and /metrics. To sign in to the page, say `page` in the chat.");
        appendYamlKey(
                "  listen: 127.0.0.1:" + port,
                "Only on this machine. From your own, use: ssh -L " + port + ":127.0.0.1:" + port + " THIS-MACHINE");
        appendYamlKey(
                "  # url: https://quorate.example.com",
                "To publish the page, put a TLS proxy in front of that port, and write its address here.");
        return port;
    }

    private static boolean isPortFree(int port) {
        try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private List<String> askForPeople() throws SetupException {
        dialog.say("A repair takes two people: one asks, another approves. In a larger team, a recovery takes three.");
        var self = ownLogin(environment);
        var logins = List.of(choices.people()
                .or(() -> dialog.ask("Their logins on this machine [" + self + "]:"))
                .orElse(self)
                .strip()
                .split("[,\\s]+", 0));
        if (logins.isEmpty()
                || !logins.stream().allMatch(login -> login.matches(LOGIN_REGEX))
                || logins.stream().map(SetupWizard::personNameOf).distinct().count() < logins.size()) {
            throw new SetupException("Name each person's login once, as in alice,bob,carol.");
        }
        logins.stream()
                .filter(login -> findUser(login).isEmpty())
                .forEach(login -> dialog.say("  This machine has no login " + login + " yet."));
        return logins;
    }

    /// A directory's login, such as alice@corp.example, is the person alice.
    public static String personNameOf(String login) {
        return login.replaceFirst("@.*", "").toLowerCase(Locale.ROOT);
    }

    private void writeCluster(ClusterDiscovery.FoundCluster found, Optional<KubernetesSettings> kubernetes)
            throws IOException, SetupException {
        appendYamlKey("clusters:", "One key for each cluster.");
        var name = choices.name()
                .or(() -> kubernetes.map(settings -> settings.set().name()));
        appendYamlKey("  \"" + name.orElse("main") + "\":", "The name that people type.");
        var endpoints = found.endpoints().stream().map(url -> "\"" + url + "\"").toList();
        appendYamlKey("    endpoints: " + endpoints, "All members. Quorate connects to no other address.");
        appendYamlKey(
                "    cluster-id: \"" + found.id().hex() + "\"",
                "Quorate refuses to plan for any other cluster. A restore changes the id.");
        appendYamlKey(
                "    rooms: [\"console:ops\"]", "The chat rooms in which its repairs are requested and approved.");
        appendYamlKey(
                "    watch: {check-hosts: 1h}",
                "Watch it all the time, check its hosts every hour, and tell its rooms. This only reads.");
        if (found.endpoints().getFirst().scheme().equals("https")
                && kubernetes.flatMap(KubernetesSettings::tls).isEmpty()) {
            var tls = found.access()
                    .tls()
                    .orElseThrow(() -> new SetupException("Name the CA certificate of etcd with --cacert."));
            appendYamlKey("    tls:", "Copy these files again when they are renewed.");
            copyTlsFile("ca", tls.ca());
            if (tls.client().isPresent()) {
                copyTlsFile("cert", tls.client().get().certificate());
                copyTlsFile("key", tls.client().get().key());
            }
        }
        found.access().login().ifPresent(login -> {
            var passwordFile =
                    writer.addSecret("etcd-password", login.password().get());
            appendYamlKey(
                    "    auth: {username: " + new TextNode(login.user()) + ", password-file: " + passwordFile + "}",
                    "A user of etcd with the role root.");
        });
    }

    private void copyTlsFile(String key, PemSource from) throws IOException {
        var copy = writer.addSecret("etcd-" + key + ".pem", from.read());
        appendYamlKey("      " + key + ": " + copy, "A copy of " + from.name() + ".");
    }

    /// Empty if no host key is pinned.
    private Optional<HostAccess> setUpSsh(
            List<Url> endpoints, Optional<SshTunnel.ExitPoint> tunnel, SshRouteFinder routes)
            throws IOException, SetupException, InterruptedException {
        var pinning = new HostKeyPinner(ssh, dialog, choices.trusted(), List.of());
        var hosts = new ArrayList<SshRoute>();
        dialog.say("For repairs, the bot logs in to the hosts. It trusts only the host keys that you confirm now.");
        dialog.say(HostKeyPinner.WHERE_TO_LOOK);
        for (var host : endpoints.stream().map(Url::address).distinct().toList()) {
            hosts.add(pinning.pin(routes.findRoute(host)));
        }
        var pinned = hosts.stream().filter(pinning::isPinned).toList();
        if (pinned.isEmpty() && choices.trusted().isPresent()) {
            throw new SetupException(
                    "No host key matches --trust, so I wrote nothing. Compare the fingerprints above with those on the"
                            + " hosts. A jump host needs its own fingerprint in --trust.");
        }
        if (pinned.isEmpty()) {
            return Optional.empty();
        }
        for (var host : hosts) {
            if (!pinned.contains(host)) {
                dialog.say("The host key of " + host.address() + (host.jump().isPresent() ? " or of its jump host" : "")
                        + " was not confirmed, so the bot cannot repair that host. To add it later, run `quorate init"
                        + " --add-host " + host.login().host() + "`.");
            }
        }
        var pair = ssh.generateKeyPair();
        var sectionStart = yaml.length();
        writeSshSection(
                hosts,
                tunnel,
                writer.addSecret("id_ed25519", pair.getFirst()),
                writer.addSecret("known_hosts", pinning.knownHosts()));
        var scripts = new AccessScripts(pair.getLast(), choices.sshUser(), endpoints, tunnel, pinned);
        return Optional.of(new HostAccess(
                choices.sshUser().orElse(AccessScripts.HOST_USER),
                writer.addScript(AccessScripts.GRANT, scripts.renderGrant()),
                writer.addScript(AccessScripts.REVOKE, scripts.renderRevoke()),
                pinned.stream().anyMatch(host -> host.jump().isPresent()),
                yaml.substring(sectionStart)));
    }

    private static Optional<SshTunnel.ExitPoint> tunnelOf(ClusterDiscovery.FoundCluster found) {
        return found.access()
                .tunnel()
                .flatMap(way -> way instanceof OpenSshTunnel own ? Optional.of(own.exitPoint()) : Optional.empty());
    }

    private void continueWithoutSsh(ClusterDiscovery.FoundCluster found) throws SetupException {
        if (tunnelOf(found).isPresent()) {
            throw new SetupException(
                    "etcd is reachable only through SSH, and no host key was confirmed, so I wrote nothing. Run this"
                            + " again on a terminal, or pass the fingerprints with --trust.");
        }
        if (!choices.noSsh()) {
            dialog.say("No host key was confirmed, so this configuration uses only etcd's API.");
        }
        appendYamlKey(
                "    # ssh: {user: quorate-bot, key: id_ed25519, known-hosts: known_hosts}",
                "Without `ssh`, the bot uses only etcd's API. `quorate init --add-ssh` prepares a login on the hosts.");
    }

    private void writeSshSection(
            List<SshRoute> hosts, Optional<SshTunnel.ExitPoint> tunnel, String key, String knownHosts) {
        var usual = hosts.stream()
                .filter(host -> host.jump().isPresent())
                .findFirst()
                .orElse(hosts.getFirst());
        appendYamlKey("    ssh:", "The login on the hosts. It is root there, through sudo.");
        appendYamlKey("      user: \"" + choices.sshUser().orElse(AccessScripts.HOST_USER) + "\"", "Who logs in.");
        appendYamlKey("      port: " + usual.login().port(), "Where sshd listens.");
        appendYamlKey("      key: " + key, "The bot's own key.");
        appendYamlKey("      known-hosts: " + knownHosts, "The host keys that you confirmed. No other is trusted.");
        if (usual.jump().isPresent()) {
            appendYamlKey("      jump: " + usual.formatJumps(), "The jump hosts, from this machine outward.");
        }
        tunnel.ifPresent(exitPoint ->
                appendYamlKey("      tunnel: " + exitPoint.configValue(), "etcd's API goes through SSH too."));
        var usualJumps = usual.jumps().stream().map(SshRoute::hostAndPort).toList();
        var overrides = hosts.stream()
                .filter(host ->
                        !host.listOverrides(usual.login().port(), usualJumps).isEmpty())
                .map(host -> host.formatEntry(usual.login().port(), usualJumps));
        appendYamlKey(
                overrides.collect(Collectors.joining(", ", "    hosts: {", "}")),
                "Hosts that need other SSH settings, and spare hosts. `quorate init --add-host` adds one.");
    }

    private void appendYamlKey(String line, String comment) {
        yaml.repeat(" ", line.length() - line.stripLeading().length())
                .append("# ")
                .append(TextEscaper.escapeLine(comment))
                .append('\n')
                .append(line)
                .append('\n');
    }
}
