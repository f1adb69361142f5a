package dev.quorate.deploy.setup;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.text.Sha256;
import dev.quorate.host.ssh.SshAlgorithms;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs OpenSSH's own programs, because only they read `~/.ssh/config` as the user's `ssh` does.
record OpenSsh(Map<String, String> environment) {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final String CONFIG_FILE_PREFIX = "debug1: Reading configuration data ";

    /// `name` is what the person's own `ssh` calls the host, and `options` what an inventory adds to that call.
    record Login(Address host, String name, String user, int port, List<String> options) {}

    /// `line` is for known_hosts.
    record HostKey(String line, String fingerprint) {}

    Login resolveLogin(Address host, Optional<String> user, Address sshName, List<String> options)
            throws InterruptedException {
        var alias = findAlias(sshName, readConfig(sshName.value(), options));
        return resolveLoginAs(host, alias.orElse(sshName.value()), user, options);
    }

    Login resolveLoginAs(Address host, String name, Optional<String> user, List<String> options)
            throws InterruptedException {
        var output = readConfig(name, options);
        return new Login(
                host,
                name,
                user.or(() -> findValue(output, "user \\w[\\w.@-]{0,63}")).orElse("root"),
                Integer.parseInt(findValue(output, "port \\d{1,5}").orElse("22")),
                options);
    }

    List<String> readConfig(String name, List<String> options) throws InterruptedException {
        return run(Stream.of(sshCommand(), options, List.of("-vG", name))
                .flatMap(List::stream)
                .toArray(String[]::new));
    }

    /// Under sudo it is the person's configuration that counts, and `ssh` reads it with the person's rights.
    private List<String> sshCommand() {
        var person = environment.getOrDefault("SUDO_USER", "");
        var own = Path.of(environment.getOrDefault("HOME", "/"), ".ssh/config");
        return !person.isEmpty() && SetupWizard.isRoot()
                ? List.of("runuser", "-u", person, "--", "ssh")
                : Files.exists(own) ? List.of("ssh", "-F", own.toString()) : List.of("ssh");
    }

    /// The command that logs in there as the person, and joins its stdin and stdout to `destination`. It asks
    /// nothing. The first value of an option wins, so a ProxyCommand of an inventory never runs.
    List<String> forwardCommand(SshRoute from, String destination) {
        return forwardCommand(sshCommand(), from, destination);
    }

    private List<String> forwardCommand(List<String> ssh, SshRoute from, String destination) {
        // Only root can use runuser, and an inner command already runs as the person.
        var inner = ssh.getFirst().equals("ssh") ? ssh : List.of("ssh");
        var login = from.login();
        var command = new ArrayList<>(ssh);
        command.add(proxyOption(inner, from));
        command.addAll(
                List.of("-oBatchMode=yes", "-oConnectTimeout=5", "-oControlMaster=no", "-oUser=" + login.user()));
        login.options().stream().filter(option -> !isProxy(option)).forEach(command::add);
        command.addAll(List.of("-W", destination, login.name()));
        return command;
    }

    static boolean isProxy(String option) {
        return option.matches("(?is)-oProxy.*");
    }

    private String proxyOption(List<String> ssh, SshRoute to) {
        return "-oProxyCommand="
                + to.jump()
                        .map(jump -> forwardCommand(ssh, jump, to.hostAndPort()).stream()
                                .map(word -> ShellWords.quote(word).replace("%", "%%"))
                                .collect(Collectors.joining(" ")))
                        .orElse("none");
    }

    /// Most people write `Host etcd1` with a `HostName`, which `ssh` does not find by the address. It names its files.
    private static Optional<String> findAlias(Address host, List<String> output) {
        var aliases = new ArrayList<String>();
        for (var file : output.stream()
                .filter(line -> line.startsWith(CONFIG_FILE_PREFIX))
                .toList()) {
            var names = List.<String>of();
            for (var line : readLines(Path.of(file.substring(CONFIG_FILE_PREFIX.length())))) {
                var words = List.of(line.replace("\"", "").strip().split("[\\s=]+", -1));
                switch (words.getFirst().toLowerCase(Locale.ROOT)) {
                    case "host" ->
                        names = words.stream()
                                .skip(1)
                                .filter(word -> word.matches("\\w[\\w.-]*"))
                                .toList();
                    case "match" -> names = List.of();
                    case "hostname" ->
                        aliases.addAll(words.stream().anyMatch(host.value()::equalsIgnoreCase) ? names : List.of());
                    default -> {}
                }
                if (names.contains(host.value())) {
                    return Optional.empty();
                }
            }
        }
        return aliases.stream().findFirst();
    }

    private static List<String> readLines(Path file) {
        try {
            return Files.isRegularFile(file) ? Files.readAllLines(file, StandardCharsets.ISO_8859_1) : List.of();
        } catch (IOException _) {
            return List.of();
        }
    }

