package dev.quorate.deploy.setup;

import dev.quorate.core.cluster.Url;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.host.ssh.SshTunnel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The shell scripts that give the bot its logins and revoke them. They take the bot's own way to each host, so
/// `from=` gets the address that this host really sees.
///
/// - `user`: an existing login to use, in place of a user of the bot's own
record AccessScripts(
        String publicKey,
        Optional<String> user,
        List<Url> endpoints,
        Optional<SshTunnel.ExitPoint> tunnel,
        List<SshRoute> hosts) {

    static final String GRANT = "grant-access.sh";
    static final String REVOKE = "revoke-access.sh";

    /// Not `quorate`, because the package's service has that name and must not get sudo.
    static final String HOST_USER = "quorate-bot";

    /// A jump host may also be a member's host, so this user without sudo has its own name.
    static final String JUMP_USER = "quorate-jump";

    /// One login to set up. `destinations` are the addresses to which the bot may forward from there.
    private record Grant(String role, SshRoute route, Set<String> destinations) {}

    String renderGrant() throws IOException {
        return render(GRANT, grant -> grant.role() + " " + ShellWords.quote(String.join(",", grant.destinations())));
    }

    String renderRevoke() throws IOException {
        return render(REVOKE, Grant::role);
    }

    private String render(String name, Function<Grant, String> arguments) throws IOException {
        var calls = listGrants().stream()
                .map(grant -> "on_host " + arguments.apply(grant) + " " + formatSshArguments(grant.route()))
                .collect(Collectors.joining("\n", "# The hosts.\n", ""));
        try (var template = Objects.requireNonNull(AccessScripts.class.getResourceAsStream(name))) {
            return new String(template.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("@KEY@", publicKey.replaceFirst(" quorate$", ""))
                    .replace("@MEMBER_USER@", user.orElse(HOST_USER))
                    .replace("@JUMP_USER@", JUMP_USER)
                    .replace("# @HOSTS@", calls);
        }
    }

    private List<Grant> listGrants() {
        var fromHost = tunnel.filter(exitPoint -> exitPoint != SshTunnel.ExitPoint.JUMP)
                .map(this::dialedAddresses)
                .orElse(Set.of());
        var grants = new ArrayList<Grant>();
        // One for each jump host, however the members name it: sshd heeds only the first line of a key.
        var jumpHosts = new LinkedHashMap<String, Grant>();
        Function<SshRoute, Set<String>> destinationsOf = jump -> jumpHosts
                .computeIfAbsent(jump.hostAndPort(), _ -> new Grant("jump", jump, new TreeSet<>()))
                .destinations();
        for (var host : hosts) {
            grants.add(new Grant("member", host, fromHost));
            for (var hop : Stream.concat(host.jumps().stream(), Stream.of(host)).toList()) {
                hop.jump().map(destinationsOf).ifPresent(destinations -> destinations.add(hop.hostAndPort()));
            }
            host.jump()
                    .filter(_ -> tunnel.equals(Optional.of(SshTunnel.ExitPoint.JUMP)))
                    .map(destinationsOf)
                    .ifPresent(destinations -> destinations.addAll(dialedAddresses(SshTunnel.ExitPoint.JUMP)));
        }
        grants.addAll(jumpHosts.values());
        return grants;
    }

    private static String formatSshArguments(SshRoute route) {
        var login = route.login();
        var isDetour = route.unusable().contains(SshRoute.PROXY_COMMAND);
        var options = login.options().stream()
                .filter(option -> !option.matches("(?is)-o(User|Port)=.*"))
                .filter(option -> !(isDetour && OpenSsh.isProxy(option)));
        var name = login.name().contains(":") ? "[" + login.name() + "]" : login.name();
        var destination = "ssh://" + login.user().replace("@", "%40") + "@" + name + ":" + login.port();
        return Stream.of(Stream.of("-oProxyCommand=none").filter(_ -> isDetour), options, Stream.of(destination))
                .flatMap(words -> words)
                .map(ShellWords::quote)
                .collect(Collectors.joining(" "));
    }

    private Set<String> dialedAddresses(SshTunnel.ExitPoint exitPoint) {
        return endpoints.stream()
                .map(exitPoint::targetFor)
                .map(url -> SshRoute.hostAndPort(url.address(), url.port()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
