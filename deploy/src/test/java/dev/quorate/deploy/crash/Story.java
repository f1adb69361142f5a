package dev.quorate.deploy.crash;

import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A sequence of bot processes on the same record and cluster, and the violations found in it.
final class Story {
    private final JvmLaunch launch;
    private final StateFolder folder;
    private final FaultPlan faultPlan;
    private final List<String> moments = new ArrayList<>();
    private final List<String> wrongs = new ArrayList<>();
    private final List<List<String>> lives = new ArrayList<>();
    private List<String> changes = List.of();
    private List<RunEntry> found = List.of();
    private String end = "";
    private Duration away = Duration.ZERO;
    private boolean lossy;

    private Story(JvmLaunch launch, StateFolder folder, FaultPlan faultPlan) {
        this.launch = launch;
        this.folder = folder;
        this.faultPlan = faultPlan;
    }

    static Story of(JvmLaunch launch, StateFolder folder, FaultPlan faultPlan)
            throws IOException, InterruptedException {
        var story = new Story(launch, folder, faultPlan);
        for (var blow : faultPlan.blows()) {
            story.life(Optional.of(blow));
        }
        story.life(Optional.empty());
        var aftermath = new CrashAudit(folder, story.end);
        story.wrongs.addAll(aftermath.wrongs());
        story.changes = aftermath.changes();
        return story;
    }

    private void life(Optional<FaultPlan.Blow> blow) throws IOException, InterruptedException {
        try (var bot = new BotProcess(launch, folder, away)) {
            var killed = isKilledIn(bot, blow);
            var now = folder.entries();
            nothingIsLost(now, found.size() + bot.acknowledged());
            away = blow.map(FaultPlan.Blow::away).orElse(Duration.ZERO);
            if (!killed) {
                end = bot.end();
                saysFirst(bot, now);
            }
            lives.add(bot.halts());
            found = now;
        }
    }

    private void nothingIsLost(List<RunEntry> now, long acknowledged) {
        var fewer = now.size() != acknowledged;
        expect(!fewer, now.size() + " events are in the record, " + acknowledged + " were acknowledged");
        var others = now.size() < found.size() || !now.subList(0, found.size()).equals(found);
        expect(!others, "an event of an earlier life is not as it was");
        lossy = lossy || fewer || others;
    }

    private boolean isKilledIn(BotProcess bot, Optional<FaultPlan.Blow> blow) throws IOException, InterruptedException {
        var count = 0;
        for (var halt = bot.next(); halt.isPresent(); halt = bot.next()) {
            count++;
            if (blow.isPresent() && blow.get().halt() == count) {
                moments.add(halt.get());
                if (blow.get().order() != FaultPlan.Order.PARK) {
                    bot.kill();
                    return true;
                }
                bot.say("park");
            } else {
                bot.say(blow.isPresent() && isLate(blow.get(), count + 1) ? "late" : "go");
            }
        }
        expect(blow.isEmpty() || count >= blow.get().halt(), "it ended before its blow, at halt " + count);
        return false;
    }

    private static boolean isLate(FaultPlan.Blow blow, int halt) {
        return blow.order() == FaultPlan.Order.KILL_TOO_EARLY && blow.halt() == halt;
    }

    /// A bot that finds an open run says so before anything else.
    private void saysFirst(BotProcess bot, List<RunEntry> now) {
        var open = !found.isEmpty() && !(found.getLast().event() instanceof RunEvent.Closed);
        if (open) {
            expect(
                    now.size() > found.size() && now.get(found.size()).event() instanceof RunEvent.Recovered,
                    "the first event after the restart is not Recovered");
            expect(
                    bot.told().contains("Quorate was restarted"),
                    "the first words after the restart were: " + bot.told());
        }
    }

    private void expect(boolean holds, String wrong) {
        if (!holds) {
            wrongs.add(wrong);
        }
    }

    FaultPlan fate() {
        return faultPlan;
    }

    /// Returns the halts at which the faults hit.
    List<String> moments() {
        return List.copyOf(moments);
    }

    List<String> firstHalts() {
        return lives.getFirst();
    }

    /// Returns the halts of the last process.
    List<String> lastHalts() {
        return lives.getLast();
    }

    /// Returns the changes made to the cluster, in order.
    List<String> changes() {
        return changes;
    }

    String end() {
        return end;
    }

    /// Returns the first events that the last process wrote.
    String recovery() {
        return lastHalts().stream()
                .filter(halt -> halt.startsWith("after "))
                .map(halt -> halt.split(" ", 3)[2])
                .limit(3)
                .reduce((first, second) -> first + ", " + second)
                .orElse("nothing was open");
    }

    /// Whether an event was acknowledged and is not in the record, or not as it was.
    boolean isLossy() {
        return lossy;
    }

    List<String> wrongs() {
        return List.copyOf(wrongs);
    }
}
