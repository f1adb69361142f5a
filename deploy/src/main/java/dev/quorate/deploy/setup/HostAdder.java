package dev.quorate.deploy.setup;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.deploy.config.ClusterSettings;
import dev.quorate.deploy.config.ClusterSettings.Ssh;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.setup.ConfigurationEditor.Addition;
import dev.quorate.deploy.yaml.YamlEditor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Prepares one more host of a cluster that has `ssh`: pins its key, lists it under `hosts`, and writes its grant
/// script. Each step does only what is missing, so the command can be repeated.
public final class HostAdder {

    /// - `isTrusted`: the known-hosts file has the keys of the host and of its jump hosts
    /// - `access`: empty if the host is not trusted, or if `init` did not make the bot's login
    public record Result(boolean isNew, boolean isTrusted, Optional<SetupWizard.HostAccess> access) {}

    private final Path config;
    private final ClusterSettings cluster;
    private final Ssh usual;
    private final SetupDialog dialog;
    private final OpenSsh ssh;

    public HostAdder(Path config, ClusterSettings cluster, Map<String, String> environment, SetupDialog dialog) {
        this.config = config;
        this.cluster = cluster;
        this.usual = cluster.ssh().orElseThrow();
        this.dialog = dialog;
        this.ssh = new OpenSsh(environment);
    }

    /// - `trusted`: fingerprints that replace the question
    /// - `listsAnyway`: list the host without asking, also if its key is not confirmed
    public Result add(Address host, ConnectionOptions options, Optional<String> trusted, boolean listsAnyway)
            throws SetupException, InterruptedException {
        var login = loginFor(host);
        var user = Optional.of(login.user()).filter(name -> !name.equals(AccessScripts.HOST_USER));
        var inventory = new InventoryImporter(InventoryImporter.read(options, dialog), dialog);
        var routes = new SshRouteFinder(ssh, inventory, user, dialog);
        var files = Stream.concat(
                Stream.of(usual.knownHosts()), login.jumps().stream().map(ClusterSettings.JumpHost::knownHosts));
        var pinner = new HostKeyPinner(ssh, dialog, trusted, files.distinct().toList());
        try {
            dialog.say(HostKeyPinner.WHERE_TO_LOOK);
            var wanted = findRoute(host, routes);
            var answering = pinner.pin(wanted);
            var route = isListed(host) ? wanted : answering;
            var isTrusted = pinner.isPinned(route);
            if (!isTrusted && !isListed(host) && !listsAnyway) {
                throw new SetupException(
                        "The host key of " + host
                                + route.jump().map(_ -> " or of its jump host").orElse("")
                                + " was not confirmed, so I changed nothing. Run this again on a terminal, or pass the"
                                + " fingerprints with --trust. If the host is down, add --edit to list it without a"
                                + " key.",
                        false);
            }
            appendKnownHosts(pinner.knownHosts());
            if (!isListed(host)) {
                listHost(route);
            }
            return new Result(
                    !isListed(host), isTrusted, isTrusted ? writeScripts(route, user, routes) : Optional.empty());
        } catch (IOException e) {
            throw new SetupException("I cannot write " + e.getMessage() + ". Correct that, and run this again.", false);
        }
    }

    private boolean isListed(Address host) {
        return cluster.inventory().hosts().contains(host);
    }

    private Ssh loginFor(Address host) {
        return cluster.hosts().getOrDefault(host, usual);
    }

    /// Returns the bot's way to the host, with the person's logins. For a listed host, the configuration decides.
    /// A new one takes the way of the others, unless `~/.ssh/config` gives it a port or a jump host.
    private SshRoute findRoute(Address host, SshRouteFinder routes) throws SetupException, InterruptedException {
        var own = routes.findRoute(host);
        var login = loginFor(host);
        var port = isListed(host) || own.login().port() == 22
                ? login.port()
                : own.login().port();
        var jumps = login.jumps().stream()
                .map(jump -> SshRoute.hostAndPort(jump.address(), jump.port()))
                .toList();
        var ownJumps = own.jumps().stream().map(SshRoute::hostAndPort).toList();
        var keepsJumps = ownJumps.equals(jumps) || (!isListed(host) && !ownJumps.isEmpty());
        var route = routes.reroute(own, port, Optional.of(jumps).filter(_ -> !keepsJumps));
        return isListed(host) ? route.withAddress(login.address().orElse(host)) : route;
    }

    private void appendKnownHosts(String lines) throws IOException {
        var before = Files.readString(usual.knownHosts(), StandardCharsets.ISO_8859_1);
        if (!lines.isEmpty()) {
            var lineBreak = before.isEmpty() || before.endsWith("\n") ? "" : "\n";
            Files.writeString(usual.knownHosts(), lineBreak + lines, StandardOpenOption.APPEND);
        }
    }

    private void listHost(SshRoute route) throws SetupException {
        var name = cluster.inventory().name().value();
        var jumps = usual.jumps().stream()
                .map(jump -> SshRoute.hostAndPort(jump.address(), jump.port()))
                .toList();
        var entry = route.formatEntry(usual.port(), jumps);
        var withSection = new Addition(List.of("clusters", name), List.of("hosts: {" + entry + "}"));
        var lacksSection = YamlEditor.add(
                        ConfigurationFile.readText(config), withSection.section(), withSection.lines())
                .isPresent();
        var addition = lacksSection ? withSection : new Addition(List.of("clusters", name, "hosts"), List.of(entry));
        var refusal = new ConfigurationEditor(config).add(List.of(addition));
        if (refusal.isPresent()) {
            addition.describe().forEach(dialog::say);
            throw new SetupException(
                    "I did not change " + config + ", because " + refusal.get()
                            + ". Add the line above yourself, and run this again.",
                    false);
        }
    }

    /// The script replaces the key's line in `authorized_keys`, so it is written only for a key that `init` has made.
    private Optional<SetupWizard.HostAccess> writeScripts(SshRoute route, Optional<String> user, SshRouteFinder routes)
            throws IOException, SetupException, InterruptedException {
        var host = route.login().host();
        var login = loginFor(host);
        var keyFile = login.keys().key();
        var publicKey = keyFile.isPresent() ? ssh.readOwnPublicKey(keyFile.get().path()) : Optional.<String>empty();
        var hasOwnJumpLogins = login.jumps().stream()
                .allMatch(jump -> jump.user().equals(AccessScripts.JUMP_USER)
                        && jump.keys().key().map(key -> key.path()).equals(keyFile.map(key -> key.path())));
        if (publicKey.isEmpty() || !hasOwnJumpLogins) {
            return Optional.empty();
        }
        var hosts = new ArrayList<>(List.of(route));
        var endpoints = new ArrayList<>(cluster.inventory().endpoints());
        for (var other : cluster.inventory().hosts()) {
            if (!other.equals(host)) {
                hosts.add(findRoute(other, routes));
            }
        }
        var like = endpoints.getFirst();
        hosts.stream()
                .map(one -> one.login().host())
                .filter(one -> cluster.inventory().endpoints().stream()
                        .map(Url::address)
                        .noneMatch(one::equals))
                .forEach(one -> endpoints.add(new Url(like.scheme(), one.value(), like.port())));
        return Optional.of(new AccessScripts(publicKey.get(), user, endpoints, usual.tunnel(), hosts)
                .writeForOneHost(route, config));
    }
}
