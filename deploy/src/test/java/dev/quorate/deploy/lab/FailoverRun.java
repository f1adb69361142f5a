package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One run of two bots in which the leader is frozen or killed. It wakes or restarts on schedule, whether or not the
/// other bot has taken over.
final class FailoverRun {
    /// Covers the pauses and a takeover after each: the lease of 10 s plus the longest call.
    private static final Duration HOLDUPS = Duration.ofMinutes(5);
    /// The polling interval; a frozen bot that wakes acts within a few intervals.
    private static final Duration LOOK = Duration.ofMillis(2);

    private final List<CompetingBot> bots;
    private final RunRecord record;
    private final Deque<LeaderFaults.LeaderFault> coming;
    private final List<Held> held = new ArrayList<>();

    /// - `since`: by System.nanoTime
    private record Held(CompetingBot bot, LeaderFaults.LeaderFault fault, long since) {}

    FailoverRun(List<CompetingBot> bots, RunRecord record, LeaderFaults faults) {
        this.bots = List.copyOf(bots);
        this.record = record;
        this.coming = new ArrayDeque<>(faults.all());
    }

    /// Returns the leader, once the others stand by.
    static CompetingBot leader(List<CompetingBot> bots) {
        Await.until(
                "one bot that leads and others that stand by",
                () -> bots.stream().filter(CompetingBot::leads).count() == 1
                        && bots.stream().allMatch(bot -> bot.leads() || bot.standsBy()));
        return bots.stream().filter(CompetingBot::leads).findFirst().orElseThrow();
    }

    /// Plays until the run has come to rest and all bots are back.
    RunState play() throws InterruptedException {
        var began = System.nanoTime();
        while (!rests() || !held.isEmpty()) {
            assertThat(elapsedSince(began)).as("%s", record).isLessThan(HOLDUPS.plus(Await.DEADLINE));
            letBack();
            if (isDue()) {
                var leader = free().filter(CompetingBot::leads).findFirst();
                if (leader.isPresent()) {
                    hold(leader.get(), coming.removeFirst());
                }
            }
            Thread.sleep(LOOK);
        }
        return record.progress().state();
    }

    private static Duration elapsedSince(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    private Stream<CompetingBot> free() {
        return bots.stream().filter(bot -> held.stream().noneMatch(one -> one.bot() == bot));
    }

    private boolean rests() {
        var state = record.progress().state();
        return state.isOver() || state == RunState.NEEDS_PERSON || state == RunState.STOPPED;
    }

    private boolean isDue() {
        return Optional.ofNullable(coming.peekFirst())
                .filter(next -> events() >= next.afterEvents() && !rests())
                .isPresent();
    }

    /// Counts the events since the permit.
    private long events() {
        return record.events(RunEvent.class)
                .dropWhile(event -> !(event instanceof RunEvent.Permitted))
                .filter(event -> !(event instanceof RunEvent.Heard))
                .count();
    }

    private void hold(CompetingBot bot, LeaderFaults.LeaderFault fault) throws InterruptedException {
        switch (fault.kind()) {
            case FROZEN -> bot.freeze();
            case KILLED -> bot.kill();
        }
        held.add(new Held(bot, fault, System.nanoTime()));
    }

    private void letBack() throws InterruptedException {
        for (Iterator<Held> each = held.iterator(); each.hasNext(); ) {
            var one = each.next();
            if (elapsedSince(one.since()).compareTo(one.fault().pause()) >= 0) {
                switch (one.fault().kind()) {
                    case FROZEN -> one.bot().wake();
                    case KILLED -> one.bot().restart();
                }
                each.remove();
            }
        }
    }

    /// Returns how many of the holdups hit the run.
    int met(LeaderFaults faults) {
        return faults.all().size() - coming.size();
    }
}
