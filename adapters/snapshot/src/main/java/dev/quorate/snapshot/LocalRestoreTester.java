package dev.quorate.snapshot;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.database.ByteSource;
import dev.quorate.core.database.FileByteSource;
import dev.quorate.core.database.KeyUsageScanner;
import dev.quorate.core.database.SnapshotInspector;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.RestoreTester;
import dev.quorate.core.text.Sha256;
import dev.quorate.core.text.TextEscaper;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/// Runs restore tests of snapshots with the etcd programs of this machine, in folders below `home`. `systemRoot`
/// holds `proc` and `sys`.
public record LocalRestoreTester(Path home, EtcdPrograms programs, Clock clock, Path systemRoot)
        implements RestoreTester {
    private static final int BUFFER_BYTES = 256 << 10;
    private static final int PAGES_BETWEEN_CHECKS = 1024;
    private static final Duration BASE_TIMEOUT = Duration.ofMinutes(3);
    private static final long MIN_BYTES_PER_SECOND = 5 << 20;

    /// A shell adds the signal's number to this.
    private static final int SIGNAL_EXIT_BASE = 128;

    private static final int MAX_ERROR_LENGTH = 200;

    /// Go ends with the same code for these as for bad data.
    private static final Pattern RESOURCE_ERROR = Pattern.compile("no space left|quota exceeded|too many open files");

    /// Removes the copies that a power loss has left. Call it before the first restore test.
    public static void deleteLeftovers(Path home) throws IOException {
        ScratchFolder.deleteRecursively(home);
    }

    @Override
    public Optional<String> findDamage(Snapshot snapshot, Cancellation cancellation) throws IOException {
        try (var file = new FileByteSource(Path.of(snapshot.path()))) {
            var sum = Sha256.newDigest();
            for (var at = 0L; at < file.size(); at += BUFFER_BYTES) {
                cancellation.throwIfCanceled();
                sum.update(file.read(at, (int) Math.min(BUFFER_BYTES, file.size() - at)));
            }
            return Sha256.toHex(sum).equals(snapshot.sha256())
                    ? SnapshotInspector.findDamage(new CancelableBytes(file, cancellation))
                    : Optional.of("it does not match its checksum");
        }
    }

    @Override
    public Optional<KeyCount> countKeys(Snapshot snapshot, Cancellation cancellation) throws IOException {
        try (var file = new FileByteSource(Path.of(snapshot.path()))) {
            return KeyUsageScanner.countKeys(new CancelableBytes(file, cancellation), snapshot.revision());
        }
    }

    @Override
    public Result restore(Snapshot snapshot, long hashAt, Cancellation cancellation) throws IOException {
        try (var file = new FileByteSource(Path.of(snapshot.path()))) {
            var version = SnapshotInspector.readVersion(file);
            var isGuess = version.isEmpty();
            var toolset = isGuess ? programs.findNearestToolset(version) : programs.findToolset(version.orElseThrow());
            if (toolset.isEmpty()) {
                return new NoEtcdBinary(describeMissing(version));
            }
            cancellation.throwIfCanceled();
            var result = restore(
                    snapshot, isGuess ? 0 : hashAt, toolset.get(), limitTimeAndMemory(snapshot.bytes(), cancellation));
            return isGuess && result instanceof Rejected ? new NoEtcdBinary(describeMissing(version)) : result;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new Cancellation.Preempted("I am shutting down");
        }
    }

    private static String describeMissing(Optional<Version> recorded) {
        return recorded.isEmpty()
                ? "the snapshot does not record which etcd version made it"
                : EtcdPrograms.describeMissing(recorded.orElseThrow());
    }

    Cancellation limitTimeAndMemory(long bytes, Cancellation cancellation) {
        var most = BASE_TIMEOUT.plusSeconds(bytes / MIN_BYTES_PER_SECOND);
        var end = clock.elapsed().plus(most);
        var memory = CgroupMemoryGuard.readLimits(systemRoot);
        return () -> {
            memory.throwIfCanceled();
            cancellation.throwIfCanceled();
            if (clock.elapsed().compareTo(end) > 0) {
                throw new IOException("it took more than " + most.toMinutes() + " min");
            }
        };
    }

    private Result restore(Snapshot snapshot, long hashAt, EtcdPrograms.Toolset toolset, Cancellation cancellation)
            throws IOException, InterruptedException {
        try (var scratch = new ScratchFolder(home)) {
            var etcd = new ScratchEtcd(scratch, toolset, cancellation);
            var restoring = etcd.restore(Path.of(snapshot.path()));
            if (!restoring.awaitSuccess(cancellation)) {
                return explainFailure(restoring, toolset, cancellation);
            }
            etcd.disableAuth();
            var member = etcd.start(snapshot.bytes());
            var revision = etcd.awaitRevision(member);
            if (revision.isEmpty()) {
                return explainFailure(member, toolset, cancellation);
            }
            var hash = hashAt > 0 ? etcd.readHash(hashAt, revision.getAsLong()) : Optional.<DataHash.Hashed>empty();
            var keys = etcd.countKeys();
            if (member.hasEnded()) {
                return explainFailure(member, toolset, cancellation);
            }
            if (keys.isEmpty() && snapshot.alarms().stream().noneMatch(alarm -> alarm.kind() == Alarm.Kind.CORRUPT)) {
                throw new IOException("the restored etcd started, but did not answer a read");
            }
            return new Restored(toolset.version(), revision.getAsLong(), keys, hash);
        }
    }

    /// The snapshot is blamed only if nothing was short, and the same etcd starts without it.
    private Result explainFailure(
            ScratchFolder.ChildProcess program, EtcdPrograms.Toolset toolset, Cancellation cancellation)
            throws IOException, InterruptedException {
        program.throwIfOutOfMemory();
        if (program.process().exitValue() > SIGNAL_EXIT_BASE) {
            throw new IOException(
                    program.name() + " got signal " + (program.process().exitValue() - SIGNAL_EXIT_BASE));
        }
        var why = describeFailure(program);
        if (RESOURCE_ERROR.matcher(program.findErrorLine()).find()) {
            throw new IOException(why);
        }
        try (var scratch = new ScratchFolder(home)) {
            var empty = new ScratchEtcd(scratch, toolset, cancellation);
            if (empty.awaitRevision(empty.start(0)).isEmpty()) {
                throw new IOException(why);
            }
        }
        return new Rejected(why);
    }

    static String describeFailure(ScratchFolder.ChildProcess program) throws IOException {
        var complaint = stripLogPrefix(program.findErrorLine());
        return program.name() + " failed: " + TextEscaper.truncate(TextEscaper.escapeLine(complaint), MAX_ERROR_LENGTH);
    }

    /// Drops level, time and caller from a line of etcd's log.
    private static String stripLogPrefix(String line) {
        return line.substring(Math.max(0, line.indexOf("\"msg\":"))).replace('`', '\'');
    }

    static final class CancelableBytes implements ByteSource {
        private final ByteSource file;
        private final Cancellation cancellation;
        private long reads;

        CancelableBytes(ByteSource file, Cancellation cancellation) {
            this.file = file;
            this.cancellation = cancellation;
        }

        @Override
        public long size() {
            return file.size();
        }

        @Override
        public ByteBuffer read(long offset, int length) throws IOException {
            if (++reads % PAGES_BETWEEN_CHECKS == 0) {
                cancellation.throwIfCanceled();
            }
            return file.read(offset, length);
        }
    }
}
