package dev.quorate.etcd.snapshot;

import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.CallOutcome.NotNow;
import dev.quorate.core.port.CallOutcome.Refused;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.SnapshotReader.TransferListener;
import dev.quorate.core.text.Amounts;
import dev.quorate.etcd.connection.AuthTokens;
import dev.quorate.etcd.connection.CallFailure;
import dev.quorate.etcd.connection.GrpcDialer;
import dev.quorate.etcd.connection.JetcdSession;
import dev.quorate.etcd.connection.NoAnswerCause;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.options.GetOption;
import io.grpc.ClientInterceptors;
import io.grpc.Status;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Streams a member's snapshot into the snapshot directory. Nothing changes in etcd and a half-written file is
/// deleted, so a failure never has an unknown outcome.
public record SnapshotSaver(SnapshotDirectory snapshotDirectory, GrpcDialer dialer, Clock clock) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /// Saves a snapshot. Gives up if no data arrives for `stallTimeout`, and tells `transfer` the progress.
    public CallOutcome save(
            String fileName, JetcdSession session, Url via, Duration stallTimeout, TransferListener transfer)
            throws InterruptedException {
        if (!SnapshotDirectory.isValidName(fileName)) {
            return new Refused("\"" + fileName
                    + "\" is not a valid name for a snapshot file. Use letters, digits, dots and dashes.");
        }
        if (snapshotDirectory.hasFile(fileName)) {
            return new Refused(
                    "The snapshot " + fileName + " already exists, and I never overwrite one. Use another name.");
        }
        try (var part = snapshotDirectory.beginSnapshot(fileName)) {
            try {
                return download(part, fileName, session, via, stallTimeout, transfer);
            } catch (IOException _) {
                // Diagnose while the partial file still exists, because it may be what filled the disk.
                return refuseUnwritable();
            }
        } catch (IOException _) {
            return refuseUnwritable();
        }
    }

    private CallOutcome refuseUnwritable() {
        return new Refused(snapshotDirectory.explainWriteFailure()
                + "; free some space or fix the directory. No snapshot was kept.");
    }

    private CallOutcome download(
            PartialSnapshot part,
            String fileName,
            JetcdSession session,
            Url via,
            Duration stallTimeout,
            TransferListener transfer)
            throws IOException, InterruptedException {
        try (var stream = new SnapshotStream(dialer.channelBuilder(via, stallTimeout))) {
            var at = clock.now();
            // Reads the member's local view, because a snapshot is needed most when the quorum is gone.
            var local = GetOption.builder().withSerializable(true).withKeysOnly(true);
            var key = ByteSequence.from(AuthTokens.PROBE_KEY, StandardCharsets.UTF_8);
            var read = session.client().getKVClient().get(key, local.build());
            var before = session.await(read).getHeader();
            var whole = stream.streamTo(
                    piece -> piece.getBlob().writeTo(part),
                    channel -> ClientInterceptors.intercept(channel, session.login()));
            var transferResult = awaitTransfer(whole, part, stallTimeout, transfer);
            if (transferResult == TransferResult.BROKEN_OFF) {
                return new NotNow("The snapshot was canceled as asked. None was kept.");
            }
            if (transferResult == TransferResult.STALLED) {
                return new Refused(via + " sent nothing for " + Amounts.duration(stallTimeout) + ", after "
                        + Amounts.bytes(part.bytesWritten()) + " of its snapshot. None was kept.");
            }
            var origin =
                    new SnapshotDirectory.Origin(at, via, before.getRevision(), new ClusterId(before.getClusterId()));
            return part.commit(origin)
                    .<CallOutcome>map(kept ->
                            new CallOutcome.Done(List.of("saved " + fileName + ": " + Amounts.bytes(kept.bytes())
                                    + ", revision " + kept.revision() + ", SHA-256 " + kept.sha256())))
                    .orElseGet(() -> new NotNow(
                            "The snapshot from " + via + " does not match its checksum, so it was not kept."));
        } catch (ExecutionException e) {
            part.rethrowFailure();
            return explainFailure(CallFailure.of(e), via, stallTimeout);
        } catch (TimeoutException _) {
            return timedOut(via, stallTimeout);
        }
    }

    private enum TransferResult {
        WHOLE,
        STALLED,
        BROKEN_OFF
    }

    /// Waits for the snapshot. Closing the stream ends the call; a last piece then finds the part closed.
    private TransferResult awaitTransfer(
            CompletableFuture<?> whole, PartialSnapshot part, Duration stallTimeout, TransferListener transfer)
            throws ExecutionException, InterruptedException {
        var seen = 0L;
        var moved = clock.elapsed();
        while (true) {
            try {
                whole.get(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                return TransferResult.WHOLE;
            } catch (TimeoutException _) {
                if (part.bytesWritten() > seen) {
                    seen = part.bytesWritten();
                    moved = clock.elapsed();
                } else if (clock.elapsed().minus(moved).compareTo(stallTimeout) >= 0) {
                    return TransferResult.STALLED;
                }
                if (!transfer.shouldContinue(seen)) {
                    return TransferResult.BROKEN_OFF;
                }
            }
        }
    }

    private static CallOutcome explainFailure(CallFailure failure, Url via, Duration within) {
        if (failure.code() == Status.Code.UNAVAILABLE && !failure.isNeverSent()) {
            return new NotNow(via + " stopped before the snapshot was complete. None was kept.");
        }
        var why = NoAnswerCause.of(failure.causes().getFirst(), via, within);
        return switch (why.kind()) {
            case TIMEOUT -> timedOut(via, within);
            case TLS, DENIED -> new Refused(via + " refuses to send a snapshot: " + why.clause() + ".");
            case REFUSED, OTHER, TUNNEL, BOT_LATE ->
                new NotNow(via + " sent no complete snapshot: " + why.clause() + ". None was kept.");
        };
    }

    private static CallOutcome timedOut(Url via, Duration within) {
        return new NotNow(via + " sent no complete snapshot within " + Amounts.duration(within) + ". None was kept.");
    }
}
