package dev.quorate.deploy.check;

import dev.quorate.core.text.Amounts;
import dev.quorate.deploy.config.Configuration;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// What a valid configuration shows by itself, without any connection. Pure.
public final class SyntaxCheck {

    private static final int PEER_PORT = 2380;

    private SyntaxCheck() {}

    public static List<CheckLine> run(Path file, Configuration configuration) {
        var lines = new ArrayList<CheckLine>();
        lines.add(CheckLine.ok(file + ": valid, with "
                + Amounts.count(configuration.clusters().size(), "cluster") + " and "
                + Amounts.count(configuration.people().all().size(), "person", "people")));
        lines.addAll(PolicyCheck.listWarnings(configuration));
        lines.addAll(findPeerPorts(configuration));
        return lines;
    }

    static List<CheckLine> findPeerPorts(Configuration configuration) {
        var lines = new ArrayList<CheckLine>();
        for (var cluster : configuration.inventories()) {
            var peers = cluster.endpoints().stream()
                    .filter(url -> url.port() == PEER_PORT)
                    .map(Object::toString)
                    .toList();
            if (!peers.isEmpty()) {
                lines.add(CheckLine.warn(
                        "cluster " + cluster.name() + ": " + PEER_PORT + " is etcd's usual peer port, in "
                                + Amounts.list(peers),
                        "name the client URLs, whose usual port is 2379"));
            }
        }
        return lines;
    }
}
