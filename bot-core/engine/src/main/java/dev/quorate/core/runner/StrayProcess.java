package dev.quorate.core.runner;

import static dev.quorate.core.plan.HostShell.command;

import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import java.util.Optional;

/// An etcd that answers as a host's member, although the unit or the pod that a plan controls runs none.
///
/// No stop and no start counts as done beside such a process. So a stop has ended the member's answers, and whatever
/// answers after the next start is a new process.
record StrayProcess(Address host, String supervisor, Url endpoint) {
    /// Looks for one after an action whose own check holds.
    static Optional<StrayProcess> findAfter(Effects effects, ClusterState seen) {
        var hasNotStarted = effects.starts().isPresent() && isUnitDown(effects, seen);
        return effects.stops() || hasNotStarted ? findAnswer(effects, seen) : Optional.empty();
    }

    /// Looks for one that a planned stop would not end. Only the run can tell whether it ends a container.
    static Optional<StrayProcess> findBefore(Effects effects, ClusterState seen) {
        if (!effects.stops() || !isUnitDown(effects, seen)) {
            return Optional.empty();
        }
        var host = effects.host().orElseThrow();
        var unit = seen.unit(host).orElseThrow();
        // The unit and the endpoint are not read at one moment, and a crash loop answers between its exits.
        var mayBeItsOwn = unit.crashLoops() && !seen.isServingAt(host);
        return unit.container().isPresent() || mayBeItsOwn ? Optional.empty() : findAnswer(effects, seen);
    }

    /// Returns a sentence on one that the host itself shows. It is in the way of a stop or a start even if it is
    /// silent.
    static Optional<String> findOnHost(Effects effects, ClusterState seen) {
        if (!effects.stops() && effects.starts().isEmpty()) {
            return Optional.empty();
        }
        return effects.host()
                .flatMap(host -> seen.facts(host)
                        .flatMap(facts -> facts.symptoms().strayPid())
                        .map(pid -> "Process " + pid + " on " + host
                                + " is an etcd that runs outside its unit, so I cannot stop it."));
    }

    private static boolean isUnitDown(Effects effects, ClusterState seen) {
        return effects.host().flatMap(seen::unit).stream().anyMatch(unit -> unit.stopped() || unit.crashLoops());
    }

    /// The id must match, because a proxy on the host answers as another member. An id that only the host's log names
    /// counts only at that address, because a cloned disk answers with it elsewhere.
    private static Optional<StrayProcess> findAnswer(Effects effects, ClusterState seen) {
        var host = effects.host().orElseThrow();
        var member = effects.quorum() instanceof Change.Stop(var id)
                ? Optional.of(id)
                : seen.wal(host).map(WalIdentity::member);
        return seen.answered().stream()
                .filter(view -> member.equals(Optional.of(view.status().memberId())))
                .filter(view -> effects.quorum() instanceof Change.Stop
                        || view.endpoint().address().equals(host))
                .findFirst()
                .flatMap(view -> seen.supervisor(host).map(own -> new StrayProcess(host, own.name(), view.endpoint())));
    }

    /// Returns a clause.
    String describe() {
        return "etcd answers at " + endpoint + ", but " + supervisor + " on " + host
                + " is not running. That process was started in another way, so I cannot stop it";
    }

    Remedy toRemedy() {
        return Remedy.byHand(
                "Find the process on " + host + " with `" + command("sudo ss -ltnp", "sport = :" + endpoint.port())
                        + "`, and check that it uses the data directory of " + supervisor
                        + ". Ending it takes that member down,"
                        + " so check with `health` that the cluster can lose one. Then end it, and ask "
                        + BotCommand.diagnose(host) + ".");
    }
}
