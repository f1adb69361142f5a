package dev.quorate.runbooks.care;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.VersionEffect;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.FreeingSpace;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Runbook;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.Plans;
import dev.quorate.runbooks.steps.Refusals;
import java.util.Comparator;
import java.util.stream.Collectors;

/// Gives advice instead of a plan: a member answers no requests while it rewrites its database, and only people know
/// when clients can tolerate that.
public final class Defragment implements Runbook {
    @Override
    public String name() {
        return "defragment";
    }

    @Override
    public Phrase phrase() {
        return Phrase.of("defragment cluster");
    }

    @Override
    public String summary() {
        return "say how much a defragmentation frees, and its commands in a safe order";
    }

    @Override
    public boolean touchesMembers() {
        return false;
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        return Plans.withQuorum(ask, seen, Defragment::advice);
    }

    private static Refusal advice(PlanContext now) {
        var refusals = new Refusals("I do not defragment " + now.ask().cluster() + " myself.");
        if (now.generation() == Generation.V2) {
            return refusals.no("etcd 2 has no database file.", "There is nothing to do.");
        }
        return FreeingSpace.in(now.seen())
                .map(full -> refusals.no(full.why(), full.instead()))
                .orElseGet(() -> now.health().quorum().failureTolerance() < 1
                                && now.health().voters().size() > 1
                        ? refusals.no(
                                "A member does not answer while it defragments, and the cluster cannot spare one now.",
                                "Ask `diagnose` what is wrong, and repair that. Then ask again.")
                        : refusals.no(
                                "A member does not answer while it defragments, so choose the moment yourself.",
                                VersionEffect.warnings(now.health().versions(), VersionEffect.Moment.DEFRAGMENTING)
                                        + "Ask `save snapshot`. Then run these one at a time, with your certificates,"
                                        + " and ask `health` after each:"
                                        + commands(now)));
    }

    private static String commands(PlanContext now) {
        return now.seen().answered().stream()
                .sorted(Comparator.comparing(
                        view -> view.status().memberId().equals(now.health().leader())))
                .map(view -> "\n`etcdctl --endpoints=" + view.endpoint() + " --command-timeout=10m defrag` frees "
                        + ((view.status().dbBytes() - view.status().dbInUseBytes()) >> 20) + " MiB.")
                .collect(Collectors.joining());
    }
}
