package dev.quorate.deploy.company;

import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;

/// A real proxy on loopback that demands a login. Its connections come from an address of its own.
final class Tinyproxy implements AutoCloseable {
    static final String SOURCE = "127.0.0.77";
    static final String PASSWORD = "open-sesame";

    private final int port;
    private final Process process;

    /// `more` is further lines of its configuration.
    Tinyproxy(Path folder, String more) throws IOException {
        port = FreePorts.claim();
        var settings = Files.writeString(
                folder.resolve("tinyproxy-" + port),
                "Listen 127.0.0.1\nPort %d\nBind %s\nTimeout %d\nBasicAuth bot %s\n%s\n"
                        .formatted(port, SOURCE, Await.DEADLINE.toSeconds(), PASSWORD, more));
        process = new ProcessBuilder(
                        System.getenv().getOrDefault("QUORATE_TINYPROXY", "tinyproxy"), "-d", "-c", settings.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        Await.until("tinyproxy", this::listens);
    }

    private boolean listens() {
        try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    String url() {
        return "http://bot:" + PASSWORD + "@" + address();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
