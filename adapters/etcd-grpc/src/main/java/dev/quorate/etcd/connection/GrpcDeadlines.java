package dev.quorate.etcd.connection;

import io.grpc.Deadline;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Waits for calls that run in the background, and throws as a blocking stub would.
public final class GrpcDeadlines {
    private GrpcDeadlines() {}

    public static Deadline after(Duration within) {
        return Deadline.after(within.toNanos(), TimeUnit.NANOSECONDS);
    }

    public static Deadline shorten(Deadline deadline, Duration by) {
        return deadline.offset(-by.toNanos(), TimeUnit.NANOSECONDS);
    }

    public static Duration remaining(Deadline deadline) {
        return Duration.ofMillis(Math.max(1, deadline.timeRemaining(TimeUnit.MILLISECONDS)));
    }

    public static <T> T await(Future<T> asked, Deadline deadline) {
        try {
            return asked.get(deadline.timeRemaining(TimeUnit.NANOSECONDS), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException told
                    ? told
                    : Status.UNKNOWN.withCause(e.getCause()).asRuntimeException();
        } catch (TimeoutException _) {
            throw Status.DEADLINE_EXCEEDED.asRuntimeException();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withCause(e).asRuntimeException();
        }
    }

    /// Completes with the first result, and fails when none can come any more.
    static <T> CompletableFuture<T> firstSuccess(List<CompletableFuture<T>> tries) {
        var first = new CompletableFuture<T>();
        var _ = CompletableFuture.allOf(tries.stream()
                        .map(one -> one.thenAccept(first::complete))
                        .toArray(CompletableFuture[]::new))
                .whenComplete((_, _) -> first.completeExceptionally(Status.UNAVAILABLE.asRuntimeException()));
        return first;
    }
}
