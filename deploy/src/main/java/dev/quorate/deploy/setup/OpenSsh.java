package dev.quorate.deploy.setup;

import dev.quorate.core.cluster.Address;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Runs OpenSSH's own programs, because only they read `~/.ssh/config` as the user's `ssh` does. None logs in.
record OpenSsh(Map<String, String> environment) {
    private static final int SECONDS = 15;
    private static final String READING = "debug1: Reading configuration data ";

    /// `name` is what the person's own `ssh` calls the host, and `options` what an inventory adds to that call.
    record Login(Address host, String name, String user, int port, List<String> options) {
        Login(Address host, String name, String user, int port) {
            this(host, name, user, port, List.of());
        }
    }

    /// `line` is for known_hosts.
    record HostKey(String line, String fingerprint) {}

    Login login(Address host, Optional<String> user) throws InterruptedException {
        return login(host, user, host, List.of());
    }

    Login login(Address host, Optional<String> user, Address called, List<String> options) throws InterruptedException {
        var direct = settings(called.value(), options);
        var name = alias(called, direct).orElse(called.value());
        var said = name.equals(called.value()) ? direct : settings(name, options);
        return new Login(
                host,
                name,
                user.or(() -> value(said, "user " + Setup.LOGIN)).orElse("root"),
                Integer.parseInt(value(said, "port \\d{1,5}").orElse("22")),
                options);
    }

    /// Under sudo it is the person's configuration that counts, and `ssh` reads it with the person's rights.
    private List<String> settings(String name, List<String> options) throws InterruptedException {
        var person = environment.getOrDefault("SUDO_USER", "");
        var own = Path.of(environment.getOrDefault("HOME", "/"), ".ssh/config");
        var ssh = !person.isEmpty() && Setup.isRoot()
                ? List.of("runuser", "-u", person, "--", "ssh")
                : Files.exists(own) ? List.of("ssh", "-F", own.toString()) : List.of("ssh");
        return run(Stream.of(ssh, options, List.of("-vG", name))
                .flatMap(List::stream)
                .toArray(String[]::new));
    }

    /// Most people write `Host etcd1` with a `HostName`, which `ssh` does not find by the address. It names its files.
    private static Optional<String> alias(Address host, List<String> said) {
        var aliases = new ArrayList<String>();
        for (var file : said.stream().filter(line -> line.startsWith(READING)).toList()) {
            var names = List.<String>of();
            for (var line : lines(Path.of(file.substring(READING.length())))) {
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

    private static List<String> lines(Path file) {
        try {
            return Files.isRegularFile(file) ? Files.readAllLines(file, StandardCharsets.ISO_8859_1) : List.of();
        } catch (IOException _) {
            return List.of();
        }
    }

    private static Optional<String> value(List<String> lines, String pattern) {
        return lines.stream()
                .filter(line -> line.matches(pattern))
                .map(line -> line.split(" ", 2)[1])
                .findFirst();
    }

    /// Scans one key type at a time, because sshd counts each connection without a login against our address.
    Optional<HostKey> key(Login login) throws InterruptedException {
        for (var kinds : List.of("ed25519", "ecdsa,rsa")) {
            var line = run(
                            "ssh-keyscan",
                            "-T",
                            "3",
                            "-t",
                            kinds,
                            "-p",
                            Integer.toString(login.port()),
                            login.host().value())
                    .stream()
                    .filter(one -> one.matches("[^#\\s]+ \\S+ AAAA[A-Za-z0-9+/=]+"))
                    .sorted()
                    .findFirst();
            if (line.isPresent()) {
                return Optional.of(
                        new HostKey(line.get(), fingerprint(line.get().split(" ", 3)[2])));
            }
        }
        return Optional.empty();
    }

    private static String fingerprint(String key) {
        try {
            return "SHA256:"
                    + Base64.getEncoder()
                            .withoutPadding()
                            .encodeToString(MessageDigest.getInstance("SHA-256")
                                    .digest(Base64.getDecoder().decode(key)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /// Generates and returns the private and the public key.
    List<String> newKey() throws IOException, InterruptedException {
        var folder = Files.createTempDirectory("quorate-key-");
        var files = List.of(folder.resolve("key"), folder.resolve("key.pub"), folder);
        try {
            run(
                    "ssh-keygen",
                    "-q",
                    "-t",
                    "ed25519",
                    "-N",
                    "",
                    "-C",
                    "quorate",
                    "-f",
                    files.getFirst().toString());
            return List.of(
                    Files.readString(files.get(0)),
                    Files.readString(files.get(1)).strip());
        } finally {
            for (var file : files) {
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
            try (var said = process.inputReader()) {
                return process.waitFor(SECONDS, TimeUnit.SECONDS) ? said.lines().toList() : List.of();
            } finally {
                process.destroy();
            }
        } catch (IOException _) {
            return List.of();
        }
    }
}
