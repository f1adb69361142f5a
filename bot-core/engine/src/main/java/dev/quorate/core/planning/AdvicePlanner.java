package dev.quorate.core.planning;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.shell.SupposedHosts;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Plans the commands that the bot is about to advise, with the runbooks and the facts of the typed commands.
final class AdvicePlanner implements Planner {
    private static final Logger LOG = LoggerFactory.getLogger(AdvicePlanner.class);

    /// Adds to an observation what a runbook asks for.
    interface FactReader {
        ClusterState read(Runbook runbook, ClusterState seen) throws InterruptedException;
    }

    /// The second sample of a diagnosis has the time of the first, so nothing is read for it again.
    private record CacheKey(String runbook, Instant observedAt) {}

    private final List<Runbook> runbooks;
    private final Inventory cluster;
    private final Optional<FactReader> reader;
    private final Map<CacheKey, ClusterState> cachedFacts = new HashMap<>();

    AdvicePlanner(List<Runbook> runbooks, Inventory cluster, Optional<FactReader> reader) {
        this.runbooks = runbooks;
        this.cluster = cluster;
        this.reader = reader;
    }

    @Override
    public Planner withoutClusterReads() {
        return new AdvicePlanner(runbooks, cluster, Optional.empty());
    }

    @Override
    public Optional<Planned> plan(String command, ClusterState seen) {
        return plan(BotCommand.parse(command), seen);
    }

    @Override
    public Optional<Planned> plan(BotCommand command, ClusterState seen) {
        return runbooks.stream()
                .filter(runbook -> runbook.phrase().head().equals(command.phraseStart()))
                .findFirst()
                .flatMap(runbook -> PlanFactory.refuseBeforePlanning(runbook, cluster, seen)
                        .<Planned>map(refusal -> refusal)
                        .or(() -> canPredictPlan(runbook, seen) ? tryPlan(runbook, command, seen) : Optional.empty()));
    }

    private boolean canPredictPlan(Runbook runbook, ClusterState seen) {
        // Without a login, a runbook answers with the commands to type. That is its plan, although it is a refusal.
        var printsCommands = runbook.touchesMembers() && seen.hosts().stream().allMatch(SupposedHosts::hasNoLogin);
        var lacksFacts = reader.isEmpty()
                && (runbook.details().contains(Detail.USAGE)
                        || runbook.details().contains(Detail.RENEWAL));
        // Only a person's request has the keys copied.
        return !printsCommands && !lacksFacts && !runbook.details().contains(Detail.DELETED_KEYS);
    }

    private Optional<Planned> tryPlan(Runbook runbook, BotCommand command, ClusterState seen) {
        try {
            var ask = new Ask(
                    runbook.name(),
                    seen.name(),
                    Grammar.fillSlots(runbook.phrase(), command),
                    Optional.empty(),
                    "nobody");
            var job = new PlanJob(runbook, ask, seen, readFacts(runbook, seen), Optional.empty(), Optional.empty());
            var planned = PlanPass.plan(PlanPass.ADVICE, job);
            // Where the bot could do the work after a change on the host, the advice is that change alone.
            return Optional.of(
                    planned instanceof Refusal refusal && !ManualRepair.hasWayForBot(refusal)
                            ? new ManualRepair(runbook, ask, job.seen())
                                    .answer(refusal)
                                    .orElse(refusal)
                            : planned);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (RuntimeException e) {
            // A bug in one runbook must not take the diagnosis with it.
            LOG.error("a bug while planning advice", e);
            return Optional.empty();
        }
    }

    private ClusterState readFacts(Runbook runbook, ClusterState seen) throws InterruptedException {
        var cacheKey = new CacheKey(runbook.name(), seen.at());
        if (reader.isPresent() && !cachedFacts.containsKey(cacheKey)) {
            cachedFacts.put(cacheKey, reader.get().read(runbook, seen));
        }
        return cachedFacts.getOrDefault(cacheKey, seen);
    }
}
