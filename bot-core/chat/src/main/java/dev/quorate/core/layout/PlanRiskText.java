package dev.quorate.core.layout;

import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.notice.DataLossText;
import dev.quorate.core.notice.Sentences;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Forecast;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What a plan can lose, in sentences. They follow from what its steps do, so no runbook can leave them out.
record PlanRiskText(Plan plan) {
    private static final int MAX_HOSTS = 3;
    private static final String NO_LIMIT = "No step is a point of no return.";

    /// Whether the steps show that data is given up. Any other loss is known only from a warning.
    boolean losesDataBySteps() {
        return plan.makesItAnew() || plan.survivor().isPresent() || plan.givesUpData();
    }

    /// Returns the data that the plan gives up, if any.
    Optional<String> describeLoss() {
        return new DataLossText(plan).describePlanned();
    }

    /// Returns everything else that an approver risks, the worst first.
    String describeRisk() {
        var isDown = plan.steps().stream().anyMatch(plan::causesOutage) && plan.risk() != Risk.DISASTER;
        var risks = Stream.of(
                        isDown ? describeOutage("The cluster is down") : Optional.<String>empty(),
                        describeKeptData(),
                        describeStopOfServing(),
                        Optional.of(describeIrreversible()).filter(Predicate.not(NO_LIMIT::equals)),
                        isDown ? Optional.<String>empty() : describeOutage(),
                        describePauses(),
                        describeFragileSteps(),
                        describeDependents())
                .flatMap(Optional::stream)
                .collect(Collectors.joining(" "));
        return risks.isEmpty() ? NO_LIMIT : risks;
    }

    /// Says which steps cannot be undone, and after which other steps `abort` goes no further back.
    String describeIrreversible() {
        if (plan.givesUpData()) {
            return "I will not report this loss again.";
        }
        var sentences = Stream.concat(describeIrreversibleSteps().stream(), describeAbortLimits().stream())
                .collect(Collectors.joining(" "));
        return sentences.isEmpty() ? NO_LIMIT : sentences;
    }

