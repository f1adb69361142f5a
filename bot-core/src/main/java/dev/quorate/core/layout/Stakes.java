package dev.quorate.core.layout;

import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Forecast;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.Step;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
/// What a plan can lose, in sentences. They follow from what its steps do, so no runbook can leave them out.

record Stakes(Plan plan) {
    private static final int MOST_HOSTS = 3;
    private static final Pattern STAMP = Pattern.compile("-(\\d{8}T\\d{6}Z)\\.db$");
    private static final DateTimeFormatter STAMPED = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssX", Locale.ROOT);

    /// Returns the data that the plan gives up, if any. `verb` is `will be` or `are`.
    Optional<String> loss(String verb) {
        if (plan.makesItAnew()) {
            return Optional.of("All writes since the snapshot" + age() + " and any v2 data " + verb + " lost.");
        }
        // Without that step etcd drops the end of the member's own log too.
        var keepsLog = plan.actions(Action.CommitLog.class).findAny().isPresent();
        return plan.actions(Action.StartAlone.class)
                .findFirst()
                .map(alone -> (keepsLog
                                ? "Writes that never reached " + alone.host()
                                : "Writes that " + alone.host() + " has not committed")
                        + " " + verb + " lost.");
    }

    /// Returns everything else that an approver risks, the worst first.
    String risk() {
        return Stream.of(data(), Optional.of(undoing()), outage(), window())
                .flatMap(Optional::stream)
                .collect(Collectors.joining(" "));
    }

    /// Says which steps cannot be undone.
    String undoing() {
        var steps = IntStream.rangeClosed(1, plan.steps().size())
                .filter(number -> isFinal(plan.step(number)))
                .mapToObj(String::valueOf)
                .toList();
        return steps.isEmpty()
                ? "No step is a point of no return."
                : (steps.size() == 1 ? "Step " : "Steps ") + listed(steps, "and") + " cannot be undone.";
    }

    /// A member that may have served alone is never rolled back, although its start has an undo.
    static boolean isFinal(Step step) {
        return step.pointOfNoReturn() || step.after() instanceof RecoveryCheck.MayServe;
    }

    private Optional<String> data() {
        if (loss("").isEmpty()) {
            return Optional.of("The cluster keeps its data.");
        }
        return plan.start().quorum().holds()
                ? Optional.of("The members that serve now are stopped.")
                : Optional.empty();
    }

    /// A snapshot is named after a moment just before it was taken, so this is an upper bound.
    private String age() {
        return plan.actions(Action.SendSnapshot.class)
                .findFirst()
                .flatMap(send -> stamp(send.fileName()))
                .filter(plan.observedAt()::isAfter)
                .map(at -> " (about " + Times.words(Duration.between(at, plan.observedAt())) + " old)")
                .orElse("");
    }

    private static Optional<Instant> stamp(String fileName) {
        var stamp = STAMP.matcher(fileName);
        try {
            return stamp.find() ? Optional.of(STAMPED.parse(stamp.group(1), Instant::from)) : Optional.empty();
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    /// Names the steps in which the plan itself takes away a quorum.
    private Optional<String> outage() {
        var rows = plan.forecast().rows();
        return rows.stream()
                .filter(row -> row.before().holds() && !row.during().holds())
                .findFirst()
                .map(lost -> "Nothing can be written from step " + lost.step()
                        + rows.stream()
                                .skip(lost.step() - 1L)
                                .filter(row -> row.after().holds())
                                .findFirst()
                                .map(back -> " to " + back.step() + ".")
                                .orElse(" on."));
    }

    private Optional<String> window() {
        var forecast = plan.forecast();
        var fragile = forecast.rows().stream()
                .filter(row -> !row.cannotBeSpared().isEmpty())
                .toList();
        if (fragile.isEmpty()) {
            return Optional.empty();
        }
        var hosts = fragile.stream()
                .flatMap(row -> row.cannotBeSpared().stream())
                .distinct()
                .sorted()
                .toList();
        return Optional.of(when(
                        forecast, fragile.getFirst().step(), fragile.getLast().step()) + ", losing "
                + (hosts.size() > MOST_HOSTS ? "one more member" : listed(hosts, "or")) + " stops the cluster.");
    }

    private static String when(Forecast forecast, int first, int last) {
        var isNow = forecast.first().failureTolerance() == 0;
        if (forecast.last().failureTolerance() == 0) {
            return isNow ? "Now and afterwards" : "From step " + first + " on, and afterwards";
        }
        if (isNow) {
            return "Until step " + last;
        }
        return first == last ? "In step " + first : "From step " + first + " to " + last;
    }

    static String listed(List<String> words, String last) {
        return words.size() == 1
                ? words.getFirst()
                : String.join(", ", words.subList(0, words.size() - 1)) + " " + last + " " + words.getLast();
    }
}
