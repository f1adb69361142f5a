package dev.quorate.deploy.setup;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.quorate.core.file.PrivateFiles;
import dev.quorate.deploy.chats.ChatKind;
import dev.quorate.deploy.chats.ChatKind.RequiredKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A room, and the keys of its chat's section under `chats`, as the command line gives them. Whether a key or a value
/// is valid is decided when that section is read. Files are named from the working directory.
public record NewChat(ChatKind kind, String room, Map<String, String> keys) {
    public NewChat {
        keys = Collections.unmodifiableMap(new LinkedHashMap<>(keys));
    }

    /// - `assignments`: words such as `api-url=http://127.0.0.1:3000/api/`
    public static NewChat parse(ChatKind kind, String room, List<String> assignments) throws SetupException {
        var keys = new LinkedHashMap<String, String>();
        for (var assignment : assignments) {
            var parts = assignment.split("=", 2);
            if (!assignment.matches("[A-Za-z-]+=\\P{Cntrl}+")
                    || keys.put(parts[0].toLowerCase(Locale.ROOT), parts[1]) != null) {
                throw new SetupException(
                        "--set takes KEY=VALUE, once for each key, as in --set url=https://chat.example.com.");
            }
            if (isFileKey(parts[0]) && parts[1].matches("(xoxb|xapp)-.*")) {
                throw new SetupException(parts[0] + " names the file that holds the token, and not the token itself.");
            }
        }
        return new NewChat(kind, room, keys);
    }

    static boolean isFileKey(String key) {
        return key.endsWith("-file");
    }

    /// Adds the required keys that are missing, and asks for what has no default. A token that is typed goes into a new
    /// file that only this user can read.
    public NewChat complete(SetupDialog dialog) throws SetupException {
        var all = new LinkedHashMap<>(keys);
        var missing = new ArrayList<String>();
        for (var key : kind.requiredKeys().apply(keys)) {
            var value = keys.getOrDefault(key.name(), key.fallback());
            if (value.isEmpty()) {
                value = dialog.ask("Type " + key.what() + ":").orElse("");
            }
            if (value.isEmpty()) {
                missing.add("Give " + key.what() + " with --set " + key.name() + "=VALUE.");
            } else if (isFileKey(key.name())
                    && Files.notExists(Path.of(value))
                    && !askForToken(key, Path.of(value), dialog)) {
                missing.add("Put " + key.what() + " into the file " + value + ", with mode 600.");
            }
            all.put(key.name(), value);
        }
        if (!missing.isEmpty()) {
            throw new SetupException(
                    String.join(" ", missing) + " On a terminal, I ask for what is missing. docs/start/" + kind.name()
                            + ".md says where to get it.");
        }
        return new NewChat(kind, room, all);
    }

    private static boolean askForToken(RequiredKey key, Path file, SetupDialog dialog) throws SetupException {
        var token = dialog.askSecret("Paste " + key.what() + ", which stays hidden:")
                .map(String::strip)
                .orElse("");
        if (token.isEmpty()) {
            return false;
        }
        try {
            PrivateFiles.create(file);
            Files.writeString(file, token + "\n");
        } catch (IOException e) {
            throw new SetupException(
                    "I cannot write " + file.toAbsolutePath() + ". Run this in a directory of your own.");
        }
        dialog.say("Saved it in " + file.toAbsolutePath() + ". To enter another one, delete that file.");
        return true;
    }

    /// Returns the line for the section `chats`.
    public String toYaml() {
        return keys.entrySet().stream()
                .map(key -> key.getKey() + ": " + formatValue(key.getKey(), key.getValue()))
                .collect(Collectors.joining(", ", kind.name() + ": {", "}"));
    }

    private String formatValue(String name, String value) {
        return findRequired(name).filter(RequiredKey::isList).isPresent()
                ? Stream.of(value.split("[,\\s]+", 0))
                        .map(TextNode::new)
                        .toList()
                        .toString()
                : new TextNode(value).toString();
    }

    /// Returns the assignments from which `parse` and `complete` make this chat again, in the same directory.
    public List<String> toAssignments() {
        return keys.entrySet().stream()
                .filter(key -> !isDefault(key.getKey(), key.getValue()))
                .map(key -> key.getKey() + "=" + key.getValue())
                .toList();
    }

    private boolean isDefault(String name, String value) {
        var fallback = findRequired(name).map(RequiredKey::fallback).orElse("");
        return isFileKey(name)
                ? Path.of(value)
                        .toAbsolutePath()
                        .normalize()
                        .equals(Path.of(fallback).toAbsolutePath())
                : value.equals(fallback);
    }

    private Optional<RequiredKey> findRequired(String name) {
        return kind.requiredKeys().apply(keys).stream()
                .filter(key -> key.name().equals(name))
                .findFirst();
    }
}
