package dev.quorate.etcd;

import dev.quorate.core.cluster.keys.KeyHistory;
import dev.quorate.core.cluster.keys.Usage;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.database.ByteSource;
import dev.quorate.core.database.KeyUsageScanner;
import dev.quorate.core.file.PrivateFiles;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.etcd.connection.AuthTokens;
import dev.quorate.etcd.connection.GrpcDeadlines;
import dev.quorate.etcd.connection.GrpcDialer;
import dev.quorate.etcd.connection.NoAnswerCause;
import dev.quorate.etcd.connection.TlsContextCache;
import dev.quorate.etcd.snapshot.SnapshotStream;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.SnapshotResponse;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Finds out what a member holds, without keeping any of it.
record KeyspaceReader(GrpcDialer dialer, AuthTokens authTokens, Path directory) {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final long PING_SECONDS = 20;

    /// How often the disk is checked while a snapshot arrives.
    private static final long SPACE_CHECK_BYTES = 32L << 20;

    /// Empty if the member does not tell.
    <T> Optional<T> readClientKeys(Url endpoint, Duration within, Function<ClientKeysReader, T> reading) {
        var deadline = GrpcDeadlines.after(within);
        try {
            return Optional.of(callMember(endpoint, deadline, channel -> {
                var keys = KVGrpc.newBlockingStub(channel).withDeadline(deadline);
                return reading.apply(new ClientKeysReader(keys));
            }));
        } catch (StatusRuntimeException | TlsContextCache.UnusableFilesException _) {
            return Optional.empty();
        }
    }

    /// Empty if the member does not tell, as when the user may not read all keys, or if its metrics show too many
    /// keys. Without metrics, the search finds the end of the history by reading beyond it.
    Optional<KeyHistory> readKeyHistory(Url endpoint, Optional<Metrics> metrics, Deadline deadline) {
        if (metrics.filter(KeyHistory::isTooLargeToSearch).isPresent()) {
            return Optional.empty();
        }
        try {
            return Optional.of(callMember(endpoint, deadline, channel -> {
                var keys = new RangeKeyReader(KVGrpc.newBlockingStub(channel).withDeadline(deadline));
                var compacted =
                        metrics.flatMap(sample -> sample.of(Metric.COMPACTED)).orElse(0L);
                return KeyHistory.search(keys.countCurrentKeys(), compacted, keys);
            }));
        } catch (StatusRuntimeException | TlsContextCache.UnusableFilesException _) {
            return Optional.empty();
        }
    }

    /// Downloads a snapshot, and scans it on the caller's thread.
    Usage readUsage(Url endpoint, Duration within) {
        var deadline = GrpcDeadlines.after(within);
        try {
            return readUsage(endpoint, deadline);
        } catch (StatusRuntimeException | TlsContextCache.UnusableFilesException e) {
            return new Usage.Unread(NoAnswerCause.of(e, endpoint, within).clause());
        }
    }

    private <T> T callMember(Url endpoint, Deadline deadline, Function<Channel, T> call) {
        try (var lease = dialer.lease(endpoint, NetworkDeadline.of(CONNECT_TIMEOUT))) {
            var result = call.apply(authenticate(lease.channel(), endpoint, deadline));
            if (!deadline.isExpired()) {
                lease.keep();
            }
            return result;
        }
    }

    private NettyChannelBuilder channelBuilder(Url endpoint) {
        return dialer.channelBuilder(endpoint, NetworkDeadline.of(CONNECT_TIMEOUT))
                .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS);
    }

    private Channel authenticate(ManagedChannel channel, Url endpoint, Deadline deadline) {
        return authTokens.authenticate(
                channel, endpoint, deadline.minimum(GrpcDeadlines.after(NetworkDeadline.of(CONNECT_TIMEOUT))));
    }

    /// Only the whole file tells free pages from used ones, so it goes to the disk. It loses its name as soon as it is
    /// open: nobody can open it, and not even a crash leaves it behind.
    private Usage readUsage(Url endpoint, Deadline deadline) {
        try {
            PrivateFiles.createFolder(directory);
            var path = Files.createTempFile(directory, "space", PrivateFiles.PARTIAL_SUFFIX);
            try (var file = FileChannel.open(
                    path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
                download(endpoint, deadline, file);
                return KeyUsageScanner.measure(new DownloadedFile(file, file.size(), deadline));
            }
        } catch (DiskFullException _) {
            return new Usage.Unread("the disk of " + directory + " has no room for a copy of the database");
        } catch (IOException _) {
            return new Usage.Unread(
                    deadline.isExpired() ? "reading it took too long" : "I cannot keep a copy of it in " + directory);
        }
    }

    private void download(Url endpoint, Deadline deadline, FileChannel file) throws IOException {
        try (var stream = new SnapshotStream(channelBuilder(endpoint))) {
            var whole = stream.streamTo(
                    new FileSink(file, directory), channel -> authenticate(channel, endpoint, deadline));
            try {
                GrpcDeadlines.await(whole, deadline);
            } catch (StatusRuntimeException e) {
                // What the network does comes as a status. Only our own disk fails with an IOException.
                if (whole.isCompletedExceptionally() && whole.exceptionNow() instanceof IOException ours) {
                    throw ours;
                }
                throw e;
            }
        }
    }

    private static final class DiskFullException extends IOException {
        private static final long serialVersionUID = 1;
    }

    /// Breaks off as soon as the rest would take room that the record needs.
    private static final class FileSink implements SnapshotStream.Sink {
        private final FileChannel file;
        private final Path directory;
        private long nextSpaceCheck;

        FileSink(FileChannel file, Path directory) {
            this.file = file;
            this.directory = directory;
        }

        @Override
        public void accept(SnapshotResponse piece) throws IOException {
            if (file.position() >= nextSpaceCheck) {
                var disk = Files.getFileStore(directory);
                var left = disk.getUsableSpace() - piece.getRemainingBytes();
                var space = new Disk.Space(directory.toString(), left, disk.getTotalSpace());
                if (space.freeBytes() < space.neededBytes()) {
                    throw new DiskFullException();
                }
                nextSpaceCheck += SPACE_CHECK_BYTES;
            }
            for (var bytes = piece.getBlob().asReadOnlyByteBuffer(); bytes.hasRemaining(); ) {
                file.write(bytes);
            }
        }
    }

    private record DownloadedFile(FileChannel file, long size, Deadline deadline) implements ByteSource {
        @Override
        public ByteBuffer read(long offset, int length) throws IOException {
            var bytes = ByteBuffer.allocate(length);
            while (bytes.hasRemaining()) {
                if (deadline.isExpired() || file.read(bytes, offset + bytes.position()) < 0) {
                    throw new IOException("the deadline has passed, or the file has ended");
                }
            }
            return bytes.flip();
        }
    }
}
