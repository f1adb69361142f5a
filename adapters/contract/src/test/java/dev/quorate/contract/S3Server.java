package dev.quorate.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.network.Network;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/// SeaweedFS on loopback, which checks every signature.
public final class S3Server implements AutoCloseable {
    public static final String KEY_ID = "test";
    public static final String SECRET = "secret-of-the-test";

    private final int port = FreePorts.claim();
    private final Path log;
    private final Process process;

    public S3Server(Path repository, Path data) throws IOException {
        log = Files.createDirectories(data).resolve("log");
        var script = repository.resolve("deploy/testbed/s3-server");
        process = new ProcessBuilder(script.toString(), data.toString(), Integer.toString(port))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /// The server listens before it can store anything.
    public void awaitFirstWrite(Callable<?> write) {
        Await.until("the S3 server takes a file", () -> {
            assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
            try {
                var _ = write.call();
                return true;
            } catch (IOException _) {
                return false;
            }
        });
    }

    public URI url() {
        return URI.create("http://127.0.0.1:" + port);
    }

    public URI urlOf(String bucket) {
        return URI.create("http://" + bucket + ".localhost:" + port);
    }

    /// Not every machine resolves the names of `urlOf`. With the server as its own proxy, none is looked up.
    public Network network() throws IOException {
        var network = Network.of(Map.of("HTTP_PROXY", url().toString()), Optional.empty());
        assertThat(network.proxyFor(urlOf("any"))).isPresent();
        return network;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
