package dev.quorate.deploy.serve;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.LongDeadlines;
import dev.quorate.deploy.kept.KeptCluster;
import dev.quorate.deploy.postgres.PostgresServer;
import dev.quorate.deploy.serve.ServedBot.Choices;
import dev.quorate.deploy.wiring.ClusterConnector;
import dev.quorate.deploy.wiring.SystemClock;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/// A ServedBot in its own process, so that a test can kill it. It hangs just before it sends a removal to etcd. Its
/// rehearsal cluster survives.
final class LeaderProcess implements AutoCloseable {
    static final String LEADS = "leads";
    static final String REMOVES = "removes";

    private final Process process;
    private final BufferedReader said;

    private LeaderProcess(Process process) {
        this.process = process;
        this.said = process.inputReader(StandardCharsets.UTF_8);
    }

    static LeaderProcess on(Path own, PostgresServer database, Path world) throws IOException {
        Files.createDirectories(own);
        return new LeaderProcess(new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        LongDeadlines.jvmOption(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        LeaderProcess.class.getName(),
                        own.toString(),
                        database.url(),
                        world.toString())
                .redirectError(Redirect.to(own.resolve("stderr.txt").toFile()))
                .start());
    }

    public static void main(String[] arguments) throws Exception {
        var orders = System.out;
        System.setOut(System.err);
        var cluster = KeptCluster.ofThree(Path.of(arguments[2]), "lab", new SystemClock())
                .ports();
        var etcd = new Stalling(cluster, orders);
        var ports = new ClusterConnector.OpenPorts(etcd, cluster, List.of());
        var choices = new Choices("10s", "\"console:ops\"", "");
        var bot = new ServedBot(ServedBot.folder(Path.of(arguments[0])), arguments[1], choices, _ -> ports);
        Await.until("a bot that leads", () -> bot.leadership() == 1);
        orders.println(LEADS);
        new CountDownLatch(1).await();
    }

    void awaits(String sign) throws IOException {
        for (var line = said.readLine(); !sign.equals(line); line = said.readLine()) {
            if (line == null) {
                throw new AssertionError("it ended by itself before: " + sign);
            }
        }
    }

    /// SIGKILL.
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    private record Stalling(EtcdPort cluster, PrintStream orders) implements ForwardingEtcd {
        @Override
        public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
            if (call instanceof EtcdCall.Remove) {
                orders.println(REMOVES);
                try {
                    new CountDownLatch(1).await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
                return new CallOutcome.Unknown("interrupted");
            }
            return cluster.call(call, via, deadline);
        }

        @Override
        public EtcdPort etcd() {
            return cluster;
        }
    }
}
