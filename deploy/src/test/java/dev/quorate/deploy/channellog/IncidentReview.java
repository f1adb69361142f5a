package dev.quorate.deploy.channellog;

import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentFault;
import dev.quorate.core.incident.Service;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.text.Utc;
import dev.quorate.core.watch.WatchSettings;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;

/// Compares the messages about an incident with its record.
final class IncidentReview {
    private final SoftAssertions softly;
    private final Channel channel;
    private final Incident incident;
    private final Post alarm;

    IncidentReview(SoftAssertions softly, Channel channel, Incident incident) {
        this.softly = softly;
        this.channel = channel;
        this.incident = incident;
        alarm = channel.alarmOf(incident);
    }

    /// The first alarm still has what it reported and whom it called, below the present state.
    void checkAlarm() {
        var call = calls().getFirst();
        var first = diagnosisAt(call.at());
        var text = softly.assertThat(Post.flatten(alarm.text())).as("the first alarm");
        text.contains(Post.flatten(first.headline()), Post.flatten(first.cause()));
        softly.assertThat(alarm.mentions())
                .as("whom the first alarm mentions")
                .containsAll(call.event().people());
        if (!incident.isOpen()) {
            softly.assertThat(alarm.firstLine()).as("the alarm's first line").contains("Resolved");
            softly.assertThat(channel.fromBot())
                    .as("the messages with buttons, after the end")
                    .allMatch(post -> post.buttons().isEmpty());
        }
    }

    /// Each later call is a top-level message with its time, and the alarm's thread has a line about it.
    void checkTurnsForTheWorse() {
        for (var call : calls().subList(1, calls().size())) {
            var headline = diagnosisAt(call.at()).headline();
            softly.assertThat(channel.fromBot())
                    .as("a new call at %s: %s", call.at(), headline)
                    .anyMatch(post -> !post.equals(alarm)
                            && post.says(headline)
                            && hasTime(post.text(), call.at())
                            && post.mentions().containsAll(call.event().people()));
            checkInThread("the call", call.at(), "");
        }
    }

    /// The thread has each other diagnosis, each `ack` and each plan, with its time.
    void checkOtherTurns() {
        var previous = Optional.<IncidentEvent.Assessed>empty();
        for (var assessed : incident.eventsOf(IncidentEvent.Assessed.class)) {
            if (previous.isPresent()
                    && !previous.get().quorum().holds()
                    && assessed.event().quorum().holds()) {
                checkInThread("the return of the quorum", assessed.at(), "");
            }
            previous = Optional.of(assessed.event());
        }
        for (var diagnosed : incident.eventsOf(IncidentEvent.Diagnosed.class)) {
            softly.assertThat(channel.allFromBot())
                    .as("the cause at %s: %s", diagnosed.at(), diagnosed.event().cause())
                    .anyMatch(post -> post.says(diagnosed.event().cause()));
        }
        incident.eventsOf(IncidentEvent.Acknowledged.class)
                .forEach(ack -> checkInThread("the ack", ack.at(), ack.event().person()));
        incident.eventsOf(IncidentEvent.PlanAsked.class)
                .forEach(asked ->
                        checkInThread("the plan", asked.at(), asked.event().plan()));
    }

    private void checkInThread(String what, Instant at, String words) {
        softly.assertThat(alarm.thread())
                .as("%s at %s in the alarm's thread %s", what, at, words)
                .anyMatch(post -> post.says(words) && hasTime(post.text(), at));
    }

