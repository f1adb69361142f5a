package dev.quorate.deploy.store;

import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.deploy.config.StoreSettings;
import dev.quorate.store.LeaderLease;
import dev.quorate.store.LeaseCandidate;
import dev.quorate.store.LeaseTiming;
import dev.quorate.store.PostgresqlAuditRecord;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Leader election for one of several bots. The bot stands by until it leads, and leads until it loses the lease.
public final class LeaderElection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderElection.class);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    /// The number of heartbeats per lease duration. The lease is lost if this many fail in a row.
    private static final int RENEWALS_PER_LEASE = 5;

    private final StoreSettings.Postgresql store;
    private final Clock clock;
    private final LeaseCandidate leaseCandidate;
    private String lastLogged = "";
    private Optional<String> storeFailure = Optional.empty();
    private volatile Optional<Term> unreleasedTerm = Optional.empty();

    /// Throws StoreException if the database does not exist or this bot cannot use it.
    public LeaderElection(StoreSettings.Postgresql store, Clock clock) {
        this.store = store;
        this.clock = clock;
        this.leaseCandidate = LeaseCandidate.connect(
                store.address(),
                OpenStore.readSecret(store.password()),
                OpenStore.readSharedKey(store),
                processName(),
                LeaseTiming.of(store.lease()),
                new SystemMonotonicClock(clock));
    }

    private static String processName() {
        var number = ProcessHandle.current().pid() + "/"
                + Integer.toHexString(ThreadLocalRandom.current().nextInt());
        try {
            return InetAddress.getLocalHost().getHostName() + ", process " + number;
        } catch (UnknownHostException _) {
            return "process " + number;
        }
    }

    /// Tries once to lead, and returns the term on success. The lease is then renewed until it is lost.
    public Optional<Term> tryToLead() {
        return tryAcquireLease().map(audit -> {
            LOG.info(
                    "this bot is now the active bot, with epoch {}",
                    audit.lease().epoch());
            var beats = Thread.ofVirtual().name("lease").start(() -> keepRenewingLease(audit));
            return new Term(OpenStore.forLeader(store, audit), audit, beats);
        });
    }

    /// Keeps trying until this bot leads. Runs `afterEachTry` after each try that has failed.
    public Term awaitLeadership(Runnable afterEachTry) throws InterruptedException {
        while (true) {
            var term = tryToLead();
            if (term.isPresent()) {
                return term.get();
            }
            afterEachTry.run();
            clock.pause(POLL_INTERVAL);
        }
    }

    /// Returns the store for messages that arrive while this bot stands by.
    public dev.quorate.core.port.store.Store standbyStore() {
        return leaseCandidate.store();
    }

    /// Who leads, as of the last poll; empty if nobody did.
    public Optional<String> leadingBot() {
        return leaseCandidate.leadingBot();
    }

    /// Whether the last try to lead failed at the database.
    public boolean isStoreUnreachable() {
        return storeFailure.isPresent();
    }

    public Optional<String> storeFailure() {
        return storeFailure;
    }

    /// One period of leadership, from acquiring the lease to losing it.
    public record Term(OpenStore open, PostgresqlAuditRecord auditRecord, Thread beats) {
        /// Blocks until the lease is lost, and returns the reason.
        public String awaitEnd() throws InterruptedException {
            beats.join();
            return auditRecord.lease().lossReason();
        }
    }

    /// Releases the lease of a bot with nothing in progress, so that the next bot need not wait for it to expire. If
    /// the store is down, the release is retried with each poll until the store answers.
    public void releaseLease(Term term) {
        try {
            term.auditRecord().releaseLease();
            unreleasedTerm = Optional.empty();
        } catch (StoreException e) {
            LOG.warn("the leader lease could not be released yet: {}", e.getMessage());
            unreleasedTerm = Optional.of(term);
        }
    }

    private Optional<PostgresqlAuditRecord> tryAcquireLease() {
        try {
            if (unreleasedTerm.isPresent()) {
                unreleasedTerm.get().auditRecord().releaseLease();
                unreleasedTerm = Optional.empty();
            }
            var audit = leaseCandidate.tryAcquireLease();
            storeFailure = Optional.empty();
            logIfChanged(leadingBot()
                    .map(name -> "standing by: " + name + " is active")
                    .orElse("no bot is active"));
            return audit;
        } catch (StoreException e) {
            storeFailure = Optional.of(String.valueOf(e.getMessage()));
            logIfChanged("standing by: " + e.getMessage());
            return Optional.empty();
        }
    }

    /// Logs a message only when it changes, not every second.
    private void logIfChanged(String text) {
        if (!text.equals(lastLogged)) {
            LOG.info("{}", text);
            lastLogged = text;
        }
    }

    private void keepRenewingLease(PostgresqlAuditRecord audit) {
        var lease = audit.lease();
        try {
            while (lease.isHeld()) {
                try {
                    lease.renew();
                } catch (RuntimeException e) {
                    LOG.warn("the leader lease could not be renewed", e);
                }
                awaitNextRenewal(lease);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Sleeps until the next heartbeat. Checks the lease every second, so a term ends within a second of losing it.
    private void awaitNextRenewal(LeaderLease lease) throws InterruptedException {
        var left = store.lease().dividedBy(RENEWALS_PER_LEASE);
        while (left.isPositive() && lease.isHeld()) {
            clock.pause(left.compareTo(POLL_INTERVAL) < 0 ? left : POLL_INTERVAL);
            left = left.minus(POLL_INTERVAL);
        }
    }

    @Override
    public void close() {
        leaseCandidate.close();
    }
}
