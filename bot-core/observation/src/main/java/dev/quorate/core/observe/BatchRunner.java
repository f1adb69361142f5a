package dev.quorate.core.observe;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Works on many clusters, a few at a time. All at once, they would make each other miss their deadlines.
public final class BatchRunner {
    private static final int MAX_PARALLEL = 3;

    /// Work that takes longer is waiting for a dead host and needs no CPU.
    private static final int SLOT_WAIT_SECONDS = 2;

    private BatchRunner() {}

    public interface Work<T, R> {
        R apply(T one) throws InterruptedException;
    }

    /// The results in the order of `all`.
    public static <T, R> List<R> mapThrottled(Collection<T> all, Work<T, R> work) throws InterruptedException {
        var free = new Semaphore(MAX_PARALLEL);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var begun = new ArrayList<Future<R>>();
            for (var one : all) {
                var taken = free.tryAcquire(SLOT_WAIT_SECONDS, TimeUnit.SECONDS) ? 1 : 0;
                begun.add(threads.submit(() -> {
                    try {
                        return work.apply(one);
                    } finally {
                        free.release(taken);
                    }
                }));
            }
            return awaitAll(begun);
        }
    }

    /// Works on all at the same time, for the few endpoints or hosts of one cluster. Keeps the order of `all`.
    public static <T, R> List<R> mapAllInParallel(Collection<T> all, Work<T, R> work) throws InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return awaitAll(all.stream()
                    .map(one -> threads.submit(() -> work.apply(one)))
                    .toList());
        }
    }

    static <T> List<T> awaitAll(List<Future<T>> futures) throws InterruptedException {
        var results = new ArrayList<T>();
        for (var future : futures) {
            results.add(await(future));
        }
        return results;
    }

    public static <T> T await(Future<T> future) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a read reports its failure as a value", e.getCause());
        }
    }
}
