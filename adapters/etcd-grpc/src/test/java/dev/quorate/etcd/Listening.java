package dev.quorate.etcd;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/// Waits until an endpoint accepts connections.
final class Listening {
    private Listening() {}

    static void await(Url endpoint) {
        Await.until("something listens at " + endpoint, () -> isAt(endpoint));
    }

    private static boolean isAt(Url endpoint) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()));
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
