package dev.quorate.deploy.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Writes a configuration and the files next to it. Overwrites nothing, and removes the new files on failure.
final class ConfigurationWriter {
    private final Path config;
    private final Optional<UserPrincipal> owner;
    private final Map<Path, String> secrets = new LinkedHashMap<>();

    /// `owner` will own the secrets, if the bot runs as a different user than this command.
    ConfigurationWriter(Path config, Optional<UserPrincipal> owner) {
        this.config = config.toAbsolutePath();
        this.owner = owner;
    }

    /// A file with only comments, like the package's, counts as free and is appended to.
    static boolean isConfigBlank(Path config) {
        try {
            return Files.notExists(config, LinkOption.NOFOLLOW_LINKS)
                    || (Files.isRegularFile(config)
                            && Files.readAllLines(config).stream()
                                    .allMatch(line -> line.isBlank() || line.startsWith("#")));
        } catch (IOException _) {
            return false;
        }
    }

    static boolean isWritable(Path config) {
        var folder = config.toAbsolutePath().getParent();
        while (folder != null && Files.notExists(folder)) {
            folder = folder.getParent();
        }
        return folder != null && Files.isDirectory(folder) && Files.isWritable(folder);
    }

    /// Adds a file to write, and returns its name, chosen so that no existing file has it.
    String addSecret(String name, String content) {
        var free = name;
        for (var number = 2; Files.exists(config.resolveSibling(free), LinkOption.NOFOLLOW_LINKS); number++) {
            free = number + "-" + name;
        }
        secrets.put(config.resolveSibling(free), content);
        return free;
    }

    void write(String text) throws IOException {
        var made = new ArrayList<Path>();
        try {
            Files.createDirectories(config.resolveSibling(".").normalize());
            for (var secret : secrets.entrySet()) {
                made.add(Files.createFile(
                        secret.getKey(),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))));
                Files.writeString(secret.getKey(), secret.getValue());
                if (owner.isPresent()) {
                    Files.setOwner(secret.getKey(), owner.get());
                }
            }
            if (Files.notExists(config)) {
                made.add(Files.createFile(config));
                Files.setPosixFilePermissions(config, PosixFilePermissions.fromString("rw-r--r--"));
            }
            Files.writeString(config, (Files.size(config) > 0 ? "\n" : "") + text, StandardOpenOption.APPEND);
        } catch (IOException e) {
            for (var file : made) {
                Files.deleteIfExists(file);
            }
            throw e;
        }
    }
}
