package dev.quorate.deploy.setup;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.network.VirtualSocket;
import dev.quorate.core.port.SshTunnelPort;
import dev.quorate.host.ssh.SshTunnel;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Reaches etcd with the person's own `ssh`, because the bot has no login yet. Each connection is one `ssh -W`.
final class OpenSshTunnel implements SshTunnelPort {
    private static final int MAX_STDERR_BYTES = 8 << 10;

    private final OpenSsh ssh;
    private final SshRouteFinder routes;
    private final SshTunnel.ExitPoint exitPoint;
    private final Set<Process> running = ConcurrentHashMap.newKeySet();

    OpenSshTunnel(OpenSsh ssh, SshRouteFinder routes, SshTunnel.ExitPoint exitPoint) {
        this.ssh = ssh;
        this.routes = routes;
        this.exitPoint = exitPoint;
    }

    SshTunnel.ExitPoint exitPoint() {
        return exitPoint;
    }

    @Override
    public Url remoteUrl(Url endpoint) {
        return exitPoint.targetFor(endpoint);
    }

    /// Each connection logs in by itself, so there is nothing to wait for.
    @Override
    public void awaitLogins(Url endpoint) {}

    /// `ssh` does not tell when it is through, so a failure shows at the first read or write.
    @Override
    public Socket open(Url endpoint, Duration deadline) throws IOException {
        try {
            var route = routes.findRoute(endpoint.address());
            var from = (exitPoint == SshTunnel.ExitPoint.JUMP ? route.jump() : Optional.of(route))
                    .orElseThrow(() -> new SshTunnelPort.TunnelClosed(
                            "your ssh has no ProxyJump for " + route.login().name()));
            var far = remoteUrl(endpoint);
            var process = new ProcessBuilder(ssh.forwardCommand(from, SshRoute.hostAndPort(far.address(), far.port())))
                    .start();
            running.add(process);
            return new ProcessSocket(process, from.login().name());
        } catch (SetupException e) {
            throw new SshTunnelPort.TunnelClosed(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    @Override
    public Optional<String> findFailure(Url endpoint) {
        return Optional.empty();
    }

    /// Ends the connections that are open. The tunnel can be used again.
    @Override
    public void close() {
        running.forEach(Process::destroy);
        running.clear();
    }

    private static final class ProcessSocket extends VirtualSocket {
        private final Process process;
        private final String host;
        private @Nullable String stderrText;

        ProcessSocket(Process process, String host) {
            this.process = process;
            this.host = host;
        }

        @Override
        protected int receive(byte[] into, int from, int length) throws IOException {
            var count = process.getInputStream().read(into, from, length);
            if (count < 0) {
                throwIfFailed();
            }
            return count;
        }

        @Override
        protected void send(byte[] bytes, int from, int length) throws IOException {
            try {
                process.getOutputStream().write(bytes, from, length);
                process.getOutputStream().flush();
            } catch (IOException e) {
                throwIfFailed();
                throw e;
            }
        }

        /// `ssh` exits with 255 if it fails itself, and tells why only in words.
        private synchronized void throwIfFailed() throws IOException {
            try {
                if (!process.waitFor(1, TimeUnit.SECONDS) || process.exitValue() != 255) {
                    return;
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
            if (stderrText == null) {
                var errors = process.getErrorStream();
                stderrText = new String(
                        errors.readNBytes(Math.min(errors.available(), MAX_STDERR_BYTES)), StandardCharsets.UTF_8);
            }
            if (stderrText.contains("open failed: connect failed: Connection refused")) {
                throw new ConnectException();
            }
            if (stderrText.contains("open failed: connect failed: No route")) {
                throw new NoRouteToHostException();
            }
            if (stderrText.contains("administratively prohibited")) {
                throw new SshTunnelPort.TunnelClosed(
                        "sshd on the way through " + host + " forbids forwarding (AllowTcpForwarding, PermitOpen)");
            }
            var reason = stderrText
                    .lines()
                    .filter(line -> !line.matches("(?i)\\s*|.*(kex_exchange|closed by UNKNOWN|stdio forwarding).*"))
                    .reduce((_, last) -> last)
                    .map(line -> line.strip().replaceFirst("\\.$", ""));
            throw new SshTunnelPort.TunnelClosed("`ssh " + host + "` fails: " + reason.orElse("it gives no reason"));
        }

        @Override
        public void close() throws IOException {
            process.destroy();
            super.close();
        }
    }
}
