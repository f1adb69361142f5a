package dev.quorate.core.redaction;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// What hosts of the lab and an etcd 3.4.23 really logged: etcd (both formats, also at debug), systemd 252, OpenSSH
/// 9.2p1, journald, logind. The discovery token is made up.
final class RealLog {
    private RealLog() {}

    static List<String> etcd() {
        return lines("etcd-3.4-journal.txt");
    }

    /// Omits the lines that contain the token, because those must be redacted.
    static List<String> everybody() {
        return lines("real-log.txt").stream()
                .filter(line -> !line.contains("/v2/keys/discovery/"))
                .toList();
    }

    private static List<String> lines(String name) {
        try (var stream = RealLog.class.getResourceAsStream(name)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
