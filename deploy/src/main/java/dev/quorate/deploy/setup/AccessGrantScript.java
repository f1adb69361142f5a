package dev.quorate.deploy.setup;

import dev.quorate.core.cluster.Url;
import dev.quorate.host.ssh.SshTunnel;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The one line that the person pastes to give the bot its logins. It takes the bot's own way to each host, so
/// `from=` gets the address that this host really sees.
///
/// - `user`: an existing login to use, in place of a user of the bot's own
record AccessGrantScript(
        String publicKey, Optional<String> user, List<Url> endpoints, Optional<SshTunnel.ExitPoint> tunnel) {
    /// Not `quorate`, because the package's service has that name and must not get sudo.
    static final String HOST_USER = "quorate-bot";

    /// A jump host may also be a member's host, so this user without sudo has its own name.
    static final String JUMP_USER = "quorate-jump";

    private static final String APPEND_KEY = "umask 077; mkdir -p .ssh; cat >>.ssh/authorized_keys";

    private record SshCall(String options, String script) {}

    String build(List<SshRoute> hosts) {
        var calls = new LinkedHashMap<SshCall, Set<String>>();
        hosts.forEach(host -> addCall(calls, host, hostScript()));
        var targets = new LinkedHashMap<SshRoute, Set<String>>();
        for (var host : hosts) {
            for (var hop : Stream.concat(host.jumps().stream(), Stream.of(host)).toList()) {
                var forwarded = hop.jump().map(jump -> targets.computeIfAbsent(jump, _ -> new TreeSet<>()));
                forwarded.ifPresent(destinations -> destinations.add(hop.hostAndPort()));
            }
            host.jump()
                    .filter(_ -> tunnel.equals(Optional.of(SshTunnel.ExitPoint.JUMP)))
                    .map(targets::get)
                    .ifPresent(destinations -> destinations.addAll(dialedAddresses(SshTunnel.ExitPoint.JUMP)));
        }
        // One line for each jump host, however the members name it: sshd heeds only the first line of a key.
        var byPlace = new LinkedHashMap<String, Set<String>>();
        targets.forEach((jump, destinations) -> byPlace.computeIfAbsent(jump.hostAndPort(), _ -> new TreeSet<>())
                .addAll(destinations));
        targets.keySet()
                .forEach(jump -> Optional.ofNullable(byPlace.remove(jump.hostAndPort()))
                        .ifPresent(destinations -> addCall(calls, jump, jumpHostScript(destinations))));
        return calls.entrySet().stream()
                .map(call -> "for host in " + String.join(" ", call.getValue()) + "; do ssh"
                        + call.getKey().options() + " -t ssh://$host "
                        + OpenSsh.quote(call.getKey().script()) + "; done")
                .collect(Collectors.joining("; "));
    }

    private static void addCall(Map<SshCall, Set<String>> calls, SshRoute route, String script) {
        var login = route.login();
        var isDetour = route.unusable().contains(SshRoute.PROXY_COMMAND);
        var options = Stream.concat(
                        Stream.of("-oProxyCommand=none").filter(_ -> isDetour),
                        login.options().stream()
                                .filter(option -> !option.matches("(?is)-o(User|Port)=.*"))
                                .filter(option -> !(isDetour && OpenSsh.isProxy(option))))
                .map(option -> " " + OpenSsh.quote(option))
                .collect(Collectors.joining());
        var name = login.name().contains(":") ? "\\[" + login.name() + "\\]" : login.name();
        calls.computeIfAbsent(new SshCall(options, script), _ -> new LinkedHashSet<>())
                .add(login.user().replace("@", "%40") + "@" + name + ":" + login.port());
    }

    private String hostScript() {
        var keyLine = authorizedKeyLine(tunnel.filter(exitPoint -> exitPoint != SshTunnel.ExitPoint.JUMP)
                .map(exitPoint -> forwardingOptions(dialedAddresses(exitPoint)))
                .orElse(""));
        return user.isPresent()
                ? keyLine + " | (" + APPEND_KEY + "); [ $USER = root ] || sudo -kn true || "
                        + sudoersScript("$USER", "-a /etc/sudoers.d/quorate")
                : newUserScript(HOST_USER, keyLine) + " && " + sudoersScript(HOST_USER, "/etc/sudoers.d/" + HOST_USER);
    }

    private String jumpHostScript(Set<String> destinations) {
        return newUserScript(JUMP_USER, authorizedKeyLine(",command=\\\"false\\\"" + forwardingOptions(destinations)));
    }

    /// A password of `*` matches nothing. useradd's own `!` would lock the account for keys too.
    private static String newUserScript(String name, String keyLine) {
        return "id " + name + " >/dev/null 2>&1 || sudo useradd -m -s /bin/sh -p \"*\" " + name + " && " + keyLine
                + " | sudo -Hu " + name + " sh -c \"cd && { " + APPEND_KEY + "; }\"";
    }

    private static String sudoersScript(String name, String file) {
        return "echo \"" + name + " ALL=(root) NOPASSWD: ALL\" | sudo sh -c \"umask 0337; tee " + file + "\"";
    }

    private String authorizedKeyLine(String extraOptions) {
        return "printf \"\\nrestrict,from=\\\"%s\\\"" + extraOptions + " " + publicKey
                + "\\n\" \"${SSH_CONNECTION%% *}\"";
    }

    private static String forwardingOptions(Set<String> destinations) {
        return destinations.stream()
                .map(place -> ",permitopen=\\\"" + place + "\\\"")
                .collect(Collectors.joining("", ",port-forwarding", ""));
    }

    private Set<String> dialedAddresses(SshTunnel.ExitPoint exitPoint) {
        return endpoints.stream()
                .map(exitPoint::targetFor)
                .map(url -> SshRoute.hostAndPort(url.address(), url.port()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
