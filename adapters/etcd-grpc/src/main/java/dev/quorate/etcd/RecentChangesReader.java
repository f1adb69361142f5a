package dev.quorate.etcd;

import dev.quorate.core.history.KeySpace;
import dev.quorate.core.history.KeyVersion;
import dev.quorate.etcd.connection.CallFailure;
import dev.quorate.etcd.connection.GrpcDeadlines;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Reads the changes of a few past revisions with a short watch. etcd has no other way to name the key of a revision
/// without loading all keys.
record RecentChangesReader(Channel channel, Deadline deadline) {
    /// etcd serves watches of the past every 100 ms. If the only revision left was a deletion, it sends nothing.
    private static final Duration COMPACTED_WAIT = Duration.ofMillis(400);

    /// `compactedAt` is set instead of changes if the first revision is compacted.
    private record Answer(List<KeyVersion> changes, long compactedAt) {}

    List<KeyVersion> read(long from, long to) {
        try {
            var answer = watch(from, to, deadline);
            if (answer.compactedAt() > 0 && answer.compactedAt() <= to) {
                var isAtCompaction = answer.compactedAt() == to;
                var rest = isAtCompaction ? deadline.minimum(GrpcDeadlines.after(COMPACTED_WAIT)) : deadline;
                answer = watch(answer.compactedAt(), to, rest);
            }
            return answer.changes();
        } catch (StatusRuntimeException e) {
            if (GrpcKeySpace.isLasting(CallFailure.of(e))) {
                return List.of();
            }
            throw e;
        }
    }

    private Answer watch(long from, long to, Deadline end) {
        var collector = new Collector(to);
        var call = WatchMessage.watchAllKeys(channel, from, GrpcKeySpace.MAX_MESSAGE_BYTES, collector);
        try {
            return GrpcDeadlines.await(collector.answer, end);
        } catch (StatusRuntimeException e) {
            // The member has nothing to send, or so much that neither it nor another should be asked again.
            if (collector.hasBegun && e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) {
                return new Answer(List.of(), 0);
            }
            throw e;
        } finally {
            call.cancel("the changes were read", null);
        }
    }

    private static final class Collector implements StreamObserver<WatchMessage> {
        private final long last;
        private final List<KeyVersion> changes = new ArrayList<>();
        private final CompletableFuture<Answer> answer = new CompletableFuture<>();
        private volatile boolean hasBegun;
        private int changesOfRevision;

        Collector(long last) {
            this.last = last;
        }

        /// etcd cancels a watch that the bot may not make.
        @Override
        public void onNext(WatchMessage message) {
            hasBegun = true;
            var notice = message.notice();
            if (notice.getCanceled() || notice.getCompactRevision() > 0) {
                answer.complete(new Answer(List.of(), notice.getCompactRevision()));
                return;
            }
            try {
                collect(message);
            } catch (IOException e) {
                onError(e);
            }
        }

        private void collect(WatchMessage message) throws IOException {
            while (message.hasEvent()) {
                var change = message.takeEvent().getKv();
                var isOfSameRevision = !changes.isEmpty() && changes.getLast().modified() == change.getModRevision();
                changesOfRevision = isOfSameRevision ? changesOfRevision + 1 : 1;
                if (change.getModRevision() > last || changesOfRevision > KeySpace.MAX_CHANGES_OF_REVISION) {
                    finish();
                    return;
                }
                changes.add(GrpcKeySpace.toVersion(change));
            }
            if (!changes.isEmpty() && changes.getLast().modified() == last) {
                finish();
            }
        }

        private void finish() {
            answer.complete(new Answer(List.copyOf(changes), 0));
        }

        @Override
        public void onError(Throwable failure) {
            answer.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            onError(Status.UNAVAILABLE.withDescription("etcd ended the watch").asRuntimeException());
        }
    }
}
