package dev.quorate.deploy.cli;

import dev.quorate.chat.console.ListenException;
import dev.quorate.chat.console.SighupHandler;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.text.Amounts;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.ExitCode;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.serve.LeadershipLoop;
import dev.quorate.deploy.serve.ReloadSocket;
import dev.quorate.deploy.serve.ReloadTracker;
import dev.quorate.deploy.serve.StartupException;
import dev.quorate.deploy.serve.SystemdWatchdog;
import dev.quorate.deploy.serve.WebServer;
import dev.quorate.deploy.wiring.BuildInfo;
import dev.quorate.deploy.wiring.ClusterWiring;
import dev.quorate.deploy.wiring.JavaLoggingBridge;
import dev.quorate.deploy.yaml.ConfigException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The life cycle of `quorate serve`: start, report readiness, wait for a signal, shut down cleanly.
final class ServerProcess {
    private static final Logger LOG = LoggerFactory.getLogger(ServerProcess.class);

    static final Duration STOP_DEADLINE = Duration.ofSeconds(16);

    private final Path file;
    private final Clock clock;
    private final Thread servingThread = Thread.currentThread();
    private volatile Configuration configuration;
    private volatile boolean stopping;
    private Optional<Configuration> nextConfiguration = Optional.empty();

    private final ReloadTracker reloads;
    private final Object reloadLock = new Object();
    private final ReloadSocket reloadSocket;

    private final CommandOutput commandOutput;
    private final WebServer web;
    private volatile LeadershipLoop leadership;

    ServerProcess(Path file, Configuration configuration, Clock clock, CommandOutput commandOutput) {
        this.file = file;
        this.clock = clock;
        this.configuration = configuration;
        this.commandOutput = commandOutput;
        this.reloads = new ReloadTracker(clock);
        this.reloadSocket = ReloadSocket.of(file, configuration.store());
        this.web = new WebServer(BuildInfo.current().version(), clock);
        this.leadership = newLeadershipLoop(configuration, clock);
    }

    private LeadershipLoop newLeadershipLoop(Configuration read, Clock time) {
        return new LeadershipLoop(read, ClusterWiring.of(read, time), time, web, reloads, this::announceReady);
    }

    /// Returns only if the bot could not start. Otherwise the bot runs until the process ends.
    int run() throws InterruptedException {
        JavaLoggingBridge.redirect();
        SystemdWatchdog.of(System.getenv(), web.processHealth()).ifPresent(watchdog -> watchdog.start(clock));
        try {
            serveUnlessStopped();
            new CountDownLatch(1).await();
            return ExitCode.BAD;
        } catch (ListenException | StartupException | StoreException e) {
            LOG.debug("the bot did not start", e);
            return commandOutput.fail(String.valueOf(e.getMessage()));
        }
    }

    /// A signal during startup closes resources that startup uses. The resulting exceptions are ignored.
    private void serveUnlessStopped() throws ListenException, InterruptedException {
        var hook = new Thread(this::stop, "stop");
        Runtime.getRuntime().addShutdownHook(hook);
        if (!SighupHandler.install(this::reload)) {
            LOG.warn("This process cannot receive SIGHUP, so it cannot reload. Restart it to apply a changed"
                    + " configuration.");
        }
        reloadSocket.listen(this::reload);
        try {
            serve();
        } catch (ListenException | InterruptedException | RuntimeException | Error e) {
            if (!leadership.isStopped()) {
                Runtime.getRuntime().removeShutdownHook(hook);
                reloadSocket.close();
                throw e;
            }
        }
    }

    private void serve() throws ListenException, InterruptedException {
        do {
            try {
                leadership.run();
            } catch (ListenException | InterruptedException | RuntimeException e) {
                if (!leadership.isStopped() && !revertConfiguration(e)) {
                    throw e;
                }
            }
        } while (applyPendingReload());
    }

    /// Reverts to the previous configuration if a valid file names something that cannot be opened, so that the open
    /// runs are not left without a bot.
    private synchronized boolean revertConfiguration(Exception cause) {
        var before = reloads.abandonReload(configuration, String.valueOf(cause.getMessage()));
        if (before.isEmpty()) {
            return false;
        }
        LOG.error("not reloaded, the previous configuration still applies: {}", cause.getMessage());
        leadership.stopForReload();
        nextConfiguration = nextConfiguration.or(() -> before);
        return true;
    }

    /// Parks and resumes runs as a restart does, so people and rules are checked again. An invalid file changes
    /// nothing. Returns why the file is not in force, or nothing if it is.
    private List<String> reload() {
        synchronized (reloadLock) {
            try {
                return switchConfiguration(ClusterWiring.addEndpoints(ConfigurationFile.read(file), clock))
                        .get(ReloadSocket.RELOAD_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            } catch (ConfigException e) {
                return reportFailedReload(e.lines());
            } catch (TimeoutException _) {
                return reportFailedReload(List.of("The bot did not come up within "
                        + ReloadSocket.RELOAD_TIMEOUT.toSeconds() + " s. It keeps trying; see its log."));
            } catch (InterruptedException | ExecutionException | RuntimeException e) {
                LOG.error("the reload failed", e);
                return reportFailedReload(List.of("The reload failed; see the bot's log."));
            }
        }
    }

    private List<String> reportFailedReload(List<String> causes) {
        causes.forEach(line -> LOG.error("not reloaded: {}", line));
        reloads.recordFailure(causes);
        return causes;
    }

    private synchronized Future<List<String>> switchConfiguration(Configuration read) {
        if (!read.store().equals(configuration.store())) {
            throw new ConfigException("`store` has changed. Change it back, or restart the bot to apply the file.");
        }
        LOG.info("reloading {}", file);
        var outcome = reloads.beginReload(read);
        nextConfiguration = Optional.of(read);
        leadership.stopForReload();
        servingThread.interrupt();
        return outcome;
    }

    private synchronized boolean applyPendingReload() {
        if (nextConfiguration.isEmpty() || stopping) {
            return false;
        }
        var _ = Thread.interrupted();
        configuration = nextConfiguration.get();
        nextConfiguration = Optional.empty();
        leadership = newLeadershipLoop(configuration, clock);
        return true;
    }

    private void announceReady() {
        LOG.info("{}", readyMessage());
        // An idle bot collects too rarely to give back the memory that its start needed.
        System.gc();
    }

    private String readyMessage() {

        var parts =
                new ArrayList<>(List.of(Amounts.count(configuration.clusters().size(), "cluster")));
        configuration.chats().console().ifPresent(console -> parts.add("console at " + console.socket()));
        configuration.http().ifPresent(http -> parts.add("HTTP at " + http.formatAddress()));
        configuration.chats().services().forEach(service -> parts.add(service.describe()));
        return "quorate " + BuildInfo.current().version() + " ready, " + String.join(", ", parts);
    }

    /// Runs on a signal. Sets the exit code, because Java would report a requested stop as a failure (143).
    private void stop() {
        stopping = true;
        reloadSocket.close();
        stopWithinDeadline();
        Runtime.getRuntime().halt(ExitCode.GOOD);
    }

    private void stopWithinDeadline() {
        LOG.info(
                "stopping: the current step is finished or paused within {} s",
                LeadershipLoop.STOP_TIMEOUT.toSeconds());
        var parking = Thread.ofPlatform().daemon().name("park").start(() -> leadership.stop());
        try {
            if (!parking.join(NetworkDeadline.of(STOP_DEADLINE))) {
                LOG.warn("stopped without waiting any longer; unfinished runs are handled at the next start");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
