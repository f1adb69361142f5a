package dev.quorate.core.notice;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.run.Progress;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Describes in a sentence or two the state that a halted run leaves behind.
public final class HaltedRunText {
    private HaltedRunText() {}

    /// Describes the state between two steps, or at a failed step.
    public static String of(Progress progress) {
        if (!progress.touched()) {
            return "Nothing has been changed.";
        }
        var next = progress.mark().step() <= progress.steps() && progress.mark().step() >= 1
                ? " Next would be " + progress.mark() + ": "
                        + progress.request().plan().step(progress.mark().step()).title() + "."
                : "";
        return done(progress) + passed(progress) + next;
    }

    private static String done(Progress progress) {
        var standing = progress.standing();
        var steps = progress.steps();
        var done = switch (standing) {
            case 0 -> "None of the " + steps + " steps is done";
            case 1 -> "Step 1 of " + steps + " is done";
            default -> "Steps 1 to " + standing + " of " + steps + " are done";
        };
        if (!progress.left().isEmpty()) {
            return done + ". Not taken back: steps " + titles(progress, left(progress)) + ".";
        }
        return done + "; after the last step: " + ThreadLines.words(progress.quorum()) + ".";
    }

    private static IntStream left(Progress progress) {
        return progress.left().stream().mapToInt(Integer::intValue).sorted();
    }

    private static String titles(Progress progress, IntStream steps) {
        var plan = progress.request().plan();
        return steps.mapToObj(number -> number + " (" + plan.step(number).title() + ")")
                .collect(Collectors.joining(", "));
    }

    /// Warns of what a masked kubelet costs while the run stands, with a leading space.
    public static String ofKubelets(Progress progress) {
        var hosts = StoppedHostsText.withoutKubelet(progress);
        return hosts.isEmpty()
                ? ""
                : " kubelet is stopped on " + hosts.stream().map(Address::value).collect(Collectors.joining(", "))
                        + ". Kubernetes evicts a node's pods five minutes after that, and they start on other nodes."
                        + " To keep them where they are, let this run go on before then.";
    }

    /// Describes what `abort` would do at this point, with a leading space.
    public static String ofAbort(Progress progress) {
        if (!progress.mark().isBack()) {
            return ofFirstAbort(progress);
        }
        return progress.phase() == Progress.Phase.UNTOUCHED
                ? " `abort` once more ends the run and leaves everything as it is."
                : " `abort` leaves it as it is and takes back the rest.";
    }

    /// Describes the first thing that `abort` would do, because it may have a cost. Returns an empty string if there
    /// is nothing to undo or the rollback is already under way.
    public static String ofFirstAbort(Progress progress) {
        if (progress.request().plan().isLastComparison(progress.mark().step())) {
            return " `abort` ends it here and leaves everything as it is.";
        }
        for (var number = progress.mark().isBack() ? 0 : progress.backFrom(); number > 0; number--) {
            switch (progress.request().plan().step(number).undo()) {
                case Undo.By by -> {
                    return " `abort` begins with step " + number + ": " + by.words() + "." + extent(progress, number);
                }
                case Undo.Impossible _ -> {
                    return " `abort` ends it here.";
                }
                case Undo.NotNeeded _ -> {}
            }
        }
        return "";
    }

    /// An undo says `it`, so the step is named. The way back ends at the first step that has none.
    private static String extent(Progress progress, int first) {
        var plan = progress.request().plan();
        var stays = IntStream.range(1, first).filter(progress::stays).max();
        return " That undoes \"" + plan.step(first).title() + "\", and it goes on backwards."
                + (stays.isEmpty()
                        ? ""
                        : stays.getAsInt() == 1 ? " Step 1 stays." : " Steps 1 to " + stays.getAsInt() + " stay.");
    }

