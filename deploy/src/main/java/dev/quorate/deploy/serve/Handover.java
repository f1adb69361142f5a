package dev.quorate.deploy.serve;

import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// A part of the bot that a reload replaces. Between two bots, its users wait for the next one.
final class Handover<T> implements Supplier<T> {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private volatile CompletableFuture<T> current = new CompletableFuture<>();

    synchronized void set(T part) {
        clear();
        current.complete(part);
    }

    synchronized void clear() {
        if (current.isDone()) {
            current = new CompletableFuture<>();
        }
    }

    /// Throws StoreException if no bot comes.
    @Override
    public T get() {
        try {
            return current.get(NetworkDeadline.of(TIMEOUT).toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("the bot is shutting down", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new StoreException("the bot has not come back from a reload", e);
        }
    }
}
