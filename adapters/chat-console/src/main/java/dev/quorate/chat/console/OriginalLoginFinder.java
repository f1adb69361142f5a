package dev.quorate.chat.console;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the user who originally logged in, before `sudo` or `su`, for a process. The kernel keeps it in `loginuid` if
/// PAM has set that. Otherwise the user's shell is still among the process's ancestors. As a last resort, sudo leaves
/// the user in the environment, which only root and the same user can read. Root without a login session is nobody's
/// login: every container and every service descends from it.
///
/// - `processes`: `/proc`
record OriginalLoginFinder(Path processes) {
    private static final String UNSET_UID = "4294967295";
    private static final String ROOT_UID = "0";
    private static final int MAX_ANCESTORS = 100;
    private static final String SUDO_UID_PREFIX = "SUDO_UID=";

    /// Returns the login name, or the user ID if the user has no name.
    Optional<String> find(long process) {
        var folder = processes.resolve(String.valueOf(process));
        return read(folder.resolve("loginuid"))
                .map(String::strip)
                .filter(user -> !user.equals(UNSET_UID))
                .or(() -> Stream.concat(
                                ancestorUids(folder).reversed().stream(),
                                read(folder.resolve("environ")).flatMap(OriginalLoginFinder::findSudoUid).stream())
                        .filter(user -> !user.equals(ROOT_UID))
                        .findFirst())
                .filter(user -> user.matches("[0-9]{1,10}"))
                .map(user -> SystemCalls.userName(Long.parseLong(user)).orElse(user));
    }

    /// Returns the real user IDs of the parent, of its parent, and so on.
    private List<String> ancestorUids(Path process) {
        var users = new ArrayList<String>();
        var parent = readStatusField(process, "PPid").map(processes::resolve);
        while (parent.isPresent() && users.size() < MAX_ANCESTORS) {
            users.add(readStatusField(parent.get(), "Uid").orElse(ROOT_UID));
            parent = readStatusField(parent.get(), "PPid").map(processes::resolve);
        }
        return users;
    }

    /// Returns the first number in a line of the file `status`.
    private static Optional<String> readStatusField(Path process, String name) {
        var line = Pattern.compile("^" + name + ":\\s+(\\d+)", Pattern.MULTILINE | Pattern.UNIX_LINES);
        return read(process.resolve("status"))
                .flatMap(text -> line.matcher(text).results().findFirst())
                .map(found -> found.group(1));
    }

    private static Optional<String> findSudoUid(String environment) {
        return Arrays.stream(environment.split("\0", -1))
                .filter(line -> line.startsWith(SUDO_UID_PREFIX))
                .map(line -> line.substring(SUDO_UID_PREFIX.length()))
                .findFirst();
    }

    private static Optional<String> read(Path file) {
        try {
            return Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