    private Optional<String> describeIrreversibleSteps() {
        var steps = stepNumbers()
                .filter(plan::isIrreversible)
                .mapToObj(number -> number + " (" + describeAction(number) + ")")
                .toList();
        return steps.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Amounts.plural(steps.size(), "Step ", "Steps ") + Amounts.list(steps) + " cannot be undone.");
    }

    /// A limit right after an irreversible step adds nothing to what is said of that step.
    private Optional<String> describeAbortLimits() {
        var numbers = stepNumbers()
                .filter(number -> plan.onlyLimitsAbort(number) && (number == 1 || !plan.isIrreversible(number - 1)))
                .mapToObj(Integer::toString)
                .toList();
        return numbers.isEmpty()
                ? Optional.empty()
                : Optional.of("After step " + Sentences.joinWithOr(numbers)
                        + ", `abort` no longer undoes the steps before it.");
    }

    private IntStream stepNumbers() {
        return IntStream.rangeClosed(1, plan.steps().size());
    }

    private String describeAction(int number) {
        var host = StepLabel.of(plan, number).host().orElse("");
        return switch (plan.step(number).action()) {
            case Action.RemoveMember _ -> "remove member " + host;
            case Action.Promote _, Action.AddVoter _ -> "make " + host + " a voting member";
            case Action.Compact _ -> "delete the old revisions of all keys";
            case PodAction.RecreatePod _ when plan.makesItAnew() -> "start the restored cluster";
            case Action.StartAlone _, PodAction.StartInPod _ -> "start " + host + " as the only member";
            case Action.Start _ ->
                plan.makesItAnew() ? "start the restored cluster" : "start " + host + ", which completes the upgrade";
            default -> plan.step(number).title();
        };
    }

    /// Nothing is promised beside a warning that may say the opposite. A warning without a kind may be about the
    /// data.
    Optional<String> describeKeptData() {
        var remarks = plan.remarks();
        if (describeLoss().isPresent() || remarks.has(Remark.Kind.DATA_RISK)) {
            return Optional.empty();
        }
        if (plan.actions(Action.RevertKeys.class).findAny().isPresent()) {
            return Optional.of(
                    "Clients see each change at once. No write after this card is lost, and no member stops.");
        }
        if (plan.restoresKeys()) {
            return Optional.of(
                    "No key is overwritten, and no member stops. Clients may act on a key as soon as it is back.");
        }
        if (plan.actions(Action.Compact.class).findAny().isPresent()) {
            return Optional.of("Every key keeps its current value.");
        }
        if (remarks.has(Remark.Kind.WARNING)) {
            return Optional.empty();
        }
        return Optional.of(canRunProveKeptData() ? "The cluster keeps its data." : "No step gives up data.");
    }

    /// The runner compares the keys that a quorum serves before and after the plan. That needs revisions.
    private boolean canRunProveKeptData() {
        return !plan.hasV2Keys()
                && !plan.fingerprint().isSplit()
                && plan.start().quorum().holds()
                && plan.forecast().last().holds();
    }

    Optional<String> describeStopOfServing() {
        if (describeLoss().isEmpty()
                || plan.risk() != Risk.DISASTER
                || !plan.start().quorum().holds()) {
            return Optional.empty();
        }
        // The forecast counts these stops only for a restore, so `describeOutage` says nothing of those of a recovery.
        return Optional.of("This plan stops the members that are serving clients now."
                + stepNumbers()
                        .filter(number -> plan.step(number).action().change() instanceof Change.StandAlone)
                        .mapToObj(number -> " Clients then get no answer until step " + number + ".")
                        .findFirst()
                        .orElse(""));
    }

    /// Names the steps in which the plan itself takes away a quorum.
    Optional<String> describeOutage() {
        return describeOutage("Clients cannot write");
    }

    private Optional<String> describeOutage(String effect) {
        var rows = plan.forecast().rows();
        return rows.stream()
                .filter(row -> row.before().holds() && !row.during().holds())
                .findFirst()
                .map(lost -> effect + " from step " + lost.step()
                        + rows.stream()
                                .skip(lost.step() - 1L)
                                .filter(row -> row.after().holds())
                                .findFirst()
                                .map(back -> " to " + back.step() + ".")
                                .orElse(" on."));
    }

    Optional<String> describeDependents() {
        return plan.remarks().wordsOfKind(Remark.Kind.DEPENDENTS).findFirst();
    }

    Optional<String> describePauses() {
        var who = plan.actions(Action.Defragment.class).count() == 1 ? "The member" : "One member at a time";
        return plan.actions(Action.Defragment.class)
                .map(Action.Defragment::foretoldMillis)
                .max(Long::compare)
                .map(millis ->
                        who + " stops answering clients for about " + Amounts.seconds(Duration.ofMillis(millis)) + ".");
    }

    Optional<String> describeFragileSteps() {
        var forecast = plan.forecast();
        var fragile = forecast.rows().stream()
                .filter(row -> !row.cannotBeSpared().isEmpty() && !isBeforeRestore(row.step()))
                .toList();
        if (fragile.isEmpty()) {
            return Optional.empty();
        }
        var hosts = fragile.stream()
                .flatMap(row -> row.cannotBeSpared().stream())
                .distinct()
                .sorted()
                .toList();
        return Optional.of(describeStepRange(
                        forecast, fragile.getFirst().step(), fragile.getLast().step()) + ", losing "
                + (hosts.size() > MAX_HOSTS ? "one more member" : Sentences.joinWithOr(hosts)) + " stops the cluster.");
    }

    /// The plan stops those members anyway.
    private boolean isBeforeRestore(int number) {
        return plan.steps().stream()
                .skip(number)
                .anyMatch(step -> step.action().as(Action.RestoreData.class).isPresent());
    }

    private static String describeStepRange(Forecast forecast, int first, int last) {
        var isNow = first == 1 && forecast.first().failureTolerance() == 0;
        if (forecast.last().failureTolerance() == 0) {
            return isNow ? "Now, and also after the plan" : "From step " + first + " on, and also after the plan";
        }
        if (isNow) {
            return last == 1 ? "Until step 1 is done" : "Until step " + last;
        }
        return first == last ? "In step " + first : "From step " + first + " to " + last;
    }
}
