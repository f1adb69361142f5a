package dev.quorate.core.recording;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.run.RunId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The runs of one cluster, each as a [PastRun].
///
/// A run that is over never changes, so its events are replayed once, and the result is stored. A stored page that
/// is missing, outdated or not signed only costs time, because its runs are then replayed again.
final class RunSummaries {
    private static final Logger LOG = LoggerFactory.getLogger(RunSummaries.class);

    /// Raise it whenever `PastRun.of` gives another result for a stored run.
    static final int VERSION = 1;

    /// A start reads every page, and the end of a run rewrites one.
    static final int RUNS_PER_PAGE = 100;

    /// The finished ones among consecutive runs.
    record Page(int version, List<PastRun> runs) {}

    private final AuditRecord audit;
    private final ClusterName cluster;
    private final Map<String, PastRun> finished = new HashMap<>();
    private int loadedPages;

    /// The last result, and the runs that it holds for. These are none while a run is open or cannot be read.
    private List<PastRun> result = List.of();

    private List<RunId> resultOf = List.of();

    RunSummaries(AuditRecord audit, ClusterName cluster) {
        this.audit = audit;
        this.cluster = cluster;
    }

    /// Oldest first. An older run that cannot be read must not keep a cluster from being repaired.
    synchronized List<PastRun> list() {
        var runs = audit.runs(cluster);
        if (!runs.isEmpty() && runs.equals(resultOf)) {
            return result;
        }
        var pages = Math.ceilDiv(runs.size(), RUNS_PER_PAGE);
        for (; loadedPages < pages; loadedPages++) {
            audit.readSummary(nameOf(loadedPages), Page.class)
                    .filter(page -> page.version() == VERSION)
                    .ifPresent(page -> page.runs().forEach(run -> finished.put(run.name(), run)));
        }
        var newestFirst = new ArrayList<PastRun>();
        for (var page = pages - 1; page >= 0; page--) {
            var end = runs.size() - page * RUNS_PER_PAGE;
            readPage(page, runs.subList(Math.max(0, end - RUNS_PER_PAGE), end), newestFirst);
        }
        result = List.copyOf(newestFirst.reversed());
        resultOf = runs.stream().allMatch(run -> finished.containsKey(run.value())) ? runs : List.of();
        return result;
    }

    private void readPage(int page, List<RunId> runs, List<PastRun> newestFirst) {
        var knownBefore = finished.size();
        for (var run : runs) {
            try {
                var past = Objects.requireNonNullElseGet(finished.get(run.value()), () -> replay(run));
                if (past.hasClusterId() || !past.stops().begun().isEmpty()) {
                    newestFirst.add(past);
                }
            } catch (AuditRecord.StoreException e) {
                if (newestFirst.stream().noneMatch(PastRun::hasClusterId)) {
                    throw e;
                }
                LOG.warn("run {} cannot be read, so its cluster id and revision do not count", run, e);
            }
        }
        if (finished.size() > knownBefore) {
            save(page, runs);
        }
    }

    private PastRun replay(RunId run) {
        var past = PastRun.of(audit.entries(run));
        if (past.state().isOver()) {
            finished.put(run.value(), past);
        }
        return past;
    }

    private void save(int page, List<RunId> runs) {
        var summaries = runs.stream()
                .map(run -> finished.get(run.value()))
                .filter(Objects::nonNull)
                .toList();
        audit.saveSummary(nameOf(page), Page.class, new Page(VERSION, summaries));
        if (summaries.size() == RUNS_PER_PAGE) {
            LOG.info("summarized the runs of {} from {} to {}", cluster, runs.getLast(), runs.getFirst());
        }
    }

    private String nameOf(int page) {
        return "runs/" + cluster + "/" + page;
    }
}