    /// Describes the state after every reversible step was either undone or deliberately left in place.
    public static String afterAbort(Progress progress) {
        if (progress.request().plan().isLastComparison(progress.mark().step())) {
            return givenUp(progress) + " `health` compares it again.";
        }
        return givenUp(progress)
                + StoppedHostsText.ofKubelets(progress)
                + (kept(progress).isEmpty()
                        ? ""
                        : StoppedHostsText.words(progress) + " Look at `health` and `members` before anything else.");
    }

    /// The beginning of `afterAbort`: what is so, without what is left to do.
    static String givenUp(Progress progress) {
        if (progress.request().plan().isLastComparison(progress.mark().step())) {
            return "Ended by hand: all changes of this plan are done and stay, and the data of the voters was not"
                    + " proven to be the same.";
        }
        var kept = kept(progress);
        var running = startedForGood(progress);
        if (kept.isEmpty() && !running.isEmpty() && !LoneMemberText.wasStarted(progress)) {
            return "Given up. etcd stays started on " + running
                    + ", with all that was written since; the rest was taken back.";
        }
        if (kept.isEmpty() && LoneMemberText.wasStarted(progress)) {
            return "Given up; the copy from before the lone start is back, without anything that was written since.";
        }
        return kept.isEmpty()
                ? "Given up; everything that was changed has been taken back."
                : "Given up." + LoneMemberText.of(progress) + taken(progress) + " Not taken back: steps " + kept + "."
                        + passed(progress);
    }

    /// Lists the hosts of a joint start, which has no undo. Other plans start only what they have stopped or added.
    private static String startedForGood(Progress progress) {
        var plan = progress.request().plan();
        return plan.steps().stream()
                .limit(plan.makesItAnew() ? 0 : progress.verified())
                .filter(step -> step.risk() == Risk.DISASTER && step.undo() instanceof Undo.NotNeeded)
                .filter(step -> step.effects().starts().isPresent())
                .map(Step::target)
                .collect(Collectors.joining(", "));
    }

    private static String kept(Progress progress) {
        var plan = progress.request().plan();
        return titles(
                progress,
                IntStream.concat(
                                IntStream.rangeClosed(
                                        1, Math.max(0, progress.mark().step())),
                                left(progress))
                        .filter(number -> !(plan.step(number).undo() instanceof Undo.NotNeeded)));
    }

    /// Describes data that hosts have and the cluster lacks, in whole sentences with a leading space each.
    public static String ofData(ClusterState seen) {
        return seen.health() instanceof ClusterHealth.Clear health ? ofData(new Copies(seen, health)) : "";
    }

    private static String ofData(Copies copies) {
        return copies.unique().stream()
                .map(host -> " " + host + " has data that the cluster lacks: " + copies.words(host)
                        + ". Keep etcd stopped there, and ask `recover cluster from " + host + "`.")
                .collect(Collectors.joining());
    }

    private static String taken(Progress progress) {
        var step = progress.mark().step();
        if (step < 1) {
            return " Taken back: all the others.";
        }
        if (progress.begun() <= step) {
            return "";
        }
        return " Taken back after step " + step + ": all that could be.";
    }

    private static String passed(Progress progress) {
        var passed = progress.pointsPassed();
        return passed.isEmpty()
                ? ""
                : " Step " + passed.getFirst() + " has no way back: "
                        + ((Undo.Impossible) progress.request()
                                        .plan()
                                        .step(passed.getFirst())
                                        .undo())
                                .why() + ".";
    }

    /// Returns what a restarted bot reports about a run that it finds open.
    public static String found(Progress progress) {
        return switch (progress.state()) {
            case WAITING -> "It still waits: " + progress.request().needs() + ".";
            case NEEDS_PERSON, STOPPED ->
                "It is still halted: " + progress.last() + EventNotices.offer(progress.choices());
            case RUNNING, PAUSED, DONE, FAILED, DENIED, EXPIRED, VOID ->
                progress.mark() + " was "
                        + progress.phase().name().toLowerCase(Locale.ROOT).replace('_', ' ') + ". " + of(progress);
        };
    }
}
