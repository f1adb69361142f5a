package dev.quorate.deploy.setup;

import dev.quorate.core.cluster.Url;
import dev.quorate.core.port.SshTunnelPort;
import dev.quorate.host.ssh.SshTunnel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.List;
import java.util.Optional;

/// The ways to etcd's API that `init` tries, the simplest first. An empty one is the direct way. It logs in somewhere
/// only if `--tunnel` says so, or if the person's `ssh` has a jump host and the direct way is closed.
final class TunnelChooser {
    private static final int CONNECT_MILLIS = 1000;

    private TunnelChooser() {}

    static List<Optional<SshTunnelPort>> choose(
            List<Url> urls, SetupWizard.Choices choices, OpenSsh ssh, SshRouteFinder routes)
            throws SetupException, InterruptedException {
        var ends = List.of(SshTunnel.ExitPoint.values());
        if (choices.tunnel().isPresent()) {
            var wanted = choices.tunnel().get();
            ends = ends.stream().filter(end -> end.configValue().equals(wanted)).toList();
        } else if (choices.noSsh()
                || routes.findRoute(urls.getFirst().address()).jump().isEmpty()
                || isAnyPortOpen(urls)) {
            ends = List.of();
        }
        return ends.isEmpty()
                ? List.of(Optional.empty())
                : ends.stream()
                        .map(exitPoint -> Optional.<SshTunnelPort>of(new OpenSshTunnel(ssh, routes, exitPoint)))
                        .toList();
    }

    private static boolean isAnyPortOpen(List<Url> urls) {
        return urls.stream()
                .map(url -> new InetSocketAddress(url.host(), url.port()))
                .distinct()
                .anyMatch(address -> {
                    try (var socket = new Socket(Proxy.NO_PROXY)) {
                        socket.connect(address, CONNECT_MILLIS);
                        return true;
                    } catch (IOException _) {
                        return false;
                    }
                });
    }
}
