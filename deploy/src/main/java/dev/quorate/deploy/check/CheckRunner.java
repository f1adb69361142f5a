package dev.quorate.deploy.check;

import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.delivery.chat.ChatSetupCheck;
import dev.quorate.core.detect.bot.SlowBotDetector;
import dev.quorate.core.network.ConnectionBlocked;
import dev.quorate.core.observe.BatchRunner;
import dev.quorate.core.observe.access.StallAwareDeadline;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.core.upgrade.ReleaseReport;
import dev.quorate.deploy.config.ClusterSettings;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.wiring.ConnectedCluster;
import dev.quorate.deploy.wiring.SnapshotWiring;
import dev.quorate.http.paging.WebClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tests everything in the configuration and reports the results in the file's order. Every check has a deadline,
/// which this class enforces even if a port does not.
/// `deadline` applies to each endpoint and host.
public record CheckRunner(
        Configuration configuration, List<ConnectedCluster> connectedClusters, Duration deadline, Clock clock) {
    private static final Logger LOG = LoggerFactory.getLogger(CheckRunner.class);
    private static final Duration GRACE = Duration.ofSeconds(2);
    /// Two observations and two rounds of preflight checks, if all of them use up their own deadlines.
    private static final Duration PREFLIGHT_DEADLINE = Duration.ofMinutes(2);

    public CheckRunner {
        connectedClusters = List.copyOf(connectedClusters);
    }

    /// One check in progress.
    private record RunningCheck(String name, Future<List<CheckLine>> running) {}

    /// `progress` receives the number of finished clusters. Each is diagnosed while its connections are still open.
    public List<CheckLine> run(IntConsumer progress, Optional<ClusterDiagnosisCheck> diagnosis)
            throws InterruptedException {
        var executor = Executors.newVirtualThreadPerTaskExecutor();
        try {
            var chats = new ArrayList<RunningCheck>();
            var console = new RunningCheck("chats", executor.submit(() -> ConsoleCheck.run(configuration)));
            for (var service : configuration.chats().services()) {
                var running = executor.submit(() -> ChatServiceCheck.run(configuration, service, clock));
                chats.add(new RunningCheck(service.name(), running));
            }
            var paging = new RunningCheck("paging", executor.submit(() -> checkPaging(executor)));
            var store = new RunningCheck("store", executor.submit(() -> StoreCheck.run(configuration.store())));
            var results = await(List.of(store));
            results.addAll(PolicyCheck.run(configuration));
            results.addAll(SyntaxCheck.findPeerPorts(configuration));
            results.addAll(SshCertificateCheck.run(configuration, clock.now()));
            var done = new AtomicInteger();
            var byCluster = BatchRunner.mapThrottled(connectedClusters, connected -> {
                var found = checkCluster(executor, connected, diagnosis);
                progress.accept(done.incrementAndGet());
                return found;
            });
            byCluster.forEach(results::addAll);
            if (diagnosis.isPresent()) {
                results.addAll(diagnosis.get().findDuplicates());
            }
            results.addAll(await(List.of(console)));
            results.addAll(await(
                    chats,
                    ChatSetupCheck.deadlineFor(configuration.people().all().size())));
            results.addAll(ChatOutageCheck.run(configuration));
            results.addAll(
                    await(List.of(paging), WebClient.DEADLINE.multipliedBy(2).plus(GRACE)));
            SlowBotDetector.detectCpuStall(clock.recentStall())
                    .ifPresent(note -> results.add(CheckLine.of("bot", note)));
            return results;
        } finally {
            executor.shutdownNow();
        }
    }

    private List<CheckLine> checkCluster(
            ExecutorService executor, ConnectedCluster connected, Optional<ClusterDiagnosisCheck> diagnosis)
            throws InterruptedException {
        var name = connected.inventory().name();
        var lineage = diagnosis.map(all -> all.lineageOf(name)).orElse(Lineage.UNKNOWN);
        var found = await(startAccessChecks(executor, connected, lineage, diagnosis.isPresent()));
        var snapshots = executor.submit(() -> checkSnapshots(connected));
        found.addAll(await(List.of(new RunningCheck("snapshots of " + name, snapshots)), PREFLIGHT_DEADLINE));
        if (diagnosis.isPresent()) {
            var repairs = executor.submit(() -> diagnosis.get().run(connected));
            found.addAll(await(List.of(new RunningCheck("preflight of " + name, repairs)), PREFLIGHT_DEADLINE));
        }
        return found;
    }

    private List<CheckLine> checkPaging(ExecutorService executor) throws ExecutionException, InterruptedException {
        try (var paging = new PagingCheck(configuration)) {
            var lines = new ArrayList<CheckLine>();
            for (var check : executor.invokeAll(paging.checks())) {
                lines.addAll(check.get());
            }
            return lines;
        } catch (ConnectionBlocked e) {
            return List.of(CheckLine.fail("paging: " + e.getMessage(), e.advice()));
        }
    }

    private List<RunningCheck> startAccessChecks(
            ExecutorService executor, ConnectedCluster connected, Lineage lineage, boolean isDiagnosed) {
        var inventory = connected.inventory();
        var endpoints = new EndpointCheck(inventory.name(), inventory.id(), lineage);
        var hosts = new HostAccessCheck(inventory.name());
        var parts = new ArrayList<RunningCheck>();
        parts.add(new RunningCheck("endpoints of " + inventory.name(), executor.submit(() -> {
            var seen = connected.testEndpoints(clock, deadline);
            var lines = new ArrayList<>(endpoints.run(seen.endpoints()));
            lines.addAll(
                    isDiagnosed
                            ? CheckLine.ofReleases(seen.name(), ReleaseReport.ofMembers(seen))
                            : ClusterWarnings.checkMemberList(seen));
            return lines;
        })));
        for (var host : inventory.hosts()) {
            if (configuration.isStatefulSet(inventory.name())) {
                var pods = new PodAccessCheck(inventory.name(), connected.hosts());
                parts.add(new RunningCheck("pod " + host, executor.submit(() -> pods.run(host, deadline))));
                continue;
            }
            var access = executor.submit(() -> {
                var view = connected.hosts().observe(host, Optional.empty(), deadline);
                return List.of(hosts.run(view, connected.members().isRetired(host)));
            });
            parts.add(new RunningCheck("host " + host, access));
        }
        return parts;
    }

    private List<CheckLine> checkSnapshots(ConnectedCluster connected) throws InterruptedException {
        var settings = configuration.clusters().stream()
                .filter(cluster ->
                        cluster.inventory().name().equals(connected.inventory().name()))
                .findFirst();
        if (settings.flatMap(ClusterSettings::snapshots).isEmpty()) {
            return List.of();
        }
        var wiring = new SnapshotWiring(configuration.store().folder(), settings.orElseThrow(), clock);
        return new SnapshotSetupCheck(wiring, connected.testEndpoints(clock, deadline)).run();
    }

    private List<CheckLine> await(List<RunningCheck> parts) throws InterruptedException {
        return await(parts, deadline.plus(GRACE));
    }

    private List<CheckLine> await(List<RunningCheck> parts, Duration within) throws InterruptedException {
        var begun = System.nanoTime();
        var results = new ArrayList<CheckLine>();
        for (var runningCheck : parts) {
            results.addAll(await(runningCheck, begun, NetworkDeadline.of(within)));
        }
        return results;
    }

    /// A port takes longer than its deadline while the bot is short of CPU.
    private List<CheckLine> await(RunningCheck runningCheck, long begun, Duration within) throws InterruptedException {
        var lines = tryAwait(runningCheck, begun, within);
        if (lines.isEmpty() && clock.recentStall().compareTo(GRACE) > 0) {
            return tryAwait(runningCheck, begun, within.plus(StallAwareDeadline.MAX_EXTENSION))
                    .orElseGet(() -> List.of(CheckLine.fail(
                            runningCheck.name() + ": not checked, because my own machine is too slow",
                            SlowBotDetector.CURE)));
        }
        return lines.orElseGet(() -> List.of(CheckLine.fail(
                runningCheck.name() + ": no answer within " + within.toSeconds() + " s",
                "check the network, then run the check again")));
    }

    /// Empty if the part has not ended in time.
    private static Optional<List<CheckLine>> tryAwait(RunningCheck runningCheck, long begun, Duration within)
            throws InterruptedException {
        try {
            return Optional.of(
                    runningCheck.running().get(begun + within.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException _) {
            return Optional.empty();
        } catch (ExecutionException e) {
            LOG.debug("{} could not be tried", runningCheck.name(), e);
            return Optional.of(List.of(CheckLine.fail(
                    runningCheck.name() + ": not checked, because of an internal error",
                    "run this again with QUORATE_LOG=debug, and report the output as a bug")));
        }
    }
}
