package dev.quorate.contract;

import dev.quorate.core.cluster.members.Genesis;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// etcd processes on this machine's loopback, with their data in a temporary directory. Each is ended by its
/// own id.
public final class RealCluster implements AutoCloseable {

    private static final String JOINED = "joined";

    private final Path binary;
    private final String scheme;
    private final List<String> more;
    private final Path directory;
    private final List<Integer> clientPorts;
    private final List<Integer> peerPorts;
    private final Map<String, Process> processes = new HashMap<>();

    private RealCluster(Path binary, String scheme, int size, List<String> more) throws IOException {
        this.binary = binary;
        this.scheme = scheme;
        this.more = more;
        directory = Files.createTempDirectory("quorate-etcd-");
        clientPorts =
                IntStream.range(0, size).map(_ -> FreePorts.claim()).boxed().toList();
        peerPorts = IntStream.range(0, size).map(_ -> FreePorts.claim()).boxed().toList();
    }

    public static RealCluster start(int size) {
        return start(EtcdBinary.path(), size);
    }

    public static RealCluster start(Path binary, int size) {
        return start(binary, "http", size, List.of());
    }

    /// With more flags.
    public static RealCluster start(Path binary, int size, List<String> more) {
        return start(binary, "http", size, more);
    }

    /// With TLS flags for clients in `more`; peers speak plain HTTP.
    public static RealCluster start(String scheme, int size, List<String> more) {
        return start(EtcdBinary.path(), scheme, size, more);
    }

    private static RealCluster start(Path binary, String scheme, int size, List<String> more) {
        try {
            var cluster = new RealCluster(binary, scheme, size, more);
            IntStream.range(0, size).forEach(cluster::startMember);
            return cluster;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public List<Url> endpoints() {
        return clientPorts.stream()
                .map(port -> new Url(scheme, "127.0.0.1", port))
                .toList();
    }

    /// What `--initial-cluster` tells each member.
    public List<Genesis.Founder> founders() {
        return IntStream.range(0, peerPorts.size())
                .mapToObj(index -> new Genesis.Founder(
                        name(index), List.of(Url.parse(peerUrl(index)).orElseThrow())))
                .toList();
    }

    public String token() {
        return directory.getFileName().toString();
    }

    /// A directory of this cluster, for what belongs beside it.
    public Path directory() {
        return directory;
    }

    public void startMember(int index) {
        start(name(index), endpoints().get(index), peerUrl(index), "new");
    }

    public Path data(int index) {
        return directory.resolve(name(index));
    }

    /// Starts the member that was added to the running cluster at this peer URL. Returns its client URL.
    public Url join(Url peerUrl) {
        var client = new Url(scheme, "127.0.0.1", FreePorts.claim());
        start(JOINED, client, peerUrl.toString(), "existing");
        return client;
    }

    /// A v2 proxy of this cluster, as `--proxy on` makes one.
    public Url proxy() {
        var client = new Url("http", "127.0.0.1", FreePorts.claim());
        var command = List.of(
                binary.toString(),
                "--proxy=on",
                "--data-dir=" + directory.resolve("proxy"),
                "--listen-client-urls=" + client,
                "--initial-cluster=" + founding(),
                "--log-outputs=stderr");
        processes.put("proxy", run(command, directory.resolve("proxy.log")));
        return client;
    }

    private String founding() {
        return IntStream.range(0, peerPorts.size())
                .mapToObj(each -> name(each) + "=" + peerUrl(each))
                .collect(Collectors.joining(","));
    }

    public void killJoined() {
        end(processes.get(JOINED));
    }

    private void start(String name, Url client, String peerUrl, String state) {
        var command = new ArrayList<>(List.of(
                binary.toString(),
                "--name=" + name,
                "--data-dir=" + directory.resolve(name),
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peerUrl,
                "--initial-advertise-peer-urls=" + peerUrl,
                "--initial-cluster-state=" + state,
                "--initial-cluster=" + founding() + (state.equals("new") ? "" : "," + name + "=" + peerUrl),
                "--initial-cluster-token=" + token()));
        command.addAll(more);
        processes.put(name, run(command, directory.resolve(name + ".log")));
    }

    public void killMember(int index) {
        end(processes.get(name(index)));
    }

    public void stopMember(int index) {
        signal("-TERM", index);
        waitFor(processes.get(name(index)));
    }

    public void freezeMember(int index) {
        signal("-STOP", index);
        // One thread gets the signal, and the others can go on answering until that one has had a core.
        var pid = processes.get(name(index)).pid();
        Await.until("that every thread has stopped", () -> isFrozen(pid));
    }

    private static boolean isFrozen(long pid) {
        try (var threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            for (var thread : threads.toList()) {
                if (!Files.readString(thread.resolve("status")).contains("State:\tT")) {
                    return false;
                }
            }
            return true;
        } catch (IOException _) {
            // A thread has ended meanwhile.
            return false;
        }
    }

    public void thawMember(int index) {
        signal("-CONT", index);
    }

    @Override
    public void close() {
        processes.values().forEach(RealCluster::end);
        try (var files = Files.walk(directory)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String name(int index) {
        return "node" + (index + 1);
    }

    private String peerUrl(int index) {
        return "http://127.0.0.1:" + peerPorts.get(index);
    }

    private void signal(String signal, int index) {
        var process = run(
                List.of(
                        "sh",
                        "-c",
                        "kill " + signal + " " + processes.get(name(index)).pid()),
                directory.resolve("kill.log"));
        waitFor(process);
    }

    private static void end(Process process) {
        process.destroyForcibly();
        waitFor(process);
    }

    private static void waitFor(Process process) {
        try {
            process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static Process run(List<String> command, Path log) {
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().keySet().removeIf(variable -> variable.startsWith("ETCD"));
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
