package dev.quorate.deploy.serve;

import dev.quorate.chat.console.ListenException;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.config.StoreSettings;
import dev.quorate.deploy.store.LeaderElection;
import dev.quorate.deploy.store.OpenStore;
import dev.quorate.deploy.wiring.ClusterConnector;
import dev.quorate.http.Routes;
import dev.quorate.http.page.WebSite;
import dev.quorate.store.SqliteAuditRecord;
import dev.quorate.store.file.ReserveFile;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides when a bot serves. A lone bot always does. One of several serves while it leads, and otherwise stands by.
public final class LeadershipLoop {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipLoop.class);

    /// People and systemd are promised a stop within 20 s. The remainder is for delivering the last messages and for
    /// the JVM to exit, which may include writing its class archive.
    public static final Duration STOP_TIMEOUT = Duration.ofSeconds(12);

    private static final Duration PAUSE_BETWEEN_TURNS = Duration.ofSeconds(2);

    /// A disk may take a test file, and still fail the store each time.
    private static final Duration MIN_REOPEN_INTERVAL = Duration.ofSeconds(30);

    private final Configuration configuration;
    private final ClusterConnector clusterConnector;
    private final Clock clock;
    private final Runnable onReady;
    private final WebServer web;
    private final ReloadTracker reloads;
    private final StorelessWatch storeless;
    private final DatabaseOutageNotice outageNotice;
    private final Object startLock = new Object();
    private final AtomicBoolean stopped = new AtomicBoolean();
    private final AtomicReference<@Nullable LeaderTurn> turn = new AtomicReference<>();
    private final AtomicReference<@Nullable StandbyListener> standbyListener = new AtomicReference<>();

    /// - `whenQuiet`: runs once the bot has stopped with nothing in progress
    private record LeaderTurn(Bot bot, Runnable whenQuiet) {}

    /// - `onReady`: called at the start of each turn as leader, once the bot is listening
    public LeadershipLoop(
            Configuration configuration,
            ClusterConnector clusterConnector,
            Clock clock,
            WebServer web,
            ReloadTracker reloads,
            Runnable onReady) {
        this.web = web;
        this.reloads = reloads;
        this.configuration = configuration;
        this.clusterConnector = clusterConnector;
        this.clock = clock;
        this.onReady = onReady;
        outageNotice = new DatabaseOutageNotice(configuration, clock);
        storeless = new StorelessWatch(configuration, clusterConnector, clock);
    }

    /// Blocks until the loop is ended. One of several bots takes all its turns in this call.
    public void run() throws ListenException, InterruptedException {
        web.configure(
                configuration.http(),
                configuration.page().map(_ -> WebSite.standbyRoutes()).orElse(Routes.NONE));
        switch (configuration.store()) {
            case StoreSettings.Sqlite sqlite -> serveAsSingleBot(sqlite);
            case StoreSettings.Postgresql postgresql -> serveWhenElected(postgresql);
        }
    }

    /// Finishes or parks the work in progress and gives up leadership. Any thread may call it.
    public void stop() {
        stop(false);
        reloads.chats().close();
    }

    /// Like `stop`, for a process that keeps running, and with it the chats. Waits for a turn that is just starting,
    /// so nothing else stays open.
    public void stopForReload() {
        synchronized (startLock) {
            stop(true);
        }
    }

    private void stop(boolean keepsChats) {
        stopped.set(true);
        endStandby();
        stopLeading(keepsChats);
    }

    public boolean isStopped() {
        return stopped.get();
    }

    /// After the disk has failed a write, the bot only answers questions. Once the disk takes writes, the store is
    /// opened again, because only that shows what the disk really holds.
    private void serveAsSingleBot(StoreSettings.Sqlite store) throws ListenException, InterruptedException {
        var reserve = new ReserveFile(store.folder());
        for (var pause = PAUSE_BETWEEN_TURNS; ; pause = MIN_REOPEN_INTERVAL) {
            SqliteAuditRecord audit;
            // A reload waits for this, for its interrupt would leave the store half open.
            synchronized (startLock) {
                if (stopped.get()) {
                    return;
                }
                stopLeading(true);
                reserve.releaseIfDiskFull();
                audit = SqliteAuditRecord.open(store.file());
                startLeading(OpenStore.forSingleBot(store, audit), () -> {});
            }
            var earliest = clock.elapsed().plus(pause);
            LOG.error("I write nothing until the disk works again: {}", audit.awaitFailure());
            do {
                clock.pause(PAUSE_BETWEEN_TURNS);
            } while (!stopped.get() && (clock.elapsed().compareTo(earliest) < 0 || !reserve.tryWrite()));
        }
    }

    private void startLeading(OpenStore store, Runnable whenQuiet) throws ListenException {
        synchronized (startLock) {
            if (stopped.get()) {
                store.auditRecord().close();
                whenQuiet.run();
                return;
            }
            web.processHealth().markStarting();
            var made = createTurn(store, whenQuiet);
            turn.set(made);
            made.bot().start(() -> {
                endStandby();
                made.bot().adoptIncidents(storeless.takeIncidents());
            });
            onReady.run();
            reloads.recordWorkingConfig(configuration);
        }
    }

    /// If the bot cannot be created, nothing is in progress, so `whenQuiet` runs immediately.
    private LeaderTurn createTurn(OpenStore store, Runnable whenQuiet) {
        try {
            store.findHashMismatch().ifPresent(first -> {
                throw new StartupException("the record does not match its hashes, so the bot will not start: " + first
                        + " Keep this record as evidence. Then restore an intact backup, or set `store` to a"
                        + " new, empty one.");
            });
            return new LeaderTurn(new Bot(configuration, store, clusterConnector, clock, web, reloads), whenQuiet);
        } catch (RuntimeException e) {
            store.auditRecord().close();
            whenQuiet.run();
            throw e;
        }
    }

    /// The next leader resumes the work that was in progress when a turn ended.
    private void serveWhenElected(StoreSettings.Postgresql store) throws ListenException, InterruptedException {
        try (var election = new LeaderElection(store, clock)) {
            while (!stopped.get()) {
                var term = awaitLeadership(election);
                outageNotice.update(election, storeless);
                try {
                    startLeading(term.open(), () -> election.releaseLease(term));
                    LOG.warn("this bot is no longer the active bot: {}", term.awaitEnd());
                } catch (StoreException e) {
                    LOG.warn("this bot could not take over because of a store error, and will try again", e);
                    endStandby();
                    // Releases the lease before the pause. If it did so afterward, this bot would be the first to
                    // retake it.
                    stopLeading(false);
                    clock.pause(PAUSE_BETWEEN_TURNS);
                } finally {
                    stopLeading(false);
                    outageNotice.onTurnEnded();
                }
            }
        } finally {
            endStandby();
        }
    }

    private LeaderElection.Term awaitLeadership(LeaderElection election) throws ListenException, InterruptedException {
        var atOnce = election.tryToLead();
        if (atOnce.isPresent()) {
            return atOnce.get();
        }
        reloads.chats().close();
        if (standbyListener.get() == null) {
            var made = new StandbyListener(configuration, election.standbyStore(), election::leadingBot, clock);
            standbyListener.set(made);
            made.listen();
            reloads.recordWorkingConfig(configuration);
        }
        var term = election.awaitLeadership(() -> standBy(election));
        Optional.ofNullable(standbyListener.get()).ifPresent(StandbyListener::relayLastMessages);
        return term;
    }

    private void standBy(LeaderElection election) {
        web.processHealth().markStandby();
        if (!election.isStoreUnreachable()) {
            storeless.copyMembers(election.standbyStore().outbox());
        }
        Optional.ofNullable(standbyListener.get())
                .filter(_ -> election.isStoreUnreachable())
                .map(StandbyListener::consoles)
                .ifPresentOrElse(storeless::start, storeless::close);
        outageNotice.update(election, storeless);
    }

    private void endStandby() {
        storeless.close();
        Optional.ofNullable(standbyListener.getAndSet(null)).ifPresent(StandbyListener::close);
    }

    /// Ends the turn once, on a signal or on losing the lease. A second caller waits, because it goes on to end the
    /// process or to close the store that is needed to release the lease.
    private synchronized void stopLeading(boolean keepsChats) {
        Optional.ofNullable(turn.getAndSet(null)).ifPresent(ended -> stopBot(ended, keepsChats));
    }

    private void stopBot(LeaderTurn turn, boolean keepsChats) {
        if (keepsChats) {
            turn.bot().keepChatsOnStop();
        }
        storeless.keepQuietPeriods(turn.bot().quietPeriods());
        var parked = turn.bot().stop(NetworkDeadline.of(STOP_TIMEOUT));
        if (parked) {
            turn.whenQuiet().run();
        }
        LOG.info("{}", parked ? "stopped" : "stopped; a run was interrupted, and is handled at the next start");
    }
}
