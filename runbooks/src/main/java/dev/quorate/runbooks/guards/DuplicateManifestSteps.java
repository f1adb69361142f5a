package dev.quorate.runbooks.guards;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.steps.FileTimestamp;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Makes a plan take other manifests of etcd out of kubelet's folder, so that kubelet starts what the plan means.
/// They go right after kubelet has stopped: a running kubelet would restart etcd when one of them disappears.
final class DuplicateManifestSteps {
    private DuplicateManifestSteps() {}

    /// A second manifest of etcd on a host.
    private record Duplicate(Address at, HostView.UnitFacts unit, Container.Rival rival) {
        String describe() {
            return rival.path().replaceAll("\\p{C}", "?") + " on " + at + " is a second manifest of etcd";
        }
    }

    static Planned addTo(ClusterState seen, Plan plan) {
        if (plan.focus().isEmpty()) {
            return plan;
        }
        var steps = new ArrayList<>(plan.steps());
        var remarks = new ArrayList<String>();
        for (var duplicate : findDuplicates(seen)) {
            var isUsed = plan.focus().stream().anyMatch(host -> host.address().equals(duplicate.at()));
            var refusal =
                    isUsed ? findRefusal(RefusalFactory.forRequest(plan.ask()), duplicate) : Optional.<Refusal>empty();
            if (refusal.isPresent()) {
                return refusal.get();
            }
            var fence = IntStream.range(0, steps.size())
                    .filter(number -> isKubeletFenceCheck(steps.get(number).after(), duplicate.at()))
                    .findFirst();
            var aside = Container.ASIDE + "/" + duplicate.rival().name() + "." + FileTimestamp.suffix(seen);
            fence.ifPresent(
                    number -> steps.add(number + 1, moveAsideStep(duplicate, aside, List.copyOf(steps), number)));
            remarks.add(duplicate.describe() + ", which kubelet may start in place of etcd.yaml. "
                    + (fence.isPresent()
                            ? "I move it to " + aside + "."
                            : "Move it out of that folder after this plan. That may restart etcd."));
        }
        return plan.withSteps(steps).withMoreNotes(remarks);
    }

    private static List<Duplicate> findDuplicates(ClusterState seen) {
        return seen.hosts().stream()
                .flatMap(host -> host.unit().stream()
                        .flatMap(unit ->
                                unit.rivals().stream().map(rival -> new Duplicate(host.address(), unit, rival))))
                .toList();
    }

    /// A running etcd shows which data is in use. Without one, the data that was compared may be the wrong one.
    private static Optional<Refusal> findRefusal(RefusalFactory refusals, Duplicate duplicate) {
        return refusals.refuseIf(
                        !duplicate.rival().sameData() && !duplicate.unit().running(),
                        RefusalCode.HOST_NOT_READY,
                        duplicate.describe()
                                + ", with another data directory than etcd.yaml. I cannot tell which of the two"
                                + " holds the member's data.",
                        Remedy.beforeAskingAgain(
                                "Delete neither directory. Keep the manifest with the data that etcd used last as "
                                        + Container.MANIFEST + ", and move the other one out of that folder."))
                .or(() -> refusals.refuseIf(
                        !duplicate.rival().canBeMoved(),
                        RefusalCode.HOST_NOT_READY,
                        duplicate.describe() + ", with a name that I cannot use in a command.",
                        Remedy.beforeAskingAgain("Move it out of that folder, which may restart etcd.")));
    }

    /// The file goes back only where the undo of the later steps stops kubelet again. The gate judges a start by
    /// etcd.yaml, so a file with other data stays out, and so does one that kubelet would find without etcd.yaml.
    private static Step moveAsideStep(Duplicate duplicate, String aside, List<Step> steps, int fenceIndex) {
        var rest = steps.subList(fenceIndex, steps.size());
        var at = duplicate.at();
        var path = duplicate.rival().path();
        var fence = rest.getFirst();
        var isParked = !duplicate.unit().startsAtBoot()
                || steps.stream()
                        .limit(fenceIndex)
                        .anyMatch(step -> step.action().equals(new Action.Disable(at, Container.KUBELET)));
        var goesBack = !isParked
                && duplicate.rival().sameData()
                && fence.undo() instanceof Undo.By
                && rest.stream()
                        .anyMatch(step -> step.undo() instanceof Undo.By by && isKubeletFenceCheck(by.undone(), at));
        return new Step(
                "Move " + duplicate.rival().name() + " out of kubelet's folder on " + at,
                fence.risk(),
                at.value(),
                fence.after(),
                new Action.MoveManifest(at, path, aside),
                new HostCheck.RivalManifest(at, path, false),
                goesBack
                        ? new Undo.By(
                                "move " + duplicate.rival().name() + " back on " + at,
                                List.of(new Action.MoveManifest(at, aside, path)),
                                new HostCheck.RivalManifest(at, path, true))
                        : new Undo.NotNeeded(),
                30);
    }

    private static boolean isKubeletFenceCheck(Check check, Address at) {
        return check.equals(new HostCheck.Fenced(at, Container.KUBELET));
    }
}
