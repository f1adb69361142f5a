package dev.quorate.deploy.check;

import dev.quorate.core.advice.Advisor;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.planning.ClusterOverlap;
import dev.quorate.core.planning.OverlapFinder;
import dev.quorate.core.planning.PlanFactory;
import dev.quorate.core.planning.RepairPreflight;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.DnsResolver;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.KeyWorkQueue;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.recording.LineageReader;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.store.OpenStore;
import dev.quorate.deploy.wiring.ConnectedCluster;
import dev.quorate.runbooks.Runbooks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The part of `quorate check` that observes each cluster as the bot does. It runs the detectors and the preflight
/// checks of the repairs, and then finds entries that are the same etcd.
public final class ClusterDiagnosisCheck {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterDiagnosisCheck.class);

    private final Configuration configuration;
    private final DnsResolver resolver;
    private final Clock clock;
    private final RepairPreflight preflight;
    private final OverlapFinder overlaps;
    private final Map<ClusterName, Lineage> lineages;
    private final Map<ClusterName, OverlapFinder.ObservedCluster> observed = new ConcurrentHashMap<>();

    public ClusterDiagnosisCheck(Configuration configuration, DnsResolver resolver, Clock clock) {
        this.configuration = configuration;
        this.resolver = resolver;
        this.clock = clock;
        preflight = new RepairPreflight(Runbooks.all(), StoreCheck.snapshotDisk(configuration.store()));
        overlaps = new OverlapFinder(clock);
        lineages = readLineages(configuration);
    }

    /// A store that is missing or cannot be read has a line of its own.
    private static Map<ClusterName, Lineage> readLineages(Configuration configuration) {
        try (var audit = OpenStore.openReadOnly(configuration.store())) {
            var recorded = new LineageReader(audit);
            return configuration.inventories().stream()
                    .collect(Collectors.toMap(Inventory::name, cluster -> recorded.read(cluster, audit.outbox())));
        } catch (StoreException e) {
            LOG.debug("the preflight checks go without the audit record", e);
            return Map.of();
        }
    }

    Lineage lineageOf(ClusterName cluster) {
        return lineages.getOrDefault(cluster, Lineage.UNKNOWN);
    }

    public List<CheckLine> run(ConnectedCluster connected) throws InterruptedException {
        var cluster = connected.toPorts(resolver);
        var observer = new Observer(clock);
        var seen = observer.observe(cluster, Purpose.DECISION);
        observed.put(seen.name(), new OverlapFinder.ObservedCluster(cluster, OverlapFinder.toEntry(cluster, seen)));
        var details = Set.of(Detail.ALL_STORED_DATA, Detail.VITALS);
        var detailed = observer.observe(cluster, new Purpose.MoreDetails(seen), details)
                .withLineage(lineageOf(seen.name()));
        var planner = new PlanFactory(Runbooks.all(), new KeyWorkQueue(clock))
                .plannerForAdvice(cluster, clock, Purpose.Effort.LIGHT);
        var findings = new Advisor(planner, detailed).advise().findings();
        var lines = new ArrayList<>(new ClusterWarnings(detailed, findings).lines());
        lines.addAll(new RepairReadinessCheck(seen)
                .toLines(preflight.check(cluster, seen, Optional.ofNullable(lineages.get(seen.name())))));
        return lines;
    }

    /// Compares the clusters that have been observed.
    public List<CheckLine> findDuplicates() throws InterruptedException {
        var all = configuration.inventories().stream()
                .flatMap(inventory -> Stream.ofNullable(observed.get(inventory.name())))
                .toList();
        return overlaps.findPairs(all).stream().map(this::describeOverlap).toList();
    }

    private CheckLine describeOverlap(OverlapFinder.Pair pair) {
        var takesSsh = !configuration.isStatefulSet(pair.earlier()) && !configuration.isStatefulSet(pair.later());
        return pair.overlap() instanceof ClusterOverlap.Same(var why)
                ? CheckLine.fail(
                        "cluster " + pair.later() + ": it is the same etcd as " + pair.earlier() + "; " + why,
                        "correct the endpoints, or merge both entries into one with the rooms of both")
                : CheckLine.warn(
                        "cluster " + pair.later() + ": it may be the same etcd as " + pair.earlier()
                                + ". Both have the same id, leader and revision. Their plans will run one at a time",
                        "if they are the same, remove one entry"
                                + (takesSsh ? "; otherwise add `ssh` to both, so that I can tell them apart" : ""));
    }
}
