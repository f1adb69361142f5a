package dev.quorate.core.engine;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Distribution;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.detect.SlowBot;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.port.Inventory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What is decided about an ask from a look alone, for a person's ask and for the advisor's alike.
public final class Planning {
    private static final Logger LOG = LoggerFactory.getLogger(Planning.class);

    private final List<Runbook> runbooks;
    private final Grammar grammar;

    public Planning(List<Runbook> runbooks) {
        this.runbooks = List.copyOf(runbooks);
        grammar = new Grammar(runbooks);
    }

    /// Returns the planner for advice about this cluster.
    public Planner of(Inventory cluster) {
        return (command, seen) -> grammar.parse(command) instanceof ParsedCommand.Wanted wanted
                ? foreseen(wanted, cluster, seen)
                : Optional.empty();
    }

    /// Without a login, a runbook answers with the commands to type. That is its plan, although it comes as a refusal.
    private Optional<Planned> foreseen(ParsedCommand.Wanted wanted, Inventory cluster, ClusterState seen) {
        var runbook = runbook(wanted);
        var objection = objection(runbook, cluster, seen);
        if (objection.isPresent()
                || (runbook.touchesMembers() && seen.hosts().stream().allMatch(Planning::hasNoLogin))) {
            return objection.map(refusal -> refusal);
        }
        var ask = new Ask(wanted.runbook(), seen.name(), wanted.slots(), Optional.empty(), "nobody");
        try {
            return Optional.of(AnotherCluster.unlessForAnother(runbook.plan(ask, seen), seen));
        } catch (RuntimeException e) {
            // A bug in one runbook must not take the diagnosis with it.
            LOG.error("a bug while planning advice", e);
            return Optional.empty();
        }
    }

    static boolean hasNoLogin(HostView host) {
        return host instanceof HostView.Unreached unreached && unreached.obstacle() == HostView.Obstacle.NOT_CONFIGURED;
    }

    Runbook runbook(ParsedCommand.Wanted wanted) {
        return runbooks.stream()
                .filter(known -> known.name().equals(wanted.runbook()))
                .findFirst()
                .orElseThrow();
    }

    /// Refuses before the runbook is asked: the cluster is another one, the bot is too slow to see it, or something
    /// else manages its members.
    static Optional<Refusal> objection(Runbook runbook, Inventory cluster, ClusterState seen) {
        return AnotherCluster.refusal(seen)
                .or(() -> Optional.of(new Refusal(
                                "I planned nothing for " + seen.name() + ".",
                                "My machine is too slow for me to tell how all members are.",
                                SlowBot.CURE + " Then ask again."))
                        .filter(_ -> runbook.touchesMembers() && SlowBot.hidesAny(seen)))
                .or(() -> manager(cluster, seen)
                        .filter(_ -> runbook.touchesMembers())
                        .map(manager -> new Refusal(
                                "I planned nothing for " + seen.name() + ".",
                                "Its etcd is run by " + manager.word() + ", which would undo my changes.",
                                manager.instead(runbook.name(), seen.health() instanceof ClusterHealth.Clear))));
    }

    /// One host is enough to identify the distribution for all, including those that are down.
    static Optional<Distribution> manager(Inventory cluster, ClusterState seen) {
        return cluster.manager()
                .or(() -> seen.hosts().stream()
                        .flatMap(host -> host.seen().stream())
                        .flatMap(facts -> facts.owner() instanceof HostView.Foreign(var name)
                                ? Distribution.named(name).stream()
                                : Stream.empty())
                        .findFirst());
    }
}
