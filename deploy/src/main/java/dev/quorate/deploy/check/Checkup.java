package dev.quorate.deploy.check;

import dev.quorate.core.cluster.Lineage;
import dev.quorate.core.detect.bot.SlowBotDetector;
import dev.quorate.core.network.ConnectionBlocked;
import dev.quorate.core.observe.BatchRunner;
import dev.quorate.core.observe.access.StallAwareDeadline;
import dev.quorate.core.port.Clock;
import dev.quorate.deploy.config.ClusterSettings;
import dev.quorate.deploy.config.Configuration;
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
public final class Checkup {
    private static final Logger LOG = LoggerFactory.getLogger(Checkup.class);
    private static final Duration GRACE = Duration.ofSeconds(2);
    /// Two observations and two rounds of preflight checks, if all of them use up their own deadlines.
    private static final Duration DRILL = Duration.ofMinutes(2);

    private final Configuration configuration;
    private final List<ConnectedCluster> connectedClusters;
    private final Duration deadline;
    private final Clock clock;

    /// `deadline` applies to each endpoint and host.
    public Checkup(
            Configuration configuration, List<ConnectedCluster> connectedClusters, Duration deadline, Clock clock) {
        this.configuration = configuration;
        this.connectedClusters = List.copyOf(connectedClusters);
        this.deadline = deadline;
        this.clock = clock;
    }

    /// One check in progress.
    private record Part(String name, Future<List<CheckLine>> running) {}

    /// `progress` receives the number of finished clusters. Each is diagnosed while its connections are still open.
    public List<CheckLine> findings(IntConsumer progress, Optional<Drills> drills) throws InterruptedException {
        var executor = Executors.newVirtualThreadPerTaskExecutor();
        try {
            var chats =
                    new ArrayList<>(List.of(new Part("chats", executor.submit(() -> ChatFindings.of(configuration)))));
            configuration
                    .chats()
                    .services()
                    .forEach(service -> chats.add(new Part(
                            service.name(), executor.submit(() -> ServiceFindings.of(configuration, service, clock)))));
            var paging = new Part("paging", executor.submit(() -> paging(executor)));
            var store = new Part("store", executor.submit(() -> StoreFindings.of(configuration.store())));
            var findings = awaited(List.of(store));
            findings.addAll(PolicyFindings.of(configuration));
            findings.addAll(SshCertificateFindings.of(configuration, clock.now()));
            var done = new AtomicInteger();
            BatchRunner.map(connectedClusters, connected -> {
                        var name = connected.inventory().name();
                        var lineage = drills.map(all -> all.lineage(name)).orElse(Lineage.UNKNOWN);
                        var found = awaited(startAccessChecks(executor, connected, lineage, drills.isPresent()));
                        var snapshots = new Part("snapshots of " + name, executor.submit(() -> snapshots(connected)));
                        found.addAll(awaited(List.of(snapshots), DRILL));
                        if (drills.isPresent()) {
                            var repairs = new Part(
                                    "preflight of " + name,
                                    executor.submit(() -> drills.get().of(connected)));
                            found.addAll(awaited(List.of(repairs), DRILL));
                        }
                        progress.accept(done.incrementAndGet());
                        return found;
                    })
                    .forEach(findings::addAll);
            if (drills.isPresent()) {
                findings.addAll(drills.get().doubles());
            }
            findings.addAll(awaited(chats));
            findings.addAll(
                    awaited(List.of(paging), WebClient.DEADLINE.multipliedBy(2).plus(GRACE)));
            SlowBotDetector.noteLostTime(clock.recentStall())
                    .ifPresent(note -> findings.add(CheckLine.of("bot", note)));
            return findings;
        } finally {
            executor.shutdownNow();
        }
    }

    private List<CheckLine> paging(ExecutorService executor) throws ExecutionException, InterruptedException {
        try (var paging = new PagingFindings(configuration)) {
            var lines = new ArrayList<CheckLine>();
            for (var check : executor.invokeAll(paging.checks())) {
                lines.addAll(check.get());
            }
            return lines;
        } catch (ConnectionBlocked e) {
            return List.of(CheckLine.fail("paging: " + e.getMessage(), e.advice()));
        }
    }

    private List<Part> startAccessChecks(
            ExecutorService executor, ConnectedCluster connected, Lineage lineage, boolean isDiagnosed) {
        var inventory = connected.inventory();
        var endpoints = new EndpointFindings(inventory.name(), inventory.id(), lineage);
        var hosts = new HostFindings(inventory.name());
        var parts = new ArrayList<Part>();
        parts.add(new Part("endpoints of " + inventory.name(), executor.submit(() -> {
            var seen = connected.testEndpoints(clock, deadline);
            var lines = new ArrayList<>(endpoints.of(seen.endpoints()));
            lines.addAll(isDiagnosed ? List.of() : ClusterWarnings.checkMemberList(seen));
            return lines;
        })));
        for (var host : inventory.hosts()) {
            var access = executor.submit(
                    () -> List.of(hosts.of(connected.hosts().observe(host, Optional.empty(), deadline))));
            parts.add(new Part("host " + host, access));
        }
        return parts;
    }

    private List<CheckLine> snapshots(ConnectedCluster connected) throws InterruptedException {
        var settings = configuration.clusters().stream()
                .filter(cluster ->
                        cluster.inventory().name().equals(connected.inventory().name()))
                .findFirst();
        if (settings.flatMap(ClusterSettings::snapshots).isEmpty()) {
            return List.of();
        }
        var wiring = new SnapshotWiring(configuration.store().folder(), settings.orElseThrow(), clock);
        return new BackupFindings(wiring, connected.testEndpoints(clock, deadline)).findings();
    }

    private List<CheckLine> awaited(List<Part> parts) throws InterruptedException {
        return awaited(parts, deadline.plus(GRACE));
    }

    private List<CheckLine> awaited(List<Part> parts, Duration within) throws InterruptedException {
        var begun = System.nanoTime();
        var findings = new ArrayList<CheckLine>();
        for (var part : parts) {
            findings.addAll(awaited(part, begun, within));
        }
        return findings;
    }

    /// A port takes longer than its deadline while the bot is short of CPU.
    private List<CheckLine> awaited(Part part, long begun, Duration within) throws InterruptedException {
        var lines = result(part, begun, within);
        if (lines.isEmpty() && clock.recentStall().compareTo(GRACE) > 0) {
            return result(part, begun, within.plus(StallAwareDeadline.LIMIT))
                    .orElseGet(() -> List.of(CheckLine.fail(
                            part.name() + ": not checked, because my own machine is too slow", SlowBotDetector.CURE)));
        }
        return lines.orElseGet(() -> List.of(CheckLine.fail(
                part.name() + ": no answer within " + within.toSeconds() + " s",
                "check the network, then run the check again")));
    }

    /// Empty if the part has not ended in time.
    private static Optional<List<CheckLine>> result(Part part, long begun, Duration within)
            throws InterruptedException {
        try {
            return Optional.of(part.running().get(begun + within.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException _) {
            return Optional.empty();
        } catch (ExecutionException e) {
            LOG.debug("{} could not be tried", part.name(), e);
            return Optional.of(List.of(CheckLine.fail(
                    part.name() + ": not checked, because of an internal error",
                    "run this again with QUORATE_LOG=debug, and report the output as a bug")));
        }
    }
}
