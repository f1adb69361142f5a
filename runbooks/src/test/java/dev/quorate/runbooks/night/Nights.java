package dev.quorate.runbooks.night;

import dev.quorate.core.snapshot.ChangeLogSettings;
import dev.quorate.core.snapshot.RetentionPolicy;
import dev.quorate.core.snapshot.SnapshotSchedule;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One job of `deploy/testbed/nights`. Jobs share a folder, and whoever first makes a night's file in `begun` plays it.
///
/// - `time`: no night begins that would end later, judging by the mean of those before it
/// - `keepsAll`: whether the transcript of a night that passes is kept too
public record Nights(Path folder, long firstSeed, long count, Duration time, boolean keepsAll) {
    /// What `quorate init` writes. `SetupWizardTest` fails if they differ.
    public static final SnapshotSchedule SHIPPED_SNAPSHOTS = new SnapshotSchedule(
            Duration.ofHours(6), new RetentionPolicy(8, 0, 7, 0, 0, 0), Optional.of(ChangeLogSettings.DEFAULT));

    private enum Result {
        KEPT("kept"),
        VIOLATED("FAILED"),
        /// The stage failed, so the night says nothing about the bot.
        BROKEN("broken");

        private final String word;

        Result(String word) {
            this.word = word;
        }
    }

    private record Played(Result result, String summary, String transcript) {}

    /// Reads the arguments that the script passes.
    public static Nights of(String[] arguments) {
        return new Nights(
                Path.of(arguments[0]),
                Long.parseLong(arguments[1]),
                Long.parseLong(arguments[2]),
                Duration.ofMinutes(Long.parseLong(arguments[3])),
                arguments[4].equals("yes"));
    }

    /// `replay` is the command that plays on this kind of stage.
    public void playOn(Function<Night, Stage> stages, String replay) throws IOException {
        var spent = Duration.ZERO;
        var done = 0;
        for (var seed = firstSeed; seed < firstSeed + count && hasTimeAfter(done, spent); seed++) {
            if (claim(seed)) {
                var night = Scenario.draw(seed);
                var began = System.nanoTime();
                var played = switch (night) {
                    case Night one -> play(one, () -> stages.apply(one), stage -> Operator.play(one, stage));
                    case DataNight one -> play(one, () -> new DataStage(one), stage -> DataOperator.play(one, stage));
                };
                report(night, played, Duration.ofNanos(System.nanoTime() - began), replay);
                spent = spent.plusNanos(System.nanoTime() - began);
                done++;
            }
        }
    }

    boolean hasTimeAfter(int nights, Duration spent) {
        return nights == 0 || spent.plus(spent.dividedBy(nights)).compareTo(time) <= 0;
    }

    /// Where a stage may write a log of its own. It is kept with the transcript.
    public Path logOf(Scenario night) {
        return folder.resolve("night-" + night.seed() + ".log");
    }

    private boolean claim(long seed) throws IOException {
        try {
            Files.createFile(folder.resolve("begun").resolve(Long.toString(seed)));
            return true;
        } catch (FileAlreadyExistsException _) {
            return false;
        }
    }

    /// A stage that fails to close breaks a night that has passed, but hides neither a violation nor the transcript.
    private static <S extends Console> Played play(Scenario night, Supplier<S> stages, Function<S, Verdict> operator) {
        var played = new Played(Result.BROKEN, "", night.toString());
        try (var stage = stages.get()) {
            var verdict = operator.apply(stage);
            played = verdict.violations().isEmpty()
                    ? new Played(Result.KEPT, summarize(verdict), verdict.toString())
                    : new Played(Result.VIOLATED, verdict.violations().getFirst(), verdict.toString());
            return played;
        } catch (RuntimeException | AssertionError e) {
            var trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            var transcript = played.transcript() + "\n\n" + trace;
            return played.result() == Result.VIOLATED
                    ? new Played(Result.VIOLATED, played.summary(), transcript)
                    : new Played(Result.BROKEN, e.toString().lines().findFirst().orElse(""), transcript);
        }
    }

    private static String summarize(Verdict verdict) {
        return verdict.events().stream()
                .filter(event -> Stream.of("fault: ", "outcome: ", "ran: ", "commands: ", "called: ")
                        .anyMatch(event::startsWith))
                .collect(Collectors.joining(", "));
    }

    private void report(Scenario night, Played played, Duration took, String replay) throws IOException {
        var text = String.format(
                Locale.ROOT,
                "night %-6d %-6s %s; %s; %d s%n",
                night.seed(),
                played.result().word,
                night.summarize(),
                played.summary(),
                took.toSeconds());
        var transcript = folder.resolve("night-" + night.seed() + ".txt");
        if (keepsAll || played.result() != Result.KEPT) {
            Files.writeString(transcript, played.transcript() + "\n");
        } else {
            Files.deleteIfExists(logOf(night));
        }
        if (played.result() != Result.KEPT) {
            text += "  transcript: " + transcript + "\n  replay it:  " + replay + " --nights 1 --seed " + night.seed()
                    + "\n";
        }
        System.out.print(text);
        Files.writeString(folder.resolve("results"), played.result().word + "\n", StandardOpenOption.APPEND);
    }
}
