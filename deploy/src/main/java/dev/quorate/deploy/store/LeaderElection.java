package dev.quorate.deploy.store;

import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Journal.JournalException;
import dev.quorate.deploy.config.Store;
import dev.quorate.journal.Lease;
import dev.quorate.journal.LeaseTiming;
import dev.quorate.journal.PostgresqlJournal;
import dev.quorate.journal.SharedKey;
import dev.quorate.journal.Standby;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The turns of one of several bots: it stands by until it leads, and leads until its lease is lost.
public final class LeaderElection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderElection.class);

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
    /// This many heartbeats in a row may be lost before the lease is.
    private static final int BEATS = 5;

    private final Store.Postgresql store;
    private final Clock clock;
    private final Standby standby;
    private String said = "";
    private volatile Optional<Shift> owed = Optional.empty();

    /// Throws JournalException if there is no such database, or it is not for us.
    public LeaderElection(Store.Postgresql store, Clock clock) {
        this.store = store;
        this.clock = clock;
        this.standby = Standby.at(
                store.address(),
                OpenStore.read(store.password()),
                store.key().map(key -> new SharedKey(OpenStore.read(key), seen(store))),
                me(),
                LeaseTiming.of(store.lease()),
                new SystemMonotonicClock(clock));
        try {
            makeFolder(store.folder());
        } catch (JournalException e) {
            standby.close();
            throw e;
        }
    }

    private static Path seen(Store.Postgresql store) {
        return store.folder()
                .resolve(URLEncoder.encode(store.address().database(), StandardCharsets.UTF_8) + ".signed");
    }

    private static void makeFolder(Path folder) {
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new JournalException("the folder " + folder + " cannot be made; write another store-folder", e);
        }
    }

    private static String me() {
        var number = ProcessHandle.current().pid() + "/"
                + Integer.toHexString(ThreadLocalRandom.current().nextInt());
        try {
            return InetAddress.getLocalHost().getHostName() + ", process " + number;
        } catch (UnknownHostException _) {
            return "process " + number;
        }
    }

    /// One look: a turn if this bot leads from now on. The lease is renewed from here on until it is lost.
    public Optional<Shift> lead() {
        return look().map(journal -> {
            LOG.info(
                    "this bot leads from now on, with epoch {}", journal.lease().epoch());
            var beats = Thread.ofVirtual().name("lease").start(() -> beat(journal));
            return new Shift(OpenStore.led(store, journal), journal, beats);
        });
    }

    /// Looks until this bot leads.
    public Shift await() throws InterruptedException {
        while (true) {
            var shift = lead();
            if (shift.isPresent()) {
                return shift.get();
            }
            clock.pause(BETWEEN_LOOKS);
        }
    }

    /// For what arrives while this bot stands by.
    public dev.quorate.core.port.Store whileStandingBy() {
        return standby.store();
    }

    /// Who leads, as of the last look; empty if nobody did.
    public Optional<String> leader() {
        return standby.leader();
    }

    /// A leader's turn.
    public record Shift(OpenStore open, PostgresqlJournal journal, Thread beats) {
        /// Returns with the reason when the lease is lost.
        public String awaitEnd() throws InterruptedException {
            beats.join();
            return journal.lease().whyLost();
        }
    }

    /// Returns the lease of a bot that has nothing under way. Otherwise the next bot would wait for its end.
    /// While the store is away it is still owed, and given back with the first look that gets an answer.
    public void giveBack(Shift shift) {
        try {
            shift.journal().giveBack();
            owed = Optional.empty();
        } catch (JournalException e) {
            LOG.warn("the lease was not given back yet: {}", e.getMessage());
            owed = Optional.of(shift);
        }
    }

    private Optional<PostgresqlJournal> look() {
        try {
            if (owed.isPresent()) {
                owed.get().journal().giveBack();
                owed = Optional.empty();
            }
            var journal = standby.lead();
            say(standby.leader().map(name -> "standing by: " + name + " leads").orElse("nobody leads"));
            return journal;
        } catch (JournalException e) {
            say("standing by: " + e.getMessage());
            return Optional.empty();
        }
    }

    /// Once, not each second.
    private void say(String text) {
        if (!text.equals(said)) {
            LOG.info("{}", text);
            said = text;
        }
    }

    private void beat(PostgresqlJournal journal) {
        var lease = journal.lease();
        try {
            while (lease.isHeld()) {
                try {
                    lease.renew();
                } catch (RuntimeException e) {
                    LOG.warn("a beat of the lease did not go through", e);
                }
                rest(lease);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Until the next beat. A turn ends within a second of its lease, however rare the beats are.
    private void rest(Lease lease) throws InterruptedException {
        var left = store.lease().dividedBy(BEATS);
        while (left.isPositive() && lease.isHeld()) {
            clock.pause(left.compareTo(BETWEEN_LOOKS) < 0 ? left : BETWEEN_LOOKS);
            left = left.minus(BETWEEN_LOOKS);
        }
    }

    @Override
    public void close() {
        standby.close();
    }
}
