package dev.quorate.deploy.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Recognizes a group that has only one user. Many distributions give each user such a group, and a umask that lets
/// it write, so that every new directory is group-writable.
///
/// - `etc`: the folder with the files `passwd` and `group`
record PrivateGroupCheck(Path etc) {

    /// False for users of a directory service, whose groups cannot be listed here.
    boolean isPrivate(int gid, int uid) {
        try {
            var users = readRows("passwd", 3, gid);
            var groups = readRows("group", 2, gid);
            if (users.size() != 1
                    || groups.size() != 1
                    || !users.getFirst().get(2).equals(String.valueOf(uid))) {
                return false;
            }
            var login = users.getFirst().getFirst();
            return groups.getFirst().getFirst().equals(login)
                    && Stream.of(groups.getFirst().get(3).split(",", -1))
                            .allMatch(member -> member.isEmpty() || member.equals(login));
        } catch (IOException _) {
            return false;
        }
    }

    private List<List<String>> readRows(String file, int gidColumn, int gid) throws IOException {
        return Files.readAllLines(etc.resolve(file), StandardCharsets.ISO_8859_1).stream()
                .map(line -> List.of(line.split(":", -1)))
                .filter(row -> row.size() > 3 && row.get(gidColumn).equals(String.valueOf(gid)))
                .toList();
    }
}
