package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests kill -9 on real hosts. One run of each story gives its number of events; the bot is then killed after one of
/// them. `-Dkills.every=1` kills at more than sixty points, which takes half an hour.
@Tag("lab")
@Tag("crashes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class KillMatrixLabTest {
    private static final int EVERY = Integer.getInteger("kills.every", 30);

    @TempDir
    private static Path undisturbed;

    private final List<String> rows = new ArrayList<>();
    private final Map<KillStory, KillStory.Course> courses = new EnumMap<>(KillStory.class);

    Stream<KillMoment> moments() throws IOException, InterruptedException {
        for (var story : KillStory.values()) {
            courses.put(story, story.undisturbed(Files.createDirectory(undisturbed.resolve(story.name()))));
        }
        return courses.entrySet().stream()
                .flatMap(course -> KillMoment.every(
                        EVERY, course.getKey(), course.getValue().events()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("moments")
    void a_bot_that_is_killed_goes_on_when_it_is_back_and_repeats_nothing(KillMoment moment, @TempDir Path folder)
            throws InterruptedException {
        moment.story().begin();
        try (var bot = LabBot.in(folder, Map.of());
                var last = moment.story().approved(bot);
                var record = new RunRecord(bot.store())) {
            var _ = Await.moment(
                    moment + " in " + record,
                    () -> Optional.of(record.entries()).filter(moment::isNow));
            var met = killed(bot, record);
            var said = saysWhereItStood(record, met, Instant.now(), bot);
            if (moment.again()) {
                saysWhereItStood(record, killed(bot, record), Instant.now(), bot);
            }
            assertThat(record.end()).as("%s", record).isEqualTo(RunState.DONE);
            followedToTheEnd(last.end());
            rows.add(row(moment, met, said, record));
        }
        moment.story().endedLike(courses.get(moment.story()));
    }

    /// Kills the bot and returns the last event in its record.
    private static RunEntry killed(LabBot bot, RunRecord record) throws InterruptedException {
        bot.kill();
        return record.entries().getLast();
    }

    /// Restarts the bot and returns how long it took to recover.
    private static Duration saysWhereItStood(RunRecord record, RunEntry last, Instant back, LabBot bot)
            throws InterruptedException {
        bot.restart();
        Await.until("Recovered", () -> record.entries().size() > last.sequence());
        var first = record.entries().get((int) last.sequence());
        assertThat(first.event()).isInstanceOf(RunEvent.Recovered.class);
        return Duration.between(back, first.at());
    }

    /// The restarted bot first tells a user who waited in the chat where the run stood. If the vote had no answer yet,
    /// the user is told to ask again.
    private static void followedToTheEnd(Ended waiting) {
        if (waiting.err().stream().anyMatch(line -> line.contains("restarted before it answered; ask again"))) {
            assertThat(waiting.code()).as("%s", waiting).isEqualTo(3);
            return;
        }
        assertThat(waiting.code()).as("%s", waiting).isZero();
        assertThat(waiting.err()).last().asString().contains("the bot is back");
        assertThat(waiting.json("run").map(line -> line.path("text").asText()))
                .as("%s", waiting)
                .anyMatch(text -> text.contains("Quorate was restarted or reloaded."))
                .last()
                .asString()
                .startsWith("done: ");
    }

    private static String row(KillMoment moment, RunEntry last, Duration said, RunRecord record) {
        var entries = record.entries();
        var how = entries.stream()
                .skip(last.sequence())
                .map(RunEntry::event)
                .filter(event -> !(event instanceof RunEvent.Heard))
                .map(event -> event.getClass().getSimpleName())
                .limit(3)
                .toList();
        var rest = Duration.between(last.at(), entries.getLast().at());
        return "| " + moment + " | " + last.sequence() + " "
                + last.event().getClass().getSimpleName() + " | "
                + said.toMillis() + " ms | " + String.join(", ", how) + " | "
                + record.progress().state().label() + " | " + rest.toSeconds() + " s |";
    }

    @AfterAll
    void writeTheTable() throws IOException {
        var lines = new ArrayList<>(List.of(
                "| killed when the record had | last event in it | start to first word | then | end | death to end |",
                "|---|---|---|---|---|---|"));
        lines.addAll(rows);
        Files.write(Lab.checkout().resolve("deploy/target/lab-kill-matrix.md"), lines);
    }
}
