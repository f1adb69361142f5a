package dev.quorate.deploy.setup;

import dev.quorate.core.file.PrivateFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// Writes a configuration and the files next to it. Overwrites nothing, and removes the new files on failure.
final class ConfigurationWriter {
    private final Path config;
    private final Optional<UserPrincipal> owner;
    private final Map<Path, NewFile> files = new LinkedHashMap<>();
    private final List<Path> made = new ArrayList<>();
    /// The size of a configuration that had only comments before `write` appended to it.
    private OptionalLong sizeBefore = OptionalLong.empty();

    private record NewFile(String content, boolean isSecret) {}

    /// `owner` will own the secrets, if the bot runs as a different user than this command.
    ConfigurationWriter(Path config, Optional<UserPrincipal> owner) {
        this.config = config.toAbsolutePath();
        this.owner = owner;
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
        return addFile(name, new NewFile(content, true));
    }

    /// Adds a file that everybody may read. People run it with their own rights, so the bot's user does not own it.
    Path addScript(String name, String content) {
        return config.resolveSibling(addFile(name, new NewFile(content, false)));
    }

    private String addFile(String name, NewFile file) {
        var free = name;
        for (var number = 2; Files.exists(config.resolveSibling(free), LinkOption.NOFOLLOW_LINKS); number++) {
            free = number + "-" + name;
        }
        files.put(config.resolveSibling(free), file);
        return free;
    }

    /// Without a text, the configuration itself is not touched.
    void write(Optional<String> text) throws IOException {
        try {
            Files.createDirectories(config.resolveSibling(".").normalize());
            for (var file : files.entrySet()) {
                PrivateFiles.create(file.getKey());
                made.add(file.getKey());
                Files.writeString(file.getKey(), file.getValue().content());
                if (!file.getValue().isSecret()) {
                    makeReadable(file.getKey());
                } else if (owner.isPresent()) {
                    Files.setOwner(file.getKey(), owner.get());
                }
            }
            if (text.isEmpty()) {
                return;
            }
            if (Files.notExists(config)) {
                made.add(Files.createFile(config));
                makeReadable(config);
            }
            sizeBefore = OptionalLong.of(Files.size(config));
            Files.writeString(config, (Files.size(config) > 0 ? "\n" : "") + text.get(), StandardOpenOption.APPEND);
        } catch (IOException e) {
            deleteNewFiles();
            throw e;
        }
    }

    /// Takes back what `write` has done.
    void undo() throws SetupException {
        try {
            if (sizeBefore.isPresent()) {
                try (var file = FileChannel.open(config, StandardOpenOption.WRITE)) {
                    file.truncate(sizeBefore.getAsLong());
                }
            }
            deleteNewFiles();
        } catch (IOException e) {
            throw new SetupException(
                    "The setup failed, and I cannot remove its files next to " + config + " (" + e.getMessage() + ").");
        }
    }

    private void deleteNewFiles() throws IOException {
        for (var file : made) {
            Files.deleteIfExists(file);
        }
    }

    static void makeReadable(Path file) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    }
}
