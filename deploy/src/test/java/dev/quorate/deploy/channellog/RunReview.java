package dev.quorate.deploy.channellog;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.layout.HostOutputLayout;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Step;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Utc;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;

/// Compares a plan's card and thread with the record of its run.
final class RunReview {
    static final String READY = "ready to serve";

    private static final Pattern STEP = Pattern.compile("(?<!undo of )\\b[Ss]tep (\\d+) of (?:\\d+\\)|plan)");
    private static final Pattern STEPS_ON_CARD = Pattern.compile("(?:: |· )(\\d+)(?:-(\\d+))? \\p{Lu}");

    private final SoftAssertions softly;
    private final Channel channel;
    private final List<RunEntry> entries;
    private final RunProgress run;
    private final Plan plan;
    private final Post card;

    RunReview(SoftAssertions softly, Channel channel, List<RunEntry> entries) {
        this.softly = softly;
        this.channel = channel;
        this.entries = entries;
        run = RunProgress.of(entries);
        plan = run.plan();
        card = channel.cardOf(run);
    }

    /// Who asked and why, and who decided on which steps.
    void checkCard() {
        var text = softly.assertThat(Post.flatten(card.text()))
                .as("the card of %s", run.digest().brief());
        text.containsIgnoringCase(plan.title())
                .contains(run.request().asker(), plan.ask().reason().orElseThrow());
        plan.remarks().wordsOfKind(Remark.Kind.CAUSE).forEach(cause -> text.contains(Post.flatten(cause)));
        text.contains("Risk:");
        plan.remarks().all().stream()
                .filter(Remark::isWarning)
                .forEach(warning -> text.contains(Post.flatten(warning.words())));
        IntStream.rangeClosed(1, run.stepCount())
                .filter(plan::isIrreversible)
                .findFirst()
                .ifPresent(step -> text.containsPattern("Risk: .*\\b" + step + "\\b.* cannot be undone"));
        for (var vote : run.votes()) {
            text.contains(vote.person() + " at " + Utc.clock(vote.at()));
            Vote.findDenial(List.of(vote)).ifPresent(denial -> text.contains(denial.reason()));
        }
        softly.assertThat(stepsOnCard())
                .as("the steps on the card")
                .containsAll(IntStream.rangeClosed(1, run.stepCount()).boxed().toList());
        softly.assertThat(card.buttons())
                .as("the buttons of a plan that is over")
                .isEmpty();
    }

    private List<Integer> stepsOnCard() {
        return STEPS_ON_CARD
                .matcher(card.text())
                .results()
                .flatMap(steps -> IntStream.rangeClosed(
                                Integer.parseInt(steps.group(1)),
                                Integer.parseInt(Objects.requireNonNullElse(steps.group(2), steps.group(1))))
                        .boxed())
                .toList();
    }

    boolean hasRun() {
        return !eventsOf(RunEvent.Permitted.class).isEmpty();
    }

    /// The thread names the incident, and then has the approval, the steps with their journals, and the result.
    void checkThread(Incident incident) {
        var thread = card.thread().stream().map(Post::text).collect(Collectors.joining("\n"));
        var approval = thread.indexOf("Running: approved by");
        var result = thread.indexOf(resultHeading());
        softly.assertThat(thread).as("the run's thread").contains(incident.id().shortId());
        softly.assertThat(approval).as("where the thread has the approval").isNotNegative();
        softly.assertThat(result).as("where the thread has the result").isGreaterThan(approval);
        if (approval < 0 || result < approval) {
            return;
        }
        var during = thread.substring(approval, result);
        softly.assertThat(during.lines().findFirst().orElseThrow())
                .as("the approval")
                .contains(eventsOf(RunEvent.Permitted.class).getFirst().by());
        var steps = STEP.matcher(during).results().map(step -> Integer.parseInt(step.group(1)));
        softly.assertThat(steps.toList())
                .as("the steps in the thread")
                .isSorted()
                .containsAll(run.passedPointsOfNoReturn());
        softly.assertThat(Post.flatten(during))
                .as("the thread before the result")
                .containsSubsequence(hostLinesThatMatter());
    }

    /// The start of the run's last message.
    String resultHeading() {
        var end = entries.stream()
                .filter(entry -> entry.event() instanceof RunEvent.Closed)
                .findFirst()
                .orElseThrow();
        return Utc.clock(end.at()) + (run.state() == RunState.DONE ? " Done" : " Aborted");
    }

    private List<String> hostLinesThatMatter() {
        var lines = eventsOf(RunEvent.Heard.class).stream()
                .flatMap(heard -> heard.lines().stream())
                .toList();
        return Stream.concat(
                        lines.stream().filter(line -> line.contains(READY)).limit(1),
                        lines.stream().filter(HostOutputLayout::isError).limit(1))
                .sorted(Comparator.comparingInt(lines::indexOf))
                .map(Post::flatten)
                .toList();
    }

    /// What ran, and all that the hosts said.
    void checkFiles() {
        var files = new Channel(List.of(card)).files();
        softly.assertThat(files.getOrDefault("plan-" + run.digest().brief() + ".txt", ""))
                .as("the plan's file in its thread")
                .contains(plan.steps().stream().map(Step::title).toList())
                .contains(run.digest().hex(), "etcdctl", "systemctl");
        var shown = Post.flatten(String.join("\n", files.values())
                + card.thread().stream().map(Post::text).collect(Collectors.joining("\n")));
        softly.assertThat(eventsOf(RunEvent.Heard.class).stream().flatMap(heard -> heard.lines().stream()))
                .as("the hosts' lines, in the thread or its files")
                .isNotEmpty()
                .allMatch(line -> shown.contains(Post.flatten(line)));
    }

    /// Each halt has a message of its own in the channel.
    void checkHalts() {
        var halts = eventsOf(RunEvent.NeedsPerson.class).size()
                + eventsOf(RunEvent.Stopped.class).size();
        softly.assertThat(channel.fromBot())
                .as("the top-level messages about halts")
                .filteredOn(post -> post.says(run.digest().brief()) && !post.says("Risk:") && !post.says("Resolved"))
                .hasSize(halts);
    }

    private <E extends RunEvent> List<E> eventsOf(Class<E> kind) {
        return entries.stream()
                .map(RunEntry::event)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }
}
