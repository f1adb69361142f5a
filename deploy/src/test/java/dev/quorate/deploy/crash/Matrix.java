package dev.quorate.deploy.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Runs many stories, two at a time, and renders their tables.
final class Matrix implements AutoCloseable {
    private final JvmLaunch launch;
    private final ExecutorService threads = Executors.newFixedThreadPool(2);
    private final List<StoryReport> chapters = new ArrayList<>();

    /// The folder is for what all processes share.
    Matrix(Path folder) throws IOException {
        launch = JvmLaunch.shared(folder);
    }

    /// Runs the undisturbed story first, then the disturbed ones in a random order. None begins after `time`.
    StoryReport of(Operation incident, Path folder, Function<FaultPlans, List<FaultPlan>> chosen, Duration time)
            throws IOException, InterruptedException, ExecutionException {
        var began = System.nanoTime();
        var undisturbed = Story.of(launch, at(folder, "undisturbed", incident), FaultPlan.undisturbed());
        var faultPlans = new ArrayList<>(chosen.apply(new FaultPlans(undisturbed.lastHalts(), incident)));
        Collections.shuffle(faultPlans);
        var since = System.nanoTime();
        var told = new ArrayList<Future<Optional<Story>>>();
        for (var faultPlan : faultPlans) {
            var own = at(folder, "story-" + told.size(), incident);
            told.add(threads.submit(() -> System.nanoTime() - since < time.toNanos()
                    ? Optional.of(Story.of(launch, own, faultPlan))
                    : Optional.<Story>empty()));
        }
        var stories = new ArrayList<Story>();
        for (var story : told) {
            story.get().ifPresent(stories::add);
        }
        var took = Duration.ofNanos(System.nanoTime() - began);
        chapters.add(new StoryReport(incident, undisturbed, stories, took));
        return chapters.getLast();
    }

    private static StateFolder at(Path folder, String name, Operation incident) throws IOException {
        return new StateFolder(Files.createDirectory(folder.resolve(name)), incident);
    }

    /// Returns the summary as the measurements show it, followed by each story.
    String tables() {
        return chapters.stream().map(StoryReport::summary).collect(Collectors.joining("", StoryReport.HEAD, ""))
                + chapters.stream().map(StoryReport::rows).collect(Collectors.joining());
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
