package dev.quorate.deploy.setup;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.SshTunnelPort;
import dev.quorate.host.ssh.SshTunnel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.List;
import java.util.Optional;

/// The ways to etcd's API to try without a configuration, the simplest first. An empty one is the direct way.
record TunnelChooser(OpenSsh ssh, SshRouteFinder routes) {

    static final List<Optional<SshTunnelPort>> DIRECT = List.of(Optional.empty());

    private static final int CONNECT_MILLIS = 1000;

    /// Uses SSH only if the person's `ssh` has a jump host and the direct way is closed. A loopback address means
    /// this machine, whatever `Host *` says.
    List<Optional<SshTunnelPort>> choose(List<Url> urls) throws SetupException, InterruptedException {
        var first = urls.getFirst();
        return ClusterDiscovery.isLoopback(first)
                        || routes.findRoute(first.address()).jump().isEmpty()
                        || isAnyPortOpen(urls)
                ? DIRECT
                : throughAnyExit();
    }

    List<Optional<SshTunnelPort>> throughAnyExit() {
        return through(List.of(SshTunnel.ExitPoint.values()));
    }

    List<Optional<SshTunnelPort>> through(List<SshTunnel.ExitPoint> exitPoints) {
        return exitPoints.stream()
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
