package dev.quorate.deploy.config;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.deploy.config.ClusterSettings.JumpHost;
import dev.quorate.deploy.config.ClusterSettings.Ssh;
import dev.quorate.deploy.config.ClusterSettings.SshKeys;
import dev.quorate.deploy.yaml.ConfigErrors;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.deploy.yaml.YamlField;
import dev.quorate.deploy.yaml.YamlSection;
import dev.quorate.host.ssh.SshTunnel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads a cluster's `ssh`, its jump hosts, and the overrides for single hosts.
final class SshSection {
    private static final List<String> KEYS =
            List.of("user", "key", "passphrase-file", "agent", "known-hosts", "port", "jump", "tunnel");
    private static final List<String> HOST_SETTINGS =
            List.of("user", "port", "address", "key", "passphrase-file", "agent", "jump");
    private static final List<String> JUMP_SETTINGS =
            List.of("host", "user", "port", "key", "passphrase-file", "agent", "known-hosts");
    private static final Pattern USER = Pattern.compile("[A-Za-z_][A-Za-z0-9._-]{0,31}");

    /// A jump host as OpenSSH writes it.
    private static final Pattern JUMP_SHORTHAND =
            Pattern.compile("(?:(" + USER + ")@)?(?:\\[([^\\]]+)]|([^:@]+))(?::([1-9][0-9]{0,4}))?");

    private static final String JUMP_EXAMPLE = "bastion.example.com, or USER@HOST:PORT";
    private static final int DEFAULT_PORT = 22;
    private static final int MAX_PORT = 65535;
    private static final int MAX_JUMPS = 4;

    private SshSection() {}

    static Ssh read(YamlField field) {
        var section = field.asSection(KEYS);
        var user = field.readOrElse(() -> readUser(section.require("user", "core")), "core");
        var port = section.read("port", SshSection::readPort, DEFAULT_PORT);
        var tunnel = section.read("tunnel", SshSection::readTunnel, Optional.<SshTunnel.ExitPoint>empty());
        var configErrors = new ConfigErrors();
        var keys = configErrors.tryRead(() -> readKeys(section));
        var knownHosts = configErrors.tryRead(
                () -> SecretFile.readableFile(section.require("known-hosts", "known_hosts"), "known_hosts"));
        configErrors.throwIfAny();
        var direct = new Ssh(user, keys.get(), knownHosts.get(), port, Optional.empty(), List.of(), tunnel);
        var jumps = section.find("jump").map(at -> readJumps(at, direct)).orElse(List.of());
        if (jumps.isEmpty() && tunnel.equals(Optional.of(SshTunnel.ExitPoint.JUMP))) {
            throw section.require("tunnel", "jump").error("there is no jump host; add jump, or write host or loopback");
        }
        return new Ssh(user, keys.get(), knownHosts.get(), port, Optional.empty(), jumps, tunnel);
    }

    /// The pinned host keys and the tunnel are always the cluster's. So are the user and the key on its jump hosts.
    static Ssh applyOverrides(Ssh defaults, YamlField field) {
        var section = field.asSection(HOST_SETTINGS);
        return new Ssh(
                section.read("user", SshSection::readUser, defaults.user()),
                readKeysOr(defaults.keys(), section),
                defaults.knownHosts(),
                section.read("port", SshSection::readPort, defaults.port()),
                section.find("address").map(SshSection::readAddress),
                section.read("jump", at -> readJumps(at, defaults), defaults.jumps()),
                defaults.tunnel());
    }

    private static SshKeys readKeysOr(SshKeys defaults, YamlSection section) {
        var own = Stream.of("key", "passphrase-file", "agent").flatMap(key -> section.find(key).stream());
        return own.findAny().isPresent() ? readKeys(section) : defaults;
    }

    private static SshKeys readKeys(YamlSection section) {
        var agent = section.find("agent").flatMap(SshSection::readAgent);
        var passphrase = section.find("passphrase-file").map(at -> SecretFile.of(at, "passphrase"));
        var isKeyless =
                agent.isPresent() && passphrase.isEmpty() && section.find("key").isEmpty();
        return new SshKeys(
                isKeyless ? Optional.empty() : Optional.of(section.requireSecretFile("key", "id_ed25519")),
                passphrase,
                agent);
    }

