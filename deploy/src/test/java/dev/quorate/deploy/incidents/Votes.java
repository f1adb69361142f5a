package dev.quorate.deploy.incidents;

import dev.quorate.chat.discord.api.MessageRef;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.testing.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/// People who decide, many at once, and how long each waits for the acknowledgement, as the chat measures it.
record Votes(BotWithBothChats bot) {
    /// A user's action on a run; returns the latencies that the chat measured.
    interface Cast {
        List<Long> of(Incident incident, RunProgress run);
    }

    /// Casts one vote every `between`, without waiting for earlier ones: people do not wait for each other.
    Latencies all(Map<Incident, RunProgress> runs, Duration between, Cast cast)
            throws InterruptedException, ExecutionException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var asked = new ArrayList<Future<List<Long>>>();
            var next = System.nanoTime();
            for (var run : runs.entrySet()) {
                var at = next;
                Await.until("the next vote", () -> System.nanoTime() >= at);
                asked.add(threads.submit(() -> cast.of(run.getKey(), run.getValue())));
                next += between.toNanos();
            }
            var nanos = new ArrayList<Long>();
            for (var one : asked) {
                nanos.addAll(one.get());
            }
            return Latencies.of(nanos);
        }
    }

    /// Votes with the card's button; in Discord it opens a form.
    List<Long> press(Incident incident, RunProgress run) {
        var voter = incident.engineer(1);
        var digest = run.request().digest().hex();
        if (incident.isAtSlack()) {
            var pressed =
                    bot.slack().person(voter.slack()).clicks(incident.slackRoom(), card(incident, run), "approve");
            return List.of(acknowledged(pressed::acknowledgedAfterNanos));
        }
        var person = bot.discord().person(voter.discord());
        var pressed = person.clicks(incident.discordRoom(), card(incident, run), "approve:" + digest);
        var opened = acknowledged(pressed::answeredAfterNanos);
        var sent = person.submits(pressed, Map.of());
        return List.of(opened, acknowledged(sent::answeredAfterNanos));
    }

    /// Votes by command on a run that is under way. The vote is too late, and the run's rooms are notified.
    List<Long> say(Incident incident, RunProgress run, int beside) {
        var voter = incident.engineer(beside);
        var brief = run.request().digest().brief();
        return List.of(
                incident.isAtSlack()
                        ? acknowledged(
                                bot.slack().person(voter.slack()).commands(incident.slackRoom(), "approve " + brief)
                                        ::acknowledgedAfterNanos)
                        : acknowledged(
                                bot.discord()
                                                .person(voter.discord())
                                                .commands(incident.discordRoom(), "quorate approve", "plan", brief)
                                        ::answeredAfterNanos));
    }

    boolean canBePressed(Incident incident, RunProgress run) {
        var chat = incident.isAtSlack() ? "slack" : "discord";
        return bot.metadata(chat, "card/" + run.run()).isPresent() && bot.showsWhole(run, incident.isAtSlack());
    }

    private String card(Incident incident, RunProgress run) {
        var posted = bot.metadata(incident.isAtSlack() ? "slack" : "discord", "card/" + run.run())
                .orElseThrow();
        return incident.isAtSlack() ? posted : MessageRef.parse(posted).id();
    }

    private static long acknowledged(Supplier<Optional<Long>> after) {
        Await.until("an acknowledgement", () -> after.get().isPresent());
        return after.get().orElseThrow();
    }
}
