package dev.quorate.deploy.lab;

import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.night.Cluster;
import dev.quorate.runbooks.night.Truth;
import dev.quorate.runbooks.night.Writes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Finds the writes of `deploy/lab load`: in the clients' log, on the hosts' disks, and in what the members serve.
///
/// A copy holds a write if its key is among the bytes of its database or its write-ahead log. That needs no running
/// etcd, and shares no code with the bot that is being judged.
final class LoggedWrites {
    private static final Pattern KEY = Pattern.compile("load/[wb]\\d/\\d{16}");
    /// The second is the disk of the fault `unmount-disk`.
    private static final List<String> DATA_DIRECTORIES = List.of("var/lib/etcd2", "srv/lab-disk");
    private static final int BLOCK = 1 << 16;
    private static final byte[] UNWRITTEN = new byte[BLOCK];

    private final int hosts;
    private final Map<String, Integer> numbers = new HashMap<>();
    private Set<Integer> serving = Set.of();

    /// One line of `deploy/lab load served`. The version is `-` until the cluster has agreed on one.
    private record Served(String version, boolean hasNoSpaceAlarm, Writes writes) {}

    LoggedWrites(int hosts) {
        this.hosts = hosts;
    }

    static boolean hasData(int host) {
        return DATA_DIRECTORIES.stream()
                .anyMatch(data -> Files.isDirectory(Lab.file(host, data).resolve("member/wal")));
    }

    Writes readAcknowledged() throws IOException {
        return findIn(Files.readString(Lab.STATE.resolve("acknowledged")));
    }

    /// A write counts as served only if every member that answers has it.
    Truth inspect() throws IOException, InterruptedException {
        var acknowledged = readAcknowledged();
        var disks = readDisks();
        var members =
                Lab.run("load", "served").out().stream().map(this::parseServed).toList();
        return new Truth(
                acknowledged,
                disks,
                members.stream().map(Served::writes).reduce(Writes::within),
                members.stream()
                        .map(Served::version)
                        .filter(version -> !version.equals("-"))
                        .max(Comparator.naturalOrder()),
                members.stream().anyMatch(Served::hasNoSpaceAlarm));
    }

    /// A learner serves no reads, and a second cluster lists fewer members than serve.
    Set<Integer> hostsIfAllServe() throws InterruptedException {
        serving = readServing();
        for (var host : serving) {
            if (Lab.run("etcdctl", host.toString(), "member", "list").out().size() != serving.size()) {
                return Set.of();
            }
        }
        return serving;
    }

    /// Compares with the hosts that served at the last call of `hostsIfAllServe`.
    boolean doOthersServeWithin(Duration patience) throws InterruptedException {
        var began = System.nanoTime();
        while (readServing().equals(serving)) {
            if (System.nanoTime() - began > patience.toNanos()) {
                return false;
            }
        }
        return true;
    }

    private static Set<Integer> readServing() throws InterruptedException {
        return Lab.run("load", "served").out().stream()
                .map(line -> Integer.parseInt(line.split(" ", 2)[0]))
                .collect(Collectors.toSet());
    }

    private Served parseServed(String line) {
        var words = line.split(" ", 4);
        return new Served(words[1], words[2].contains("NOSPACE"), findIn(words[3]));
    }

    /// An action that was under way when the bot was paused may still rename a directory, so this reads until the
    /// names stay the same.
    private Map<String, Writes> readDisks() {
        return Await.value("disks on which nothing is renamed", () -> {
            try {
                var copies = listCopies();
                var disks = new HashMap<String, Writes>();
                for (var copy : copies.entrySet()) {
                    disks.merge(copy.getValue(), readCopy(copy.getKey()), Writes::plus);
                }
                return copies.equals(listCopies()) ? Optional.of(disks) : Optional.empty();
            } catch (IOException | UncheckedIOException _) {
                return Optional.empty();
            }
        });
    }

    /// Returns each directory with a member's data, and its name for the judge.
    private Map<Path, String> listCopies() throws IOException {
        var copies = new HashMap<Path, String>();
        for (var host = 1; host <= hosts; host++) {
            var address = Cluster.address(host);
            for (var data : DATA_DIRECTORIES) {
                if (Files.isDirectory(Lab.file(host, data))) {
                    try (var entries = Files.list(Lab.file(host, data))) {
                        entries.filter(entry -> entry.getFileName().toString().startsWith("member"))
                                .filter(Files::isDirectory)
                                .forEach(entry -> copies.put(entry, address + " " + entry.getFileName()));
                    }
                }
            }
        }
        return copies;
    }

    private Writes readCopy(Path directory) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var files = Files.walk(directory)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                if (file.toString().endsWith(".wal")) {
                    appendWrittenPart(file, bytes);
                } else if (file.toString().endsWith("db")) {
                    Files.copy(file, bytes);
                }
            }
        }
        return findIn(bytes.toString(StandardCharsets.ISO_8859_1));
    }

    /// A segment of the log is 64 MB of zeros at first.
    private static void appendWrittenPart(Path segment, ByteArrayOutputStream bytes) throws IOException {
        try (var in = Files.newInputStream(segment)) {
            var block = in.readNBytes(BLOCK);
            while (block.length > 0 && !Arrays.equals(block, UNWRITTEN)) {
                bytes.writeBytes(block);
                block = in.readNBytes(BLOCK);
            }
        }
    }

    private Writes findIn(String text) {
        return Writes.of(KEY.matcher(text)
                .results()
                .mapToInt(key -> numbers.computeIfAbsent(key.group(), _ -> numbers.size() + 1)));
    }
}
