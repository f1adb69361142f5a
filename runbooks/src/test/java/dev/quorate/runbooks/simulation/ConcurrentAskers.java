package dev.quorate.runbooks.simulation;

import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.Story;
import java.time.Duration;
import java.util.List;

/// People who do not wait for each other: they ask for things on one cluster at the same time, approve all of it,
/// many at the same moment, and stop, resume, retry and abort what the others have begun.
final class ConcurrentAskers {
    private static final List<String> ON_CALL = List.of("alice", "bob", "carol");
    private static final String BECAUSE = " because it is time";
    private static final int PATIENCE = 14;

    private final World world;
    private final SimulatedPeople people;
    private int orders;

    ConcurrentAskers(World world, SimulatedPeople people) {
        this.world = world;
        this.people = people;
    }

    void ask(Story story, int leading) {
        var ask = story.ask(leading) + BECAUSE;
        people.asks("alice", ask, Duration.ofSeconds(1));
        for (var left = world.odds.upTo(3); left > 0; left--) {
            people.asks(
                    anybody(),
                    rival(story, leading),
                    world.odds.is(0.5) ? world.odds.seconds(1, 20) : world.odds.seconds(1, 300));
        }
        people.asks("carol", ask, world.odds.seconds(300, 900));
        people.asks(anybody(), rival(story, leading), world.odds.seconds(500, 1200));
        for (var left = world.odds.upTo(3); left > 0; left--) {
            people.asks(anybody(), world.odds.is(0.5) ? "status" : "health", world.odds.seconds(1, 1200));
        }
    }

    private String rival(Story story, int leading) {
        var hosts =
                story.size().members() + story.size().proxies() + story.size().spares();
        var number = world.odds.upTo(hosts);
        return switch (world.odds.upTo(5)) {
                    case 1 -> "remove member 10.0.1." + number;
                    case 2 -> "replace member 10.0.1." + number;
                    case 3 -> "add member node" + number + " at 10.0.1." + number;
                    default -> story.ask(leading);
                }
                + BECAUSE;
    }

    private String anybody() {
        return ON_CALL.get(world.odds.upTo(3) - 1);
    }

    void vote(Card card) {
        var plan = card.digest().brief();
        var asker = card.request().asker();
        var rest = card.request().rule().typeClusterName() ? " on prod-eu" + BECAUSE : "";
        for (var other : ON_CALL) {
            if (!other.equals(asker) && world.odds.is(0.9)) {
                people.asks(other, "approve " + plan + rest, world.odds.is(0.5) ? meeting() : soon());
            }
        }
        sometimes(0.3, asker, "approve " + plan + rest);
        sometimes(0.1, anybody(), "approve " + plan);
        sometimes(0.1, anybody(), "approve 00000000" + rest);
        sometimes(0.15, world.odds.is(0.5) ? "dave" : "mallory", "approve " + plan + rest);
        sometimes(0.1, anybody(), "deny " + plan + " because no");
        sometimes(0.05, asker, "withdraw " + plan);
        if (world.odds.is(0.3)) {
            people.asks(anybody(), "approve " + plan + rest, world.odds.seconds(600, 1300));
        }
    }

    private void sometimes(double probability, String who, String text) {
        if (world.odds.is(probability)) {
            people.asks(who, text, soon());
        }
    }

    private Duration soon() {
        return world.odds.seconds(1, 120);
    }

    /// Returns the delay to a shared moment at which all waiting people speak, about whichever plan.
    private Duration meeting() {
        var now = world.time.elapsed().toMillis();
        return Duration.ofMillis((now / 30_000 + 1 + world.odds.upTo(2)) * 30_000 - now);
    }

    void order(Notice.RunChanged run) {
        var order = switch (run.state()) {
            case NEEDS_PERSON -> world.odds.is(0.6) ? "retry" : "abort";
            case STOPPED -> world.odds.is(0.6) ? "resume" : "abort";
            case RUNNING -> world.odds.is(0.25) ? "stop" : "";
            case WAITING, PAUSED, DONE, FAILED, DENIED, EXPIRED, VOID -> "";
        };
        if (!order.isEmpty() && orders < PATIENCE && world.odds.is(0.8)) {
            orders++;
            var when = world.odds.is(0.5) ? world.odds.seconds(0, 5) : world.odds.seconds(1, 60);
            people.asks(anybody(), order + named(run), when);
            if (world.odds.is(0.5)) {
                people.asks(anybody(), crossing(run.state(), order) + named(run), when);
            }
        }
    }

    private String named(Notice.RunChanged run) {
        return world.odds.is(0.3) ? " " + run.plan() : "";
    }

    /// What somebody else says at the same moment.
    private String crossing(RunState state, String order) {
        return world.odds.is(0.5)
                ? order
                : switch (state) {
                    case NEEDS_PERSON -> order.equals("retry") ? "abort" : "retry";
                    case STOPPED -> order.equals("resume") ? "abort" : "resume";
                    case RUNNING, WAITING, PAUSED, DONE, FAILED, DENIED, EXPIRED, VOID -> "abort";
                };
    }
}
