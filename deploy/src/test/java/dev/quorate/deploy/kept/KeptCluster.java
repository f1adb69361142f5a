package dev.quorate.deploy.kept;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.runbooks.stage.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A simulated cluster whose changes are written to a file before they are applied, and replayed by the next process.
/// A change has happened exactly if its line was written. A line torn by a crash is removed.
public final class KeptCluster {
    public interface Ports extends EtcdPort, HostPort {}

    private final Path file;
    private final Clock clock;
    private final SimulatedCluster cluster;
    private Optional<Instant> replayed = Optional.empty();

    private KeptCluster(Path file, ClusterName name, SimulatedCluster.Size size, Clock clock) {
        this.file = file;
        this.clock = clock;
        this.cluster = new SimulatedCluster(name, size, new ReplayClock());
    }

    /// A new cluster if there is no such file yet.
    public static KeptCluster in(Path file, ClusterName name, SimulatedCluster.Size size, Clock clock)
            throws IOException {
        var kept = new KeptCluster(file, name, size, clock);
        for (var line : wholeLines(file)) {
            kept.replay(ChangeLogEntry.parse(line));
        }
        return kept;
    }

    public static KeptCluster ofThree(Path file, String name, Clock clock) throws IOException {
        return in(file, new ClusterName(name), new SimulatedCluster.Size(3, 0, 0), clock);
    }

    /// For looking only: a change that is made directly is not kept.
    public SimulatedCluster simulated() {
        return cluster;
    }

    public TestCluster watched(List<String> rooms) {
        return new TestCluster(cluster.inventory(rooms), ports(), ports());
    }

    public Ports ports() {
        return (Ports) Proxy.newProxyInstance(
                Ports.class.getClassLoader(),
                new Class<?>[] {Ports.class},
                (_, method, arguments) -> forward(method, arguments));
    }

    public void kill(int number) {
        note("fault", List.of("KILL", Integer.toString(number)));
        cluster.kill(number);
    }

    public void wipe(int number) {
        note("fault", List.of("WIPE", Integer.toString(number)));
        cluster.wipeMemberData(number);
    }

    public void inject(SimulatedCluster.Failure failure) {
        synchronized (cluster) {
            note("mishap", List.of(failure.name()));
            cluster.inject(failure);
        }
    }

    /// Holds the cluster's own lock, so that the lines are in the order of the changes.
    private Object forward(Method method, Object[] arguments) throws Throwable {
        synchronized (cluster) {
            switch (method.getName()) {
                case "call", "save" -> note("call", ChangeLogCodec.of((EtcdCall) arguments[0], (Url) arguments[1]));
                case "execute", "executeAndObserve" -> note("act", ChangeLogCodec.of((Action.OnHost) arguments[0]));
                default -> {}
            }
            try {
                return method.invoke(cluster, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }
    }

    private void note(String what, List<String> words) {
        var line = new ChangeLogEntry(clock.now(), what, words).text() + "\n";
        try {
            Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void replay(ChangeLogEntry entry) {
        replayed = Optional.of(entry.at());
        var words = entry.words();
        switch (entry.what().equals("fault") ? words.getFirst() : entry.what()) {
            case "KILL" -> cluster.kill(Integer.parseInt(words.get(1)));
            case "WIPE" -> cluster.wipeMemberData(Integer.parseInt(words.get(1)));
            case "mishap" -> cluster.inject(SimulatedCluster.Failure.valueOf(words.getFirst()));
            case "call" ->
                cluster.call(ChangeLogCodec.call(words), ChangeLogCodec.url(words.getFirst()), Duration.ZERO);
            case "act" -> cluster.execute(ChangeLogCodec.act(words), Duration.ZERO);
            default -> throw new IllegalArgumentException("unknown change: " + entry);
        }
        replayed = Optional.empty();
    }

    private static List<String> wholeLines(Path file) throws IOException {
        if (!Files.exists(file)) {
            return List.of();
        }
        var text = Files.readString(file);
        var whole = text.substring(0, text.lastIndexOf('\n') + 1);
        if (whole.length() < text.length()) {
            Files.writeString(file, whole);
        }
        return whole.lines().toList();
    }

    /// During a replay it shows the time of the replayed line.
    private final class ReplayClock implements Clock {
        @Override
        public Instant now() {
            return replayed.orElseGet(clock::now);
        }

        @Override
        public void pause(Duration time) throws InterruptedException {
            clock.pause(time);
        }
    }
}
