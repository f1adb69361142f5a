package dev.quorate.deploy;

import dev.quorate.chat.console.CannotListen;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Journal.JournalException;
import dev.quorate.deploy.config.Configuration;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The life of `quorate serve`: start, say that it is ready, wait for a signal, stop in good order.
final class Serving {
    private static final Logger LOG = LoggerFactory.getLogger(Serving.class);

    private static final Duration LAST = Duration.ofSeconds(16);

    private final Configuration configuration;
    private final Streams streams;
    private final LeadershipLoop leadership;
    private final AtomicInteger exit = new AtomicInteger(Exit.GOOD);

    Serving(Configuration configuration, Clock clock, Streams streams) {
        this.configuration = configuration;
        this.streams = streams;
        this.leadership = new LeadershipLoop(
                configuration, Wiring.of(configuration, clock), clock, () -> LOG.info("{}", ready()));
    }

    /// Returns only when the bot could not start, or its disk failed; any other that runs ends with the process.
    int run() throws InterruptedException {
        JavaLogging.redirect();
        try {
            serveUnlessStopped();
            if (leadership.isOver()) {
                new CountDownLatch(1).await();
            }
            exit.set(Exit.BAD);
            return Exit.BAD;
        } catch (CannotListen | CannotStart | JournalException e) {
            LOG.debug("the bot did not start", e);
            return streams.failed(String.valueOf(e.getMessage()));
        }
    }

    /// A signal in the middle of the start closes what the start stands on; what fails then is no failure.
    private void serveUnlessStopped() throws CannotListen, InterruptedException {
        var hook = new Thread(this::stop, "stop");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            leadership.begin();
        } catch (CannotListen | InterruptedException | RuntimeException | Error e) {
            if (!leadership.isOver()) {
                Runtime.getRuntime().removeShutdownHook(hook);
                throw e;
            }
        }
    }

    private String ready() {
        var count = configuration.clusters().size();
        return "quorate " + Build.running().version() + " ready, " + count + (count == 1 ? " cluster" : " clusters")
                + configuration
                        .chats()
                        .console()
                        .map(console -> ", console at " + console.socket())
                        .orElse("")
                + configuration.chats().services().stream()
                        .map(service -> ", " + service.words())
                        .collect(Collectors.joining());
    }

    /// Runs when a signal came, or the bot ends by itself. Java would report the signal as a failure (143); stopping on
    /// request is none.
    private void stop() {
        endInTime();
        Runtime.getRuntime().halt(exit.get());
    }

    private void endInTime() {
        LOG.info("stopping: the step that runs is finished or parked, within {} s", LeadershipLoop.PARKING.toSeconds());
        var done = new CountDownLatch(1);
        Thread.ofPlatform().daemon().name("park").start(() -> {
            leadership.end();
            done.countDown();
        });
        try {
            if (!done.await(LAST.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("stopped without waiting any longer; the next start takes up what was left");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
