package dev.quorate.core.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.delivery.ScriptedClient.Fate;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/// A chat is down for an hour of virtual time while 50 notices a second are written for ten channels.
public final class Outage {
    private static final int CHANNELS = 10;
    private static final int HOUR = 3_600_000;

    /// In each channel: 5 outbox entries a second, whatever the length of the steps.
    private static final int ENTRIES = 18_000;

    private final VirtualDispatcher post;
    private final int stepSeconds;
    private final int atOnce;

    private Outage(VirtualDispatcher post, int stepSeconds, int atOnce) {
        this.post = post;
        this.stepSeconds = stepSeconds;
        this.atOnce = atOnce;
    }

    /// Uses this store, which has nothing for the chat `chat` yet. Each second's notices are one transaction.
    public static Outage on(Store store, int stepSeconds) {
        return new Outage(new VirtualDispatcher(store), stepSeconds, 5);
    }

    static Outage inMemory(int stepSeconds) {
        return new Outage(new VirtualDispatcher(), stepSeconds, 1);
    }

    /// Checks that all 180,000 outbox entries are delivered within five minutes, once and in order, with one report
    /// for each channel. Returns how long that took after the outage.
    public Duration isCaughtUp() {
        post.chat.script(
                _ -> post.clock.now().isBefore(VirtualDispatcher.START.plusMillis(HOUR)) ? Fate.UNREACHED : Fate.WELL);
        write();
        post.run(Duration.ofMillis(HOUR).plusMinutes(5));
        assertThat(post.outbox.all()).hasSize(CHANNELS * ENTRIES);
        DeliveryAudit.of(post, "the hour");
        for (var channel = 0; channel < CHANNELS; channel++) {
            reads(channel);
        }
        return caughtUp();
    }

    /// Checks the same while the process crashes repeatedly.
    void isCaughtUpByManyProcesses() {
        var calls = new int[1];
        post.chat.script(_ -> post.clock.now().isBefore(VirtualDispatcher.START.plusMillis(HOUR))
                ? Fate.UNREACHED
                : ++calls[0] % 23 == 0 ? Fate.CRASH_AFTER : Fate.WELL);
        write();
        post.run(Duration.ofMillis(HOUR).plusMinutes(15));
        assertThat(post.crashes()).isGreaterThan(2);
        DeliveryAudit.of(post, "the hour with crashes");
    }

    private void reads(int channel) {
        var name = "C0000000" + channel;
        var texts = post.chat.standing().stream()
                .filter(message -> message.channel.equals(name))
                .map(ScriptedClient.Standing::text)
                .toList();
        assertThat(texts.getFirst()).startsWith("card run-" + channel + " done");
        assertThat(texts.stream()
                        .filter(text -> !text.startsWith("file"))
                        .toList()
                        .getLast())
                .isEqualTo("line run-" + channel + " done");
        assertThat(texts)
                .anyMatch(text -> text.matches("I could not reach Chat from 02:11:.. UTC to 03:1.:.. UTC\\. .*"));
        assertThat(texts.stream().filter(text -> text.startsWith("I could not")))
                .hasSize(1);
        var steps = HOUR / 1000 / stepSeconds;
        assertThat(texts.stream().filter(text -> text.startsWith("file")))
                .as("one for all that is late, and none for each step")
                .hasSizeLessThanOrEqualTo(2);
        var headings = headings(name);
        assertThat(headings)
                .as("the last step may have ended so late that people still watch it")
                .hasSizeBetween(steps - 1, steps)
                .isEqualTo(IntStream.rangeClosed(1, headings.size())
                        .mapToObj(step -> "# step " + step)
                        .toList());
        assertThat(texts).containsOnlyOnce("late " + headings.size() + " journals");
    }

    /// Returns the time from the end of the outage to the last message in the chat.
    private Duration caughtUp() {
        var last = post.chat.standing().stream()
                .map(message -> message.at)
                .max(Instant::compareTo)
                .orElseThrow();
        return Duration.between(VirtualDispatcher.START.plusMillis(HOUR), last);
    }

    private List<String> headings(String channel) {
        return post.chat.standing().stream()
                .filter(message ->
                        message.channel.equals(channel) && message.text().endsWith("-late.log"))
                .flatMap(message -> message.file.orElseThrow().lines())
                .filter(line -> line.startsWith("# "))
                .toList();
    }

    private void write() {
        var stories = IntStream.range(0, CHANNELS)
                .mapToObj(number -> Story.of(post, number))
                .toList();
        for (var i = 0; i < ENTRIES; i++) {
            for (var story : stories) {
                entry(story, i, 200L * (i - i % atOnce) + 1, 5 * stepSeconds);
            }
        }
    }

    private static void entry(Story story, int i, long millis, int each) {
        var step = i / each + 1;
        var at = i % each;
        if (at == 0) {
            story.card(millis, i == 0 ? RunState.WAITING : RunState.RUNNING, "c" + i);
        } else if (at == 1) {
            story.step(millis, step, Notice.StepState.STARTED, "line " + story.run() + " begins " + step);
        } else if (i == ENTRIES - 1) {
            story.card(millis, RunState.DONE, "c" + i);
        } else if (i == ENTRIES - 2) {
            story.changed(millis, RunState.DONE, "line " + story.run() + " done");
        } else if (at == each - 1) {
            story.step(millis, step, Notice.StepState.VERIFIED, "line " + story.run() + " proven " + step);
        } else {
            story.heard(millis, step, "journal " + i);
        }
    }
}
