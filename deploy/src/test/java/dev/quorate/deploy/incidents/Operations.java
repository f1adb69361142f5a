package dev.quorate.deploy.incidents;

import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A process of its own, with the heap that it is given: so many incidents begin in one moment. Prints `figure`s,
/// and a line `wrong` for everything that is not as it should be.
final class Operations {
    /// A phase of the benchmark takes minutes even on a fast machine.
    private static final Duration LONGEST_PHASE = Duration.ofMinutes(12);

    private static final Duration BETWEEN_VOTES = Duration.ofMillis(50);
    private static final int DRILLS = 2;
    private static final int TIMES = 5;
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);
    private static final Duration ACT = Duration.ofMillis(900);

    private final HeapPeak heap = new HeapPeak();
    private final List<Incident> incidents;
    private final BotWithBothChats bot;
    private final Votes votes;
    private final long began = System.nanoTime();

    private Operations(int count, Path record) throws InterruptedException {
        incidents = IntStream.range(0, count + DRILLS).mapToObj(Incident::new).toList();
        bot = new BotWithBothChats(incidents, record, ACT);
        votes = new Votes(bot);
    }

    public static void main(String[] arguments) throws Exception {
        var operations = new Operations(Integer.parseInt(arguments[0]), Path.of(arguments[1]));
        operations.live();
        System.out.println("end");
        Runtime.getRuntime().halt(0);
    }

    private void live() throws Exception {
        bot.fail();
        drill(asked(incidents.subList(0, DRILLS)));
        var proposed = asked(incidents.subList(DRILLS, incidents.size()));
        figure("seconds to the last card", seconds());
        print("calm", votes.all(proposed, BETWEEN_VOTES, votes::press));
        await("all under way", () -> running() == incidents.size());
        bot.letGo();
        print("busy", votes.all(proposed, BETWEEN_VOTES, (incident, run) -> votes.say(incident, run, 2)));
        try (var flood = CommandFlood.begun(bot.slack(), incidents.getFirst().slackRoom())) {
            print("flooded", votes.all(proposed, BETWEEN_VOTES, (incident, run) -> votes.say(incident, run, 3)));
            figure("runs under way after the last vote", running());
            await(
                    "the ends",
                    () -> runs().values().stream().allMatch(run -> run.state().isOver()));
            figure("commands of the flood", flood.typed());
            figure("commands of the flood a second", flood.perSecond());
        }
        figure("seconds to the last end", seconds());
        figure("incidents", incidents.size());
        figure(
                "runs done",
                runs().values().stream()
                        .filter(run -> run.state() == RunState.DONE)
                        .count());
        figure(
                "events",
                runs().values().stream().mapToLong(RunProgress::sequence).sum());
        await("all told", bot::isAllTold);
        figure("seconds to the last word", seconds());
        look();
    }

    /// Asks for a plan for each incident, and waits until all cards can be read and pressed.
    private Map<Incident, RunProgress> asked(List<Incident> some) {
        some.forEach(this::ask);
        await("a plan for each", () -> runs().keySet().containsAll(some));
        var proposed = runs();
        proposed.keySet().retainAll(some);
        await(
                "cards",
                () -> proposed.entrySet().stream().allMatch(one -> votes.canBePressed(one.getKey(), one.getValue())));
        return proposed;
    }

    /// Warms up Java, which takes a second on first use.
    private void drill(Map<Incident, RunProgress> some) throws InterruptedException, ExecutionException {
        votes.all(some, BETWEEN_VOTES, votes::press);
        for (var time = 0; time < TIMES; time++) {
            votes.all(some, BETWEEN_VOTES, (incident, run) -> votes.say(incident, run, 2));
        }
    }

    private void ask(Incident incident) {
        if (incident.isAtSlack()) {
            bot.slack().person(incident.asker().slack()).mentions(incident.slackRoom(), incident.ask());
        } else {
            bot.discord().person(incident.asker().discord()).mentions(incident.discordRoom(), incident.ask());
        }
    }

    private void look() {
        var wrong = new WrongRooms(bot, List.copyOf(runs().values()));
        incidents.forEach(wrong::look);
        figure("lines of hosts", bot.linesSaid());
        figure("bodies in rooms", wrong.bodies());
        figure("megabytes of heap after a collection, at most", heap.megabytes());
        wrong.wrong().forEach(line -> System.out.println("wrong " + line));
        bot.slack().violations().forEach(line -> System.out.println("wrong Slack: " + line));
        bot.discord().violations().forEach(line -> System.out.println("wrong Discord: " + line));
    }

    private long running() {
        return runs().values().stream()
                .filter(run -> run.state() == RunState.RUNNING)
                .count();
    }

    /// Polls only occasionally, because constant queries of the record would add load.
    private static void await(String sign, BooleanSupplier seen) {
        Await.untilAfter(LONGEST_PHASE, sign, () -> {
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
            return seen.getAsBoolean();
        });
    }

    private Map<Incident, RunProgress> runs() {
        Map<String, RunProgress> byName = bot.runs().stream()
                .collect(Collectors.toMap(
                        run -> run.request().plan().ask().cluster().value(), run -> run));
        var ordered = new LinkedHashMap<Incident, RunProgress>();
        incidents.forEach(incident -> {
            var run = byName.get(incident.name());
            if (run != null) {
                ordered.put(incident, run);
            }
        });
        return ordered;
    }

    private static void print(String when, Latencies latencies) {
        figure(when + ", votes", latencies.millis().size());
        figure(when + ", median", latencies.median());
        figure(when + ", p99", latencies.p99());
        figure(when + ", worst", latencies.worst());
    }

    private long seconds() {
        return (System.nanoTime() - began) / 1_000_000_000;
    }

    private static void figure(String name, long value) {
        System.out.println("figure " + name + "=" + value);
    }
}
