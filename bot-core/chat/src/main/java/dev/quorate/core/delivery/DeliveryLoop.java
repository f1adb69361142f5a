package dev.quorate.core.delivery;

import com.google.common.collect.Comparators;
import dev.quorate.core.approval.Request;
import dev.quorate.core.delivery.channel.DeliveryContext;
import dev.quorate.core.delivery.channel.UnstoredSender;
import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.ChatDialect;
import dev.quorate.core.delivery.chat.ChatLimits;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Delivers the outbox to one chat until it is closed. Runs one dispatcher thread and one thread per channel.
public final class DeliveryLoop<M> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DeliveryLoop.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
    private static final Duration FULL_QUEUE_PAUSE = Duration.ofMillis(200);
    private static final Duration ERROR_PAUSE = Duration.ofSeconds(5);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

    private final DeliveryContext<M> context;
    private final Map<String, UnstoredSender<M>> unstored = new ConcurrentHashMap<>();
    private final ChatDialect dialect;
    private final Clock clock;
    private final Clock monotonicClock;
    private final Semaphore dispatcherWakeUp = new Semaphore(0);
    private final List<Semaphore> senderWakeUps = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean closed;

    /// - `approvers`: the accounts of those who may approve what is asked for
    public DeliveryLoop(
            ChatClient<M> api,
            Store store,
            ChatRenderer<M> rendering,
            Function<Request, List<String>> approvers,
            ChatDialect dialect,
            Clock clock) {
        this.dialect = dialect;
        this.clock = clock;
        monotonicClock = clock.monotonic();
        context = new DeliveryContext<>(
                api,
                store.outbox(),
                store.auditRecord(),
                store.spool(),
                rendering,
                approvers,
                clock,
                dialect,
                ChatLimits.SharedLimiters.of(dialect.limits()),
                upload -> startThread(dialect.chat() + "-upload", upload));
    }

    public void start() {
        startThread(dialect.chat() + "-dispatcher", this::dispatchLoop);
    }

    /// Forgets what the senders hold, and reads the outbox as after a start.
    void restart() {
        stopThreads();
        unstored.clear();
        synchronized (senderWakeUps) {
            senderWakeUps.clear();
        }
        start();
    }

    /// Stores the notices for their sender, or sends them without the store. Returns immediately.
    void send(Place place, List<? extends Notice> notices) {
        try {
            var outgoing = notices.stream().map(notice -> new Outbox.Outgoing(place, notice));
            context.outbox().put(clock.now(), outgoing.toList());
            wakeUp();
        } catch (AuditRecord.StoreException _) {
            notices.forEach(notice -> sendWithoutStore(place, notice));
        }
    }

    /// Signals that the outbox has new entries. Returns immediately.
    public void wakeUp() {
        dispatcherWakeUp.release();
    }

    /// Needs neither the store nor a `start`. Returns immediately.
    void sendWithoutStore(Place place, Notice notice) {
        unstored.computeIfAbsent(place.channel(), channel -> {
                    var sender = new UnstoredSender<>(channel, context);
                    startSender(sender::sendNext);
                    return sender;
                })
                .add(place, notice);
        wakeAll();
    }

    /// Interrupts calls in flight. Their outcome is determined at the next start.
    @Override
    public void close() {
        closed = true;
        stopThreads();
    }

    /// A library may swallow an interrupt, so each thread also asks whether it is still wanted.
    private boolean isRunning() {
        synchronized (threads) {
            return threads.contains(Thread.currentThread());
        }
    }

    private void stopThreads() {
        List<Thread> running;
        synchronized (threads) {
            running = List.copyOf(threads);
            threads.clear();
        }
        running.forEach(Thread::interrupt);
        var deadline = Deadline.after(CLOSE_TIMEOUT);
        for (var thread : running) {
            try {
                thread.join(deadline.remaining());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private void startThread(String name, Runnable work) {
        synchronized (threads) {
            if (!closed) {
                threads.removeIf(thread -> !thread.isAlive());
                threads.add(Thread.ofVirtual().name(name).start(work));
            }
        }
    }

    private void startSender(Supplier<Instant> sendNext) {
        var wakeUp = new Semaphore(0);
        synchronized (senderWakeUps) {
            senderWakeUps.add(wakeUp);
        }
        startThread(dialect.chat() + "-sender", () -> sendLoop(sendNext, wakeUp));
    }

    private void dispatchLoop() {
        var dispatcher = new OutboxDispatcher<>(context, sender -> {
            synchronized (threads) {
                if (isRunning()) {
                    startSender(sender::sendNext);
                }
            }
        });
        var isOpen = false;
        while (isRunning()) {
            try {
                if (!isOpen) {
                    dispatcher.dispatchBacklog();
                    isOpen = true;
                }
                var pause = dispatcher.dispatchNew() ? POLL_INTERVAL : FULL_QUEUE_PAUSE;
                wakeAll();
                await(dispatcherWakeUp, pause);
            } catch (InterruptedException _) {
                return;
            } catch (RuntimeException e) {
                LOG.error("the outbox entries for {} cannot be read; trying again", dialect.name(), e);
                pauseAfterError();
            }
        }
    }

    private void pauseAfterError() {
        try {
            clock.pause(ERROR_PAUSE);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void wakeAll() {
        synchronized (senderWakeUps) {
            senderWakeUps.forEach(Semaphore::release);
        }
    }

    private void sendLoop(Supplier<Instant> sendNext, Semaphore wakeUp) {
        while (isRunning()) {
            try {
                var next = sendNext.get();
                if (next.isAfter(monotonicClock.now())) {
                    await(wakeUp, waitTime(next));
                }
            } catch (InterruptedException _) {
                return;
            } catch (RuntimeException e) {
                LOG.error("an outbox entry could not be sent to {}; trying again", dialect.name(), e);
                pauseAfterError();
            }
        }
    }

    private Duration waitTime(Instant next) {
        var most = monotonicClock.now().plus(POLL_INTERVAL);
        return Duration.between(monotonicClock.now(), Comparators.min(next, most));
    }

    private static void await(Semaphore wakeUp, Duration atMost) throws InterruptedException {
        // Rounded up: in a turn that begins just before a rate limit ends, a later message would overtake the first.
        if (wakeUp.tryAcquire(Math.max(0, atMost.toMillis()) + 1, TimeUnit.MILLISECONDS)) {
            wakeUp.drainPermits();
        }
    }

    DeliveryContext<M> context() {
        return context;
    }
}
