package dev.quorate.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.database.FileByteSource;
import dev.quorate.core.database.SnapshotInspector;
import dev.quorate.core.port.Cancellation;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// A cluster of one member in a scratch folder. It listens on Unix sockets there and on no port: a port on loopback
/// would serve every secret of the cluster to every user of this machine.
record ScratchEtcd(ScratchFolder scratch, EtcdPrograms.Toolset toolset, Cancellation cancellation) {
    private static final String MEMBER_NAME = "drill";

    /// etcd takes `host:port` for the name of a socket file in its working directory.
    private static final String CLIENT_URL = "unix://client:0";

    private static final String PEER_URL = "unix://peer:0";
    private static final long SPARE_QUOTA = 1L << 30;

    private static final ObjectMapper JSON = new ObjectMapper();

    /// The restore erases the old members, so nothing in the result knows an address of the real cluster as a peer.
    ScratchFolder.ChildProcess restore(Path snapshot) throws IOException {
        var file = snapshot.toAbsolutePath().toString();
        return scratch.start(toolset.restorer(), addIdentityFlags("snapshot", "restore", file));
    }

    Path database() {
        return scratch.folder().resolve("data/member/snap/db");
    }

    /// Lets the restore test in without a password, which the bot may not have and no program should be handed.
    /// Users and roles stay as they are, and the hash does not cover the switch.
    void disableAuth() throws IOException {
        var database = database();
        try (var bytes = new FileByteSource(database);
                var file = new RandomAccessFile(database.toFile(), "rw")) {
            var offset = SnapshotInspector.findAuthFlagOffset(bytes);
            if (offset.isPresent()) {
                file.seek(offset.getAsLong());
                file.write(0);
            }
        }
    }

    ScratchFolder.ChildProcess start(long bytes) throws IOException {
        return scratch.start(
                toolset.etcd(),
                addIdentityFlags(
                        "--listen-client-urls=" + CLIENT_URL,
                        "--advertise-client-urls=" + CLIENT_URL,
                        "--listen-peer-urls=" + PEER_URL,
                        "--quota-backend-bytes=" + (bytes + SPARE_QUOTA),
                        "--logger=zap",
                        "--log-level=error"));
    }

    private List<String> addIdentityFlags(String... words) {
        var identity = Stream.of(
                "--name=" + MEMBER_NAME,
                "--data-dir=data",
                "--initial-cluster=" + MEMBER_NAME + "=" + PEER_URL,
                "--initial-advertise-peer-urls=" + PEER_URL,
                "--initial-cluster-token=" + scratch.folder().getFileName());
        return Stream.concat(Stream.of(words), identity).toList();
    }

    /// Waits until the member serves, and returns its revision. Empty if it ends first.
    OptionalLong awaitRevision(ScratchFolder.ChildProcess member) throws IOException, InterruptedException {
        while (!member.hasEnded()) {
            cancellation.throwIfCanceled();
            var status = runEtcdctl("5s", "endpoint", "status");
            if (status.isPresent()) {
                return OptionalLong.of(
                        status.get().at("/0/Status/header/revision").asLong());
            }
        }
        return OptionalLong.empty();
    }

    OptionalLong countKeys() throws IOException, InterruptedException {
        return runEtcdctl("1h", "get", "", "--from-key", "--limit=1", "--keys-only").stream()
                .mapToLong(answer -> answer.path("count").asLong())
                .findFirst();
    }

    /// Empty if the revision is compacted. Leases that expire here move the newest revision, but not this hash.
    Optional<DataHash.Hashed> readHash(long revision, long newest) throws IOException, InterruptedException {
        // If the last compaction was at the newest revision, some releases hash that only if it is not named.
        var unnamed = revision == newest
                ? runHashKv(0).filter(hash -> hash.at("/header/revision").asLong() == revision)
                : Optional.<JsonNode>empty();
        var answer = unnamed.isPresent() ? unnamed : runHashKv(revision);
        return answer.map(hash -> {
            var compacted = hash.path("compact_revision").asLong();
            return new DataHash.Hashed(revision, compacted, hash.path("hash").asLong());
        });
    }

    private Optional<JsonNode> runHashKv(long revision) throws IOException, InterruptedException {
        return runEtcdctl("1h", "endpoint", "hashkv", "--rev=" + revision).map(answer -> answer.at("/0/HashKV"));
    }

    private Optional<JsonNode> runEtcdctl(String timeout, String... words) throws IOException, InterruptedException {
        var call = startEtcdctl(timeout, List.of(words));
        return call.awaitSuccess(cancellation) ? Optional.of(JSON.readTree(call.readOutput())) : Optional.empty();
    }

    private ScratchFolder.ChildProcess startEtcdctl(String timeout, List<String> words) throws IOException {
        var flags = Stream.of("--endpoints=" + CLIENT_URL, "--write-out=json", "--command-timeout=" + timeout);
        return scratch.start(
                toolset.etcdctl(), Stream.concat(flags, words.stream()).toList());
    }
}
