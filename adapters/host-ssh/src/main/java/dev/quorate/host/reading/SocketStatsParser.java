package dev.quorate.host.reading;

import dev.quorate.core.cluster.hosts.PeerConnection;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Reads what `ss -Htin` prints: for each connection one line with its ends, and an indented one with its figures.
final class SocketStatsParser {
    private static final Pattern CONNECTION = Pattern.compile(
            "(?m)^\\S+ +\\d+ +(\\d{1,15}) +\\S+ +\\[?(?:::ffff:)?([0-9a-f.:]{2,45})]?(?:%\\S+)?:\\d+ *\\n[ \\t](.*)$");

    private SocketStatsParser() {}

    static List<PeerConnection> parse(String text) {
        return CONNECTION
                .matcher(text)
                .results()
                .map(one -> new PeerConnection(
                        one.group(2),
                        readCounter(one, "pmtu"),
                        readCounter(one, "unacked"),
                        Long.parseLong(one.group(1)) - readCounter(one, "notsent"),
                        readCounter(one, "backoff"),
                        Duration.ofMillis(readCounter(one, "lastack"))))
                .toList();
    }

    /// `ss` leaves out a figure that is zero.
    private static long readCounter(MatchResult connection, String name) {
        var found = Pattern.compile("\\b" + name + ":(\\d{1,15})").matcher(connection.group(3));
        return found.find() ? Long.parseLong(found.group(1)) : 0;
    }
}
