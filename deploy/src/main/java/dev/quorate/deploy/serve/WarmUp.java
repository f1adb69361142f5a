package dev.quorate.deploy.serve;

import dev.quorate.core.engine.Engine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Warms up the JVM after the start: rehearses replacements in memory and looks at the endpoints, so that the code for
/// an incident is loaded and compiled. Without it the first run takes 1.4 times as long as the tenth. It blocks
/// nothing and leaves nothing behind. `-Dquorate.cold=true` skips it, for tests that start hundreds of bots.
final class WarmUp implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);

    private static final int REHEARSALS = 12;
    private static final int LOOKS = 30;
    private static final Duration BETWEEN = Duration.ofMillis(50);

    private static final Duration LAST = Duration.ofSeconds(2);
    private static final Duration LONGEST_LAG = Duration.ofSeconds(10);

    private final Path folder;
    private final Engine engine;
    private final AtomicBoolean ending = new AtomicBoolean();
    private final Thread thread;

    /// `folder` is the bot's own. The rehearsals keep their temporary records in a subfolder.
    WarmUp(Path folder, Engine engine) {
        this.folder = folder.resolve("rehearsal");
        this.engine = engine;
        this.thread = Thread.ofPlatform().daemon().name("warm-up").unstarted(this::run);
    }

    void start() {
        if (!Boolean.getBoolean("quorate.cold")) {
            thread.start();
        }
    }

    /// Does not interrupt the thread, because that would close the record's file during a write.
    @Override
    public void close() {
        ending.set(true);
        try {
            if (thread.isAlive()) {
                thread.join(LAST);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        var start = System.nanoTime();
        try {
            rehearse();
            for (var look = 0; look < LOOKS && goesOn(); look++) {
                engine.lookAtEndpoints();
                Thread.sleep(BETWEEN);
            }
            // An idle bot collects too rarely to give back what the start and the rehearsals needed.
            System.gc();
            LOG.info("warm after {} ms", (System.nanoTime() - start) / 1_000_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.warn("the rehearsal at the start broke off; the first run may take a second longer", e);
        }
    }

    /// A watch that lags needs the CPU more.
    private boolean goesOn() {
        return !ending.get() && engine.watch().lag().compareTo(LONGEST_LAG) < 0;
    }

    private void rehearse() throws InterruptedException {
        try {
            for (var number = 0; number < REHEARSALS && goesOn(); number++) {
                // Also removes what a bot left behind if it was killed here.
                remove();
                if (!new Rehearsal(folder.resolve("rehearsal.db")).play()) {
                    LOG.warn("the rehearsal at the start did not end well; `quorate rehearse` shows one");
                    return;
                }
            }
        } finally {
            remove();
        }
    }

    private void remove() {
        if (!Files.exists(folder)) {
            return;
        }
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot remove " + folder, e);
        }
    }
}