    static Optional<String> findValue(List<String> lines, String pattern) {
        return lines.stream()
                .filter(line -> line.matches(pattern))
                .map(line -> line.split(" ", 2)[1])
                .findFirst();
    }

    Optional<HostKey> fetchHostKey(SshRoute route) throws IOException, InterruptedException {
        var lines = route.jump().isPresent() ? fetchKeysBehindJump(route) : scanKeys(route);
        return lines.stream()
                .filter(OpenSsh::isKey)
                .sorted()
                .findFirst()
                .map(line -> line.split(" ", 3))
                .map(words ->
                        new HostKey(route.knownHostsName() + " " + words[1] + " " + words[2], fingerprint(words[2])));
    }

    private static boolean isKey(String line) {
        return line.matches("[^#\\s]+ \\S+ AAAA[A-Za-z0-9+/=]+");
    }

    /// Scans for the best key type first, because sshd counts each connection without a login against our address.
    private static List<String> scanKeys(SshRoute route) throws InterruptedException {
        var host = route.address().value();
        var port = Integer.toString(route.login().port());
        var algorithms = SshAlgorithms.listForPinning();
        for (var kinds : List.of(algorithms.getFirst(), String.join(",", algorithms))) {
            var lines = run("ssh-keyscan", "-T", "3", "-t", kinds, "-p", port, host);
            if (lines.stream().anyMatch(OpenSsh::isKey)) {
                return lines;
            }
        }
        return List.of();
    }

    /// ssh-keyscan knows no jump host. So `ssh` notes the key in a file of ours, and offers no login. It asks
    /// only for the bot's key types, because a newer `ssh` prefers one that the bot cannot read.
    private List<String> fetchKeysBehindJump(SshRoute route) throws IOException, InterruptedException {
        var noted = Files.createTempFile("quorate-host-key-", "");
        try {
            run(
                    "ssh",
                    "-F/dev/null",
                    proxyOption(sshCommand(), route),
                    "-oUserKnownHostsFile=\"" + noted + "\"",
                    "-oGlobalKnownHostsFile=/dev/null",
                    "-oStrictHostKeyChecking=no",
                    "-oHostKeyAlgorithms=" + String.join(",", SshAlgorithms.listForPinning()),
                    "-oPreferredAuthentications=none",
                    "-oBatchMode=yes",
                    "-oConnectTimeout=10",
                    "-N",
                    route.address().value());
            return readLines(noted);
        } finally {
            Files.deleteIfExists(noted);
        }
    }

    private static String fingerprint(String key) {
        var hash = Sha256.newDigest().digest(Base64.getDecoder().decode(key));
        return "SHA256:" + Base64.getEncoder().withoutPadding().encodeToString(hash);
    }

    /// Returns the lines of these known-hosts files that apply to the host, split into words. A hashed name and a
    /// pattern count too.
    List<List<String>> findKnownLines(SshRoute route, List<Path> files) throws InterruptedException {
        var lines = new ArrayList<String>();
        for (var file : files) {
            lines.addAll(run("ssh-keygen", "-F", route.knownHostsName(), "-f", file.toString()));
        }
        return lines.stream()
                .filter(line -> line.matches("[^#].*\\sAAAA.*"))
                .map(line -> List.of(line.strip().split("\\s+", -1)))
                .toList();
    }

    /// Returns the public key, if [#generateKeyPair] has made this private key.
    Optional<String> readOwnPublicKey(Path privateKey) throws InterruptedException {
        return run("ssh-keygen", "-y", "-P", "", "-f", privateKey.toString()).stream()
                .filter(line -> line.matches("ssh-ed25519 \\S+ quorate"))
                .findFirst();
    }

    /// Generates and returns the private and the public key.
    List<String> generateKeyPair() throws IOException, InterruptedException {
        var folder = Files.createTempDirectory("quorate-key-");
        var key = folder.resolve("key");
        var publicKey = folder.resolve("key.pub");
        try {
            run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "quorate", "-f", key.toString());
            return List.of(Files.readString(key), Files.readString(publicKey).strip());
        } finally {
            for (var file : List.of(key, publicKey, folder)) {
                Files.deleteIfExists(file);
            }
        }
    }

    /// Returns no lines if the program is missing or times out. The output of these programs fits in a pipe's buffer.
    private static List<String> run(String... command) throws InterruptedException {
        try {
            var process = new ProcessBuilder(command)
                    .redirectInput(new File("/dev/null"))
                    .redirectErrorStream(true)
                    .start();
            try (var output = process.inputReader()) {
                return process.waitFor(NetworkDeadline.of(TIMEOUT))
                        ? output.lines().toList()
                        : List.of();
            } finally {
                process.destroy();
            }
        } catch (IOException _) {
            return List.of();
        }
    }
}