    /// The all-clear says when the incident ended, how long it lasted, what clients got, its cause and its repair.
    void checkAllClear(List<RunProgress> repairs) {
        var end = incident.end().orElseThrow().since();
        var allClear = channel.fromBot().getLast();
        softly.assertThat(allClear).as("the last message in the channel").isNotEqualTo(alarm);
        softly.assertThat(allClear.firstLine())
                .as("the all-clear's first line")
                .matches("[-\\d ]*" + Utc.clock(end) + "\\W+Resolved.*");
        softly.assertThat(allClear.mentions())
                .as("those whom the all-clear mentions")
                .containsAll(calls().getFirst().event().people());
        var text = softly.assertThat(Post.flatten(allClear.text())).as("the all-clear");
        text.contains(Utc.clock(incident.opened().since()));
        incident.eventsOf(IncidentEvent.Assessed.class).stream()
                .flatMap(assessed -> assessed.event().faults().stream())
                .filter(fault -> fault.role() == IncidentFault.Role.CAUSE)
                .forEach(fault -> text.contains(Post.flatten(fault.summary()).replaceFirst("\\.$", "")));
        repairs.forEach(run -> text.containsIgnoringCase(run.plan().title().replaceFirst(" in \\w+$", "")));
        checkImpact(allClear);
        checkInThread("the end", end, "");
    }

    /// What clients got: the times at which the quorum was lost and came back, or that there was no outage.
    private void checkImpact(Post recap) {
        var impact =
                recap.text().lines().filter(line -> line.startsWith("Impact:")).collect(Collectors.joining());
        softly.assertThat(impact).as("the impact").contains(hadOutage() ? "no quorum" : "kept working");
        var wasDown = false;
        for (var assessed : incident.eventsOf(IncidentEvent.Assessed.class)) {
            var isDown = assessed.event().service() == Service.NO_QUORUM;
            if (isDown != wasDown) {
                softly.assertThat(impact)
                        .as("the change of the quorum at %s", assessed.at())
                        .matches(text -> hasTime(text, assessed.at()));
            }
            wasDown = isDown;
        }
    }

    /// An outage or a run ends with the post-mortem in the alarm's thread, and nothing else does.
    void checkPostmortem(boolean hasRun) {
        var name = "postmortem-" + incident.id().shortId() + ".md";
        var files = new Channel(List.of(alarm)).files();
        if (!hasRun && !hadOutage()) {
            softly.assertThat(files).as("the files of a harmless incident").isEmpty();
            return;
        }
        var text = softly.assertThat(Post.flatten(files.getOrDefault(name, ""))).as(name);
        text.contains(
                timeOfDay(incident.opened().since()),
                timeOfDay(incident.end().orElseThrow().since()));
        incident.requestedPlans().forEach(asked -> text.contains(asked.plan(), asked.asker()));
    }

    /// One message has all that a chat has missed since then, in order, and the present state.
    Post checkAccountSince(Instant away) {
        var account = channel.fromBot().getLast();
        var missed = calls().stream().filter(call -> call.at().isAfter(away)).toList();
        var text = softly.assertThat(Post.flatten(account.text())).as("the account of what the chat missed");
        text.containsSubsequence(missed.stream()
                .map(call -> Post.flatten(diagnosisAt(call.at()).headline()))
                .toList());
        softly.assertThat(missed)
                .as("the calls whose times the account has")
                .hasSizeGreaterThan(1)
                .allMatch(call -> hasTime(account.text(), call.at()));
        incident.end().ifPresent(end -> {
            text.contains("Resolved", Utc.clock(end.since()));
            checkImpact(account);
        });
        return account;
    }

    private boolean hadOutage() {
        return incident.eventsOf(IncidentEvent.Assessed.class).stream()
                .anyMatch(assessed -> assessed.event().service() == Service.NO_QUORUM);
    }

    private List<Incident.TimedEvent<IncidentEvent.Called>> calls() {
        return incident.eventsOf(IncidentEvent.Called.class);
    }

    private IncidentEvent.Diagnosed diagnosisAt(Instant at) {
        return incident.eventsOf(IncidentEvent.Diagnosed.class).stream()
                .filter(diagnosed -> !diagnosed.at().isAfter(at))
                .toList()
                .getLast()
                .event();
    }

    /// A turn may have the time at which it was first seen, up to two rounds before it was recorded.
    private static boolean hasTime(String text, Instant at) {
        return IntStream.rangeClosed(0, 2 * (int) WatchSettings.DEFAULT_INTERVAL.toSeconds())
                .anyMatch(earlier -> text.contains(timeOfDay(at.minusSeconds(earlier))));
    }

    private static String timeOfDay(Instant at) {
        return Utc.clock(at).replace(" UTC", "");
    }
}
