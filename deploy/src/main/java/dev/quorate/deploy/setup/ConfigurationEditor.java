package dev.quorate.deploy.setup;

import dev.quorate.core.network.WholeFile;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.yaml.ConfigException;
import dev.quorate.deploy.yaml.YamlEditor;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Adds keys to the operator's configuration: all of them or none. The file keeps its comments, line ends, owner and
/// mode, and is replaced in one step, by a text that has been validated.
public record ConfigurationEditor(Path config) {

    /// `section` has the keys that lead to the place, and `lines` are not indented.
    public record Addition(List<String> section, List<String> lines) {

        public Addition {
            section = List.copyOf(section);
            lines = List.copyOf(lines);
        }

        /// Returns the instruction for somebody who edits the file by hand.
        public List<String> describe() {
            var words = new ArrayList<>(List.of("Add this to the section " + String.join(".", section) + ":", ""));
            lines.forEach(line -> words.add("  ".repeat(section.size()) + line));
            return words;
        }
    }

    /// Returns why the file was left as it is, or empty if it was changed.
    ///
    /// @throws ConfigException if the additions would make the configuration invalid
    public Optional<String> add(List<Addition> additions) {
        var before = ConfigurationFile.readText(config);
        var after = before;
        for (var addition : additions) {
            var edited = YamlEditor.add(after, addition.section(), addition.lines());
            if (edited.isEmpty()) {
                return Optional.of(
                        "I cannot add to the section " + String.join(".", addition.section()) + " as it is written");
            }
            after = edited.get();
        }
        var _ = ConfigurationFile.parse(config, after);
        try {
            return replace(config.toRealPath(), before, after);
        } catch (IOException e) {
            return Optional.of("it cannot be replaced (" + e.getMessage() + ")");
        }
    }

    /// The draft has a fixed name, so that it also keeps a second editor out.
    private static Optional<String> replace(Path file, String before, String after) throws IOException {
        var draft = file.resolveSibling("." + file.getFileName() + ".new");
        if (!Files.isWritable(file) || !Files.isWritable(file.resolveSibling("."))) {
            return Optional.of("you may not write to it, or to its directory");
        }
        if ((int) Files.getAttribute(file, "unix:nlink") > 1) {
            return Optional.of("it has a hard link, which would keep the old text");
        }
        try {
            Files.copy(file, draft, StandardCopyOption.COPY_ATTRIBUTES);
        } catch (FileAlreadyExistsException _) {
            return Optional.of("another edit is in progress; if none is, delete " + draft);
        }
        var isMoved = false;
        try {
            var attributes = "unix:uid,gid,mode";
            if (!Files.readAttributes(draft, attributes).equals(Files.readAttributes(file, attributes))) {
                return Optional.of("it would lose its owner or its group");
            }
            Files.writeString(
                    draft,
                    after,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.SYNC,
                    LinkOption.NOFOLLOW_LINKS);
            if (!WholeFile.readText(file, ConfigurationFile.MAX_FILE_BYTES).equals(before)) {
                return Optional.of("somebody else has just changed it");
            }
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            isMoved = true;
            return Optional.empty();
        } finally {
            if (!isMoved) {
                Files.deleteIfExists(draft);
            }
        }
    }
}