    /// The socket need not exist yet, because the agent may start after the bot.
    private static Optional<Path> readAgent(YamlField field) {
        var example = "true, or the path of its socket";
        return switch (field.asText(example).toLowerCase(Locale.ROOT)) {
            case "false", "no", "off" -> Optional.empty();
            case "true", "yes", "on" -> {
                var socket = System.getenv().getOrDefault("SSH_AUTH_SOCK", "");
                if (socket.isBlank()) {
                    throw field.error("SSH_AUTH_SOCK is not set; write the path of the agent's socket");
                }
                yield Optional.of(Path.of(socket));
            }
            default -> Optional.of(field.asPath(example));
        };
    }

    private static List<JumpHost> readJumps(YamlField field, Ssh defaults) {
        if (!field.isList() && !field.isSection() && field.asText(JUMP_EXAMPLE).equalsIgnoreCase("none")) {
            return List.of();
        }
        var jumps = new ArrayList<JumpHost>();
        for (var item : field.isList() ? field.asList("[" + JUMP_EXAMPLE + "]") : List.of(field)) {
            if (item.isSection()) {
                jumps.add(readJump(item.asSection(JUMP_SETTINGS), defaults));
            } else {
                Stream.of(item.asText(JUMP_EXAMPLE).split(",", -1))
                        .forEach(word -> jumps.add(readJump(item, word.strip(), defaults)));
            }
        }
        if (jumps.size() > MAX_JUMPS) {
            throw field.error("more than " + MAX_JUMPS
                    + " jump hosts; list only the hosts that one connection passes, in that order");
        }
        return jumps;
    }

    private static JumpHost readJump(YamlSection section, Ssh defaults) {
        return new JumpHost(
                readAddress(section.require("host", "bastion.example.com")),
                section.read("port", SshSection::readPort, DEFAULT_PORT),
                section.read("user", SshSection::readUser, defaults.user()),
                readKeysOr(defaults.keys(), section),
                section.find("known-hosts")
                        .map(at -> SecretFile.readableFile(at, "known_hosts"))
                        .orElse(defaults.knownHosts()));
    }

    private static JumpHost readJump(YamlField field, String word, Ssh defaults) {
        var parts = JUMP_SHORTHAND.matcher(word);
        var host = parts.matches() ? Objects.requireNonNullElse(parts.group(2), parts.group(3)) : "";
        var port = host.isEmpty() || parts.group(4) == null ? DEFAULT_PORT : Integer.parseInt(parts.group(4));
        if (!Address.isValid(host) || port > MAX_PORT) {
            throw field.error("not a jump host; write " + JUMP_EXAMPLE);
        }
        var user = Objects.requireNonNullElse(parts.group(1), defaults.user());
        return new JumpHost(new Address(host), port, user, defaults.keys(), defaults.knownHosts());
    }

    private static Optional<SshTunnel.ExitPoint> readTunnel(YamlField field) {
        var wanted = "jump, host, loopback or none";
        return switch (field.asText(wanted).toLowerCase(Locale.ROOT)) {
            case "jump" -> Optional.of(SshTunnel.ExitPoint.JUMP);
            case "host" -> Optional.of(SshTunnel.ExitPoint.HOST);
            case "loopback" -> Optional.of(SshTunnel.ExitPoint.LOOPBACK);
            case "none" -> Optional.empty();
            default -> throw field.error("unknown kind of tunnel; write " + wanted);
        };
    }

    private static Address readAddress(YamlField field) {
        var text = field.asText("an IP address or a DNS name");
        if (!Address.isValid(text)) {
            throw field.error("not a host address; write an IP address or a DNS name");
        }
        return new Address(text);
    }

    private static String readUser(YamlField field) {
        var user = field.asText("a login name such as core");
        if (!USER.matcher(user).matches()) {
            throw field.error("not a login name; write one such as core");
        }
        return user;
    }

    private static int readPort(YamlField field) {
        return field.asInt(1, MAX_PORT);
    }
}
