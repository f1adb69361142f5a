package dev.quorate.deploy.setup;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.port.Clock;
import dev.quorate.deploy.ansible.AnsibleInventory;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.host.ssh.SshTunnel;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Writes the configuration for a cluster that was found, with a comment at every key.
public final class SetupWizard {
    static final String USER_NAME_REGEX = "[A-Za-z_][A-Za-z0-9._-]{0,31}";

    /// The values given as flags. Missing ones are asked for on the terminal.
    public record Choices(
            Optional<String> name,
            Optional<String> people,
            Optional<String> sshUser,
            Optional<String> trusted,
            boolean noSsh,
            Optional<String> tunnel) {}

    /// `grant` is the command that gives the bot its login on the hosts. If `tunneled`, it cannot see etcd before
    /// that.
    public record Result(List<String> people, Optional<String> grant, boolean forService, boolean tunneled) {
        public boolean hasJumpHosts() {
            return grant.filter(line -> line.contains(AccessGrantScript.JUMP_USER))
                    .isPresent();
        }
    }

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
        if (!isConfigBlank(config)) {
            throw new SetupException(
                    config + " already exists, so I wrote nothing. Name a new file with --config FILE.");
        }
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
            throw new SetupException("--tunnel takes jump, host or loopback, and does not go with --no-ssh.");
        }
        this.config = config;
        this.choices = choices;
        this.environment = environment;
        this.dialog = dialog;
        this.ssh = new OpenSsh(environment);
        this.serviceUser = packaged && isRoot() ? findUser(SecretFile.SERVICE_USER) : Optional.empty();
        this.writer = new ConfigurationWriter(config, serviceUser);
    }

    public static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    public static boolean isConfigBlank(Path config) {
        return ConfigurationWriter.isConfigBlank(config);
    }

    private static Optional<UserPrincipal> findUser(String login) {
        try {
            return Optional.of(
                    FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(login));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// Finds the cluster, through SSH if need be, and writes its configuration.
    public Result write(ConnectionOptions connectionOptions, Clock clock) throws SetupException, InterruptedException {
        var inventory = InventoryImporter.read(connectionOptions, dialog);
        var routes = newRouteFinder(inventory);
        var discovery = new ClusterDiscovery(connectionOptions, environment, dialog, clock);
        var urls = discovery.candidateUrls(inventory);
        return write(discovery.find(urls, TunnelChooser.choose(urls, choices, ssh, routes)), routes);
    }

    SshRouteFinder newRouteFinder(AnsibleInventory inventory) {
        return new SshRouteFinder(ssh, new InventoryImporter(inventory, dialog), choices.sshUser(), dialog);
    }

    Result write(ClusterDiscovery.FoundCluster found, SshRouteFinder routes)
            throws SetupException, InterruptedException {
        dialog.say("Found etcd " + found.version() + ", cluster " + found.id() + ": "
                + found.endpoints().stream().map(Url::toString).collect(Collectors.joining(", ")));
        var people = askForPeople();
        try {
            appendYamlKey(
                    "store: sqlite:" + (serviceUser.isPresent() ? "/var/lib/quorate" : "state") + "/quorate.db",
                    "The record of all plans and runs. Snapshots are saved beside it.");
            writeCluster(found);
            var grant = setUpSsh(found, routes);
            appendYamlKey(
                    "people:",
                    "Who may ask and approve. A repair takes two people. Recovering a lost cluster takes three.");
            people.forEach(login -> appendYamlKey(
                    "  \"" + personNameOf(login) + "\": {unix: \"" + login + "\", groups: [etcd-oncall]}",
                    "A login on this machine; the group etcd-oncall may approve."));
            appendYamlKey("chats:", "Where people talk to the bot. Slack, Discord and Mattermost go here too.");
            appendYamlKey(
                    "  console: {socket: " + (serviceUser.isPresent() ? "/run/quorate" : "run") + "/chat.sock}",
                    "For `quorate chat`; open to the group of the socket's folder.");
            writer.write(yaml.toString());
            dialog.say("Wrote " + config + ".");
            return new Result(
                    people, grant, serviceUser.isPresent(), tunnelOf(found).isPresent());
        } catch (IOException e) {
            throw new SetupException(config + " was not written (" + e.getMessage() + "); use sudo, or --config FILE");
        }
    }

    private List<String> askForPeople() throws SetupException {
        dialog.say("A repair takes two people: one asks, another approves. Recovering a lost cluster takes three.");
        var self = environment.getOrDefault("SUDO_USER", System.getProperty("user.name", "root"));
        var logins = List.of(choices.people()
                .or(() -> dialog.ask("Their logins on this machine [" + self + "]:"))
                .orElse(self)
                .strip()
                .split("[,\\s]+", 0));
        if (logins.isEmpty()
                || !logins.stream().allMatch(login -> login.matches("[A-Za-z][\\w.-]{0,31}(@[\\w.-]{1,64})?"))
                || logins.stream().map(SetupWizard::personNameOf).distinct().count() < logins.size()) {
            throw new SetupException("Name each person's login once, as in alice,bob,carol.");
        }
        logins.stream()
                .filter(login -> findUser(login).isEmpty())
                .forEach(login -> dialog.say("  This machine has no login " + login + " yet."));
        return logins;
    }

    /// A directory's login, such as alice@corp.example, is the person alice.
    private static String personNameOf(String login) {
        return login.replaceFirst("@.*", "").toLowerCase(Locale.ROOT);
    }

    private void writeCluster(ClusterDiscovery.FoundCluster found) throws IOException, SetupException {
        appendYamlKey("clusters:", "One key for each cluster.");
        appendYamlKey("  \"" + choices.name().orElse("main") + "\":", "The name that people type.");
        var endpoints = found.endpoints().stream().map(url -> "\"" + url + "\"").toList();
        appendYamlKey("    endpoints: " + endpoints, "All members. Quorate connects to no other address.");
        appendYamlKey(
                "    cluster-id: \"" + found.id().hex() + "\"",
                "Quorate refuses to plan for any other cluster. A restore changes the id.");
        appendYamlKey("    rooms: [\"console:ops\"]", "Where its plans are asked for and approved.");
        appendYamlKey("    watch: true", "Watch it all the time, and tell its rooms what changes. This only reads.");
        if (found.endpoints().getFirst().scheme().equals("https")) {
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

    private void copyTlsFile(String key, Path from) throws IOException {
        var copy = writer.addSecret("etcd-" + key + ".pem", Files.readString(from));
        appendYamlKey("      " + key + ": " + copy, "A copy of " + from + ".");
    }

    private Optional<String> setUpSsh(ClusterDiscovery.FoundCluster found, SshRouteFinder routes)
            throws IOException, SetupException, InterruptedException {
        var pinning = new HostKeyPinner(ssh, dialog, choices.trusted());
        var hosts = new ArrayList<SshRoute>();
        if (!choices.noSsh()) {
            dialog.say(
                    "Repairs need a login on the hosts. On a host, `ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub`"
                            + " shows its key.");
            for (var host :
                    found.endpoints().stream().map(Url::address).distinct().toList()) {
                hosts.add(pinning.pin(routes.findRoute(host)));
            }
        }
        var pinned = hosts.stream().filter(pinning::isPinned).toList();
        if (pinned.isEmpty()) {
            continueWithoutSsh(found);
            return Optional.empty();
        }
        for (var host : hosts) {
            if (!pinned.contains(host)) {
                dialog.say(host.address() + (host.jump().isPresent() ? " or its jump host" : "")
                        + " is not pinned, so I cannot repair it. To add it later, verify its fingerprint. Then add"
                        + " its `ssh-keyscan` line to known_hosts, and give the bot a login there.");
            }
        }
        var pair = ssh.generateKeyPair();
        writeSshSection(
                hosts,
                tunnelOf(found),
                writer.addSecret("id_ed25519", pair.getFirst()),
                writer.addSecret("known_hosts", pinning.knownHosts()));
        return Optional.of(new AccessGrantScript(pair.getLast(), choices.sshUser(), found.endpoints(), tunnelOf(found))
                .build(pinned));
    }

    private static Optional<SshTunnel.ExitPoint> tunnelOf(ClusterDiscovery.FoundCluster found) {
        return found.access()
                .tunnel()
                .flatMap(way -> way instanceof OpenSshTunnel own ? Optional.of(own.exitPoint()) : Optional.empty());
    }

    private void continueWithoutSsh(ClusterDiscovery.FoundCluster found) throws SetupException {
        if (!choices.noSsh() && choices.trusted().isPresent()) {
            throw new SetupException(
                    "No host key matches --trust, so I wrote nothing. Compare the fingerprints above with those on the"
                            + " hosts. A jump host needs its own.");
        }
        if (tunnelOf(found).isPresent()) {
            throw new SetupException(
                    "I reach etcd only through SSH, and no host key is pinned, so I wrote nothing. Run this"
                            + " again on a terminal, or with --trust.");
        }
        dialog.say("No host key is pinned, so I cannot log in to the hosts. For a repair I will print commands for"
                + " you to run.");
        if (!choices.noSsh()) {
            dialog.say("For repairs, move " + config + " away and run this again, on a terminal or with --trust.");
        }
        appendYamlKey(
                "    # ssh: {user: core, key: id_ed25519, known-hosts: known_hosts}",
                "With a login that may use sudo I repair the hosts myself.");
    }

    private void writeSshSection(
            List<SshRoute> hosts, Optional<SshTunnel.ExitPoint> tunnel, String key, String knownHosts) {
        var usual = hosts.stream()
                .filter(host -> host.jump().isPresent())
                .findFirst()
                .orElse(hosts.getFirst());
        appendYamlKey("    ssh:", "The login on the hosts. It is root there, through sudo.");
        appendYamlKey("      user: \"" + choices.sshUser().orElse(AccessGrantScript.HOST_USER) + "\"", "Who logs in.");
        appendYamlKey("      port: " + usual.login().port(), "Where sshd listens.");
        appendYamlKey("      key: " + key, "The bot's own key.");
        appendYamlKey("      known-hosts: " + knownHosts, "The host keys that you confirmed. No other is trusted.");
        if (usual.jump().isPresent()) {
            appendYamlKey("      jump: " + formatJumps(usual), "The jump hosts, from this machine outward.");
        }
        tunnel.ifPresent(exitPoint ->
                appendYamlKey("      tunnel: " + exitPoint.configValue(), "etcd's API goes through SSH too."));
        var overrides = hosts.stream().flatMap(host -> formatOverrides(host, usual).stream());
        appendYamlKey(
                overrides.collect(Collectors.joining(", ", "    hosts: {", "}")),
                "Hosts with another login, and spare ones that may join.");
    }

    private static Optional<String> formatOverrides(SshRoute host, SshRoute usual) {
        var keys = new ArrayList<String>();
        if (!host.address().equals(host.login().host())) {
            keys.add("address: \"" + host.address() + "\"");
        }
        if (host.login().port() != usual.login().port()) {
            keys.add("port: " + host.login().port());
        }
        if (!formatJumps(host).equals(formatJumps(usual))) {
            keys.add("jump: " + formatJumps(host));
        }
        return Optional.of("\"" + host.login().host() + "\": {" + String.join(", ", keys) + "}")
                .filter(_ -> !keys.isEmpty());
    }

    private static String formatJumps(SshRoute host) {
        var jumps =
                host.jumps().stream().map(jump -> "\"" + AccessGrantScript.JUMP_USER + "@" + jump.hostAndPort() + "\"");
        return host.jump().isEmpty() ? "none" : jumps.toList().toString();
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
