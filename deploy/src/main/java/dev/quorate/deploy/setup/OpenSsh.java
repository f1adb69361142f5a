package dev.quorate.deploy.setup;

import dev.quorate.core.cluster.Address;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// OpenSSH's own programs: only they read `~/.ssh/config` as the person's `ssh` does. None of them logs in.
record OpenSsh(Map<String, String> environment) {
    private static final int SECONDS = 15;

    record Login(Address host, String user, int port) {}

    /// `line` is for known_hosts.
    record HostKey(String line, String fingerprint) {}

    /// Under sudo it is the person's configuration that counts, and it is read with the person's rights.
    Login login(Address host, Optional<String> user) throws InterruptedException {
        var person = environment.getOrDefault("SUDO_USER", "");
        var own = Path.of(environment.getOrDefault("HOME", "/"), ".ssh/config");
        var said = !person.isEmpty() && Setup.isRoot()
                ? run("runuser", "-u", person, "--", "ssh", "-G", host.value())
                : Files.exists(own)
                        ? run("ssh", "-F", own.toString(), "-G", host.value())
                        : run("ssh", "-G", host.value());
        return new Login(
                host,
                user.or(() -> value(said, "user " + Setup.LOGIN)).orElse("root"),
                Integer.parseInt(value(said, "port \\d{1,5}").orElse("22")));
    }

    private static Optional<String> value(List<String> lines, String pattern) {
        return lines.stream()
                .filter(line -> line.matches(pattern))
                .map(line -> line.split(" ", 2)[1])
                .findFirst();
    }

    /// One kind after the other: sshd counts each visit without a login against our address.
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
                    .filter(one -> one.matches("[^#\\s]+ \\S+ [A-Za-z0-9+/=]+"))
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

    /// The private and the public key.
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

    /// Nothing where the program is missing or late. What these print fits into a pipe.
    private static List<String> run(String... command) throws InterruptedException {
        try {
            var process = new ProcessBuilder(command)
                    .redirectInput(new File("/dev/null"))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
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
