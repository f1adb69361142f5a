package dev.quorate.deploy.setup;

import dev.quorate.core.cluster.members.Address;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the way to each member's host in the inventory and in ~/.ssh/config, and says what the bot cannot use.
final class SshRouteFinder {
    private static final int MAX_JUMPS = 4;
    private static final Pattern JUMP_SPEC =
            Pattern.compile("(?:ssh://)?(?:(\\w[\\w.@-]*)@)?(?:\\[([\\w.:]+)]|(\\w[\\w.-]*))(?::([0-9]{1,5}))?");

    private final OpenSsh ssh;
    private final InventoryImporter inventory;
    private final Optional<String> user;
    private final SetupDialog dialog;
    private Optional<JumpSpec> namedJump = Optional.empty();
    private final Map<Address, SshRoute> routeByHost = new HashMap<>();
    private final Set<String> printedLines = new HashSet<>();

    /// `user` replaces the person's own login on the members' hosts.
    SshRouteFinder(OpenSsh ssh, InventoryImporter inventory, Optional<String> user, SetupDialog dialog) {
        this.ssh = ssh;
        this.inventory = inventory;
        this.user = user;
        this.dialog = dialog;
    }

    /// Reaches every member through these jump hosts, written as for `ssh -J`, whatever the configuration says.
    synchronized void useJumpHosts(String list) throws SetupException {
        if (!Stream.of(list.split(",", -1))
                .allMatch(word -> parseJump(word, List.of()).isPresent())) {
            throw new SetupException("--jump takes [USER@]HOST[:PORT], or several of them separated by commas.");
        }
        namedJump = parseLastJump(list);
    }

    synchronized SshRoute findRoute(Address member) throws SetupException, InterruptedException {
        var route = routeByHost.get(member);
        if (route == null) {
            route = resolveRoute(inventory.findLogin(ssh, member, user), 0);
            routeByHost.put(member, route);
        }
        return route;
    }

    /// Returns the way to the same host on this port, and through these jump hosts if they are given.
    SshRoute reroute(SshRoute route, int port, Optional<List<String>> jumps)
            throws SetupException, InterruptedException {
        var login = route.login();
        var options = new ArrayList<>(login.options());
        jumps.ifPresent(list -> {
            options.removeIf(OpenSsh::isProxy);
            options.add("-oProxyJump=" + (list.isEmpty() ? "none" : String.join(",", list)));
        });
        return resolveRoute(new OpenSsh.Login(login.host(), login.name(), login.user(), port, options), 0);
    }

    private SshRoute resolveRoute(OpenSsh.Login login, int depth) throws SetupException, InterruptedException {
        var settings = ssh.readConfig(login.name(), login.options());
        var command = OpenSsh.findValue(settings, "proxycommand .+");
        var listed = OpenSsh.findValue(settings, "proxyjump .+");
        var jump = namedJump
                .filter(_ -> depth == 0)
                .or(() -> listed.isPresent()
                        ? parseLastJump(listed.get())
                        : command.flatMap(SshRouteFinder::parseProxyCommand));
        var unusable = new ArrayList<String>();
        if (jump.isEmpty() && (command.isPresent() || listed.isPresent())) {
            unusable.add(SshRoute.PROXY_COMMAND);
            sayOnce("The bot cannot use the " + (listed.isPresent() ? "ProxyJump" : SshRoute.PROXY_COMMAND) + " of "
                    + login.name() + ", so I connect without it. The bot supports ProxyJump, and a ProxyCommand of"
                    + " the form `ssh -W %h:%p HOST`.");
        }
        for (var option : List.of("BindAddress", "BindInterface")) {
            if (OpenSsh.findValue(settings, option.toLowerCase(Locale.ROOT) + " .+")
                    .isPresent()) {
                unusable.add(option);
                sayOnce("The bot cannot use the " + option + " of " + login.name() + ". It connects from this machine's"
                        + " default address, so check that from= in authorized_keys on that host allows it.");
            }
        }
        if (jump.isPresent() && depth == MAX_JUMPS) {
            throw new SetupException("The way to " + login.name() + " has more than " + MAX_JUMPS
                    + " jump hosts, or a loop. Check ProxyJump in ~/.ssh/config.");
        }
        var address = OpenSsh.findValue(settings, "hostname .+")
                .filter(Address::isValid)
                .map(Address::new);
        return new SshRoute(
                login,
                address.orElse(login.host()),
                jump.isPresent() ? Optional.of(resolveRoute(resolveLogin(jump.get()), depth + 1)) : Optional.empty(),
                unusable);
    }

    /// A jump host as it is written: a name of ~/.ssh/config or an address, and what overrides that file.
    private record JumpSpec(Address name, List<String> options) {}

    private OpenSsh.Login resolveLogin(JumpSpec jump) throws InterruptedException {
        return ssh.resolveLoginAs(jump.name(), jump.name().value(), Optional.empty(), jump.options());
    }

    /// `ssh` reaches the last host of the list through the others.
    private static Optional<JumpSpec> parseLastJump(String list) {
        var comma = list.lastIndexOf(',');
        return parseJump(
                list.substring(comma + 1), comma < 0 ? List.of() : List.of("-oProxyJump=" + list.substring(0, comma)));
    }

    private static Optional<JumpSpec> parseJump(String word, List<String> first) {
        var parts = JUMP_SPEC.matcher(word);
        var name = parts.matches() ? Objects.requireNonNullElse(parts.group(2), parts.group(3)) : "";
        if (!Address.isValid(name)) {
            return Optional.empty();
        }
        var options = new ArrayList<>(first);
        Optional.ofNullable(parts.group(1)).ifPresent(who -> options.add("-oUser=" + who));
        Optional.ofNullable(parts.group(4)).ifPresent(port -> options.add("-oPort=" + port));
        return Optional.of(new JumpSpec(new Address(name), options));
    }

    /// Reads `ssh -W %h:%p HOST`, the older way to write a jump host. The command itself is never run.
    private static Optional<JumpSpec> parseProxyCommand(String command) {
        var words =
                new ArrayDeque<>(List.of(command.replaceAll("[\"']", "").strip().split("\\s+", -1)));
        if (!words.pop().matches("(.*/)?ssh")) {
            return Optional.empty();
        }
        var options = new ArrayList<String>();
        var hosts = new ArrayList<String>();
        var forwards = false;
        while (!words.isEmpty()) {
            var word = words.pop();
            if (word.matches("-[Wplio].*")) {
                var value = word.length() == 2 && !words.isEmpty() ? words.pop() : word.substring(2);
                var option =
                        Map.of('p', "Port=", 'l', "User=", 'i', "IdentityFile=").getOrDefault(word.charAt(1), "")
                                + value;
                forwards |= word.startsWith("-W") && value.matches("(%h|\\[%h]):%p");
                if (option.matches("(?i)(port|user|identityfile)=.+")) {
                    options.add("-o" + option);
                } else if (option.matches("(?i)(proxy|hostname).*")) {
                    return Optional.empty();
                }
            } else if (!word.matches("-[46AaCqTx]+")) {
                hosts.add(word);
            }
        }
        return forwards && hosts.size() == 1 ? parseJump(hosts.getFirst(), options) : Optional.empty();
    }

    private void sayOnce(String line) {
        if (printedLines.add(line)) {
            dialog.say(line);
        }
    }
}
