package dev.quorate.runbooks.guards;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.facts.HostFinder;
import dev.quorate.core.detect.pod.NewStatefulSet;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.pod.PodRepairs;
import dev.quorate.core.plan.Target;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import java.util.Optional;
import java.util.function.Function;

/// What runbooks advise for a request that gets no plan in a StatefulSet: kubectl commands, or another request.
public record PodAdvice(ClusterState seen) {

    /// Returns the repair of the one pod that `target` means, or asks for one.
    public Remedy forPod(Target target, Function<PodRepairs, Remedy> repair) {
        var hosts = HostFinder.findMeant(seen, target);
        var pod = hosts.size() == 1 ? ObservedPod.at(hosts.getFirst(), seen) : Optional.<ObservedPod>empty();
        var names = ObservedPod.all(seen).map(ObservedPod::name).toList();
        return pod.map(PodRepairs::new)
                .map(repair)
                .orElseGet(() -> Remedy.of(PodWork.LOOK.advise("Name one of the pods " + Amounts.list(names) + ".")));
    }

    /// Like `forPod`, but advises `command` where that can get a plan.
    public Remedy preferPlan(
            Target target, Function<Address, BotCommand> command, Function<PodRepairs, Remedy> byHand) {
        return forPod(target, repairs -> {
            var pod = repairs.pod();
            return pod.mayBeChanged() && pod.host().quorum().isPresent()
                    ? Remedy.ofCommand(command.apply(pod.host().address()))
                    : byHand.apply(repairs);
        });
    }

    /// A pod of the StatefulSet can become a member again. A further one cannot.
    public Remedy add(Target target) {
        return HostFinder.findMeant(seen, target).isEmpty()
                ? Remedy.of(new NewStatefulSet(seen).adviseGrowth())
                : replace(target);
    }

    /// A pod becomes a member only by a replacement, on its own name.
    public Remedy replace(Target target) {
        return forPod(
                target,
                repairs ->
                        Remedy.ofCommand(BotCommand.replace(repairs.pod().host().address())));
    }
}
