package dev.quorate.core.network;

import dev.quorate.core.port.Deadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.regex.Pattern;

/// One request to a proxy, with each way of failing in plain words.
record ProxyRequest(WebProxy proxy, Destination target, Duration within) {
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] ([0-9]{3})\\b");
    private static final int LONGEST_HEAD = 16 << 10;

    /// Connects the socket to the proxy, and has the proxy pass it on to the target.
    void openTunnel(Socket socket) throws ConnectionBlocked {
        var status = send(socket, "CONNECT " + target);
        if (status >= 500) {
            throw new ConnectionBlocked(
                    proxy + " cannot reach " + target + " (HTTP " + status + ")",
                    "check that address. If it is inside your network, add " + target.host() + " to NO_PROXY");
        }
        if (status / 100 != 2) {
            throw new ConnectionBlocked(
                    proxy + " does not allow " + target + " (HTTP " + status + ")",
                    "ask the proxy's administrators to allow that address. If it is inside your network, add "
                            + target.host() + " to NO_PROXY");
        }
    }

    /// Plain HTTP takes no tunnel. Any answer but a demand for a login may be the target's own.
    void testPlainHttp(Socket socket) throws ConnectionBlocked {
        var _ = send(socket, "HEAD http://" + target + "/");
    }

    private int send(Socket socket, String request) throws ConnectionBlocked {
        var login = proxy.authorization().map(value -> "Proxy-Authorization: " + value + "\r\n");
        var text = request + " HTTP/1.1\r\nHost: " + target + "\r\n" + login.orElse("") + "\r\n";
        String head;
        try {
            socket.connect(new InetSocketAddress(proxy.host(), proxy.port()), Math.toIntExact(within.toMillis()));
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            head = readResponseHeaders(socket);
        } catch (IOException e) {
            var why = e instanceof UnknownHostException
                    ? " is not known to DNS"
                    : " does not answer (" + e.getMessage() + ")";
            throw new ConnectionBlocked(proxy + why, "check that the proxy runs, or correct " + proxy.setting());
        }
        var line = STATUS_LINE.matcher(head);
        if (!line.lookingAt()) {
            throw new ConnectionBlocked(proxy + " does not answer as a plain HTTP proxy", "correct " + proxy.setting());
        }
        var status = Integer.parseInt(line.group(1));
        // tinyproxy answers a wrong password with 401.
        if (status == 407 || (status == 401 && request.startsWith("CONNECT"))) {
            throw new ConnectionBlocked(
                    proxy + (proxy.login().isPresent() ? " refuses the user and password" : " asks for a login"),
                    "write " + proxy.setting() + "=http://USER:PASSWORD@HOST:PORT. The proxy must accept Basic logins");
        }
        return status;
    }

    /// Reads byte by byte, because what follows the head belongs to the tunnel.
    private String readResponseHeaders(Socket socket) throws IOException {
        var deadline = Deadline.afterExactly(within);
        var head = new StringBuilder();
        while (head.length() < LONGEST_HEAD && head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            if (deadline.isOver()) {
                throw new SocketTimeoutException("Read timed out");
            }
            socket.setSoTimeout(deadline.remainingMillis());
            var next = socket.getInputStream().read();
            if (next < 0) {
                break;
            }
            head.append((char) next);
        }
        return head.toString();
    }
}
