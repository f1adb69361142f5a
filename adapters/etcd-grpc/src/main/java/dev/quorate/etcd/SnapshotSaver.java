package dev.quorate.etcd;

import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.CallOutcome.NotNow;
import dev.quorate.core.port.CallOutcome.Refused;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.SnapshotReader;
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
record SnapshotSaver(SnapshotDirectory snapshotDirectory, Dialer dialer, Clock clock) {
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);

    /// Saves a snapshot. Gives up if no data arrives for `stallTimeout`, and tells `transfer` the progress.
    CallOutcome save(
            String fileName, Session session, Url via, Duration still, SnapshotReader.TransferListener transfer)
            throws InterruptedException {
        if (!SnapshotDirectory.isName(fileName)) {
            return new Refused("\"" + fileName
                    + "\" is not a valid name for a snapshot file. Use letters, digits, dots and dashes.");
        }
        if (snapshotDirectory.has(fileName)) {
            return new Refused(
                    "The snapshot " + fileName + " already exists, and I never overwrite one. Use another name.");
        }
        try (var part = snapshotDirectory.begin(fileName)) {
            try {
                return streamed(part, fileName, session, via, still, transfer);
            } catch (IOException _) {
                // Diagnose while the partial file still exists, because it may be what filled the disk.
                return cannotWrite();
            }
        } catch (IOException _) {
            return cannotWrite();
        }
    }

    private CallOutcome cannotWrite() {
        return new Refused(snapshotDirectory.cannotWrite() + "; make room or repair it. No snapshot was kept.");
    }

    private CallOutcome streamed(
            PartialSnapshot part,
            String fileName,
            Session session,
            Url via,
            Duration still,
            SnapshotReader.TransferListener transfer)
            throws IOException, InterruptedException {
        try (var stream = new SnapshotStream(dialer.builder(via, still))) {
            var at = clock.now();
            // Reads the member's local view, because a snapshot is needed most when the quorum is gone.
            var local = GetOption.builder()
                    .withSerializable(true)
                    .withKeysOnly(true)
                    .build();
            var key = ByteSequence.from(Logins.PROBE_KEY, StandardCharsets.UTF_8);
            var before = session.await(session.client().getKVClient().get(key, local))
                    .getHeader();
            var whole = stream.into(
                    piece -> piece.getBlob().writeTo(part),
                    channel -> ClientInterceptors.intercept(channel, session.login()));
            var end = arrived(whole, part, still, transfer);
            if (end == End.BROKEN_OFF) {
                return new NotNow("The snapshot was canceled as asked. None was kept.");
            }
            if (end == End.STALLED) {
                return new Refused(via + " sent nothing for " + still.toSeconds() + " s, after "
                        + (part.written() >> 20) + " MiB of its snapshot. None was kept.");
            }
            return part.keep(new SnapshotDirectory.Origin(
                            at, via, before.getRevision(), new ClusterId(before.getClusterId())))
                    .<CallOutcome>map(kept -> new CallOutcome.Done(List.of("saved " + fileName + ": " + kept.bytes()
                            + " bytes, revision " + kept.revision() + ", SHA-256 " + kept.sha256())))
                    .orElseGet(() ->
                            new NotNow("What " + via + " sent does not match its checksum; no snapshot was kept."));
        } catch (ExecutionException e) {
            part.rethrowFailure();
            return failed(Failure.of(e), via, still);
        } catch (TimeoutException _) {
            return late(via, still);
        }
    }

    private enum End {
        WHOLE,
        STALLED,
        BROKEN_OFF
    }

    /// Waits for the snapshot. Closing the stream ends the call; a last piece then finds the part closed.
    private End arrived(
            CompletableFuture<?> whole, PartialSnapshot part, Duration still, SnapshotReader.TransferListener transfer)
            throws ExecutionException, InterruptedException {
        var seen = 0L;
        var moved = clock.elapsed();
        while (true) {
            try {
                whole.get(BETWEEN_LOOKS.toMillis(), TimeUnit.MILLISECONDS);
                return End.WHOLE;
            } catch (TimeoutException _) {
                if (part.written() > seen) {
                    seen = part.written();
                    moved = clock.elapsed();
                } else if (clock.elapsed().minus(moved).compareTo(still) >= 0) {
                    return End.STALLED;
                }
                if (!transfer.shouldContinue(seen)) {
                    return End.BROKEN_OFF;
                }
            }
        }
    }

    private static CallOutcome failed(Failure failure, Url via, Duration within) {
        if (failure.code() == Status.Code.UNAVAILABLE && !failure.isNeverSent()) {
            return new NotNow(via + " stopped before the snapshot was complete. None was kept.");
        }
        var why = SilenceCause.of(failure.causes().getFirst(), via, within);
        return switch (why.kind()) {
            case TIMEOUT -> late(via, within);
            case TLS, DENIED -> new Refused(via + " gives no snapshot: " + why.clause() + ".");
            case REFUSED, OTHER, TUNNEL, BOT_LATE ->
                new NotNow(via + " sent no complete snapshot: " + why.clause() + ". None was kept.");
        };
    }

    private static CallOutcome late(Url via, Duration within) {
        return new NotNow(via + " sent no complete snapshot within " + within.toSeconds() + " s. None was kept.");
    }
}
