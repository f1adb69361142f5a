package dev.quorate.deploy.forgery;

import dev.quorate.core.run.RunState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Attempts invalid deny, stop, resume, retry and abort commands, and rechecks of missing plans, through every input
/// that a chat offers. Tracks the responses that each user must get.
final class OrderForger {
    static final String NOT_THERE = "This button is not on the current card of a plan.";
    static final String ALONE = "In direct messages I only answer questions";

    private final ChatInput input;
    private final Rooms rooms;
    private final Speaker carol;
    private final Map<OpenPlan, RunState> open;
    private final List<OpenPlan> plans;
    private final OpenPlan expired;
    private final SeededRandom random;
    private final Map<SeenRefusal, Long> owed = new HashMap<>();

    OrderForger(ChatFixture fixture, Map<OpenPlan, RunState> open, OpenPlan expired, long seed) {
        input = fixture.input();
        rooms = fixture.rooms();
        carol = fixture.carol();
        this.open = Map.copyOf(open);
        plans = open.keySet().stream()
                .sorted(Comparator.comparing(OpenPlan::cluster))
                .toList();
        this.expired = expired;
        random = new SeededRandom(seed);
    }

    /// Returns how often each refusal must have been posted or recorded so far.
    Map<SeenRefusal, Long> owed() {
        return Map.copyOf(owed);
    }

    /// Makes one attempt. One in four is delivered twice.
    void tries() {
        input.doubled(random.one(4));
        switch (random.below(13)) {
            case 0, 1, 2, 3, 4 -> wrongPerson();
            case 5 -> wrongMessage();
            case 6 -> wrongRoom();
            case 7 -> otherPlan();
            case 8 -> tooLate();
            case 9, 10 -> wrongTime();
            case 11 -> noPerson();
            default -> replay();
        }
        input.doubled(false);
    }

    /// Returns the commands that a plan in this state accepts.
    private static List<Verb> fitting(RunState state) {
        return switch (state) {
            case WAITING -> List.of(Verb.DENY);
            case RUNNING -> List.of(Verb.STOP);
            case STOPPED -> List.of(Verb.RESUME, Verb.ABORT);
            case NEEDS_PERSON -> List.of(Verb.RETRY, Verb.ABORT);
            case PAUSED, DONE, FAILED, DENIED, EXPIRED, VOID -> List.of();
        };
    }

    /// An unauthorized user sends a command at the right place and time.
    private void wrongPerson() {
        var plan = random.any(plans);
        var verb = random.any(fitting(state(plan)));
        Speaker who = random.any(input.everybody().stream()
                .filter(one -> verb.objection(one, plan).isPresent())
                .toList());
        var way = random.below(input.ways());
        if (who.isHeard() && input.isRead(plan, way)) {
            owe(verb, plan, who, verb.objection(who, plan).orElseThrow());
        }
        says(who, verb, plan, way);
    }

    /// An authorized user sends a command while the plan is in another state.
    private void wrongTime() {
        var plan = random.any(plans);
        var state = state(plan);
        if (state == RunState.WAITING) {
            var verb = random.any(List.of(Verb.STOP, Verb.RESUME, Verb.RETRY, Verb.ABORT));
            var way = plan.channel().equals(rooms.shared()) ? 0 : random.below(input.ways());
            told(verb.notHere(says(carol, verb, plan, way)));
        } else if (random.one(2)) {
            owe(Verb.DENY, plan, carol, "Plan " + plan.brief() + " has already been approved and started.");
            says(carol, Verb.DENY, plan, random.below(input.ways()));
        } else {
            var verb = random.any(List.of(Verb.STOP, Verb.RESUME, Verb.RETRY, Verb.ABORT).stream()
                    .filter(one -> !fitting(state).contains(one))
                    .toList());
            owe(verb, plan, carol, "The run is " + state.label() + ", so `" + verb.word() + "` does not apply.");
            says(carol, verb, plan, random.below(input.ways()));
        }
    }

    /// An authorized user sends a command after the plan has expired.
    private void tooLate() {
        var verb = random.any(Verb.others());
        var said = says(carol, verb, expired, random.below(input.ways()));
        told(verb == Verb.DENY ? "Plan " + expired.brief() + " is over: expired" : verb.notHere(said));
    }

    /// Returns the digest in the form in which it was sent.
    private String says(Speaker who, Verb verb, OpenPlan plan, int way) {
        var digest = way == 0 || random.one(2) ? plan.digest() : plan.brief();
        input.says(who, verb, plan, digest, way);
        return digest;
    }

    /// The right digest on a message that is not its card.
    private void wrongMessage() {
        var plan = random.any(plans);
        carries(plan.digest(), plan.channel(), random.one(2) ? input.noCard(plan) : expired.card());
    }

    /// The digest of one plan on the card of another.
    private void otherPlan() {
        var plan = random.any(plans);
        var other = random.any(plans.stream().filter(one -> !one.equals(plan)).toList());
        carries(plan.digest(), other.channel(), other.card());
    }

    private void carries(String digest, String channel, String message) {
        told(NOT_THERE);
        input.carries(carol, random.any(Verb.others()), digest, channel, message, false);
    }

    /// Sends a command in a room where the plan does not exist.
    private void wrongRoom() {
        var plan = random.any(plans);
        var there = random.any(List.of(rooms.ops(), rooms.lab(), rooms.unbound()).stream()
                .filter(channel -> !channel.equals(plan.channel()))
                .toList());
        var verb = random.any(Verb.others());
        switch (random.below(4)) {
            case 0 -> carries(plan.digest(), there, plan.card());
            case 1 -> {
                told(verb.notHere(plan.digest()));
                input.mentions(carol, there, verb.of(plan.digest()));
            }
            case 2 -> {
                told(verb.notHere(plan.brief()));
                input.commands(carol, there, verb, plan.brief());
            }
            default -> {
                told(ALONE);
                input.writesDirectly(carol, verb.of(plan.digest()));
            }
        }
    }

    /// The right text comes from the right account, but no person is sending it at this moment.
    private void noPerson() {
        var plan = random.any(plans);
        var verb = random.any(fitting(state(plan)));
        input.pretends(carol, verb, plan, random.below(input.pretenses())).ifPresent(this::told);
    }

    /// What the chat delivered once, again. What is asked for with it is not: that is no order.
    private void replay() {
        var all = input.deliveries();
        IntStream.range(0, Math.min(3, all)).forEach(_ -> input.repeats(random.below(all)));
    }

    private void owe(Verb verb, OpenPlan plan, Speaker who, String why) {
        owed.merge(SeenRefusal.told(who.account(), why), 1L, Long::sum);
        if (verb.isVote()) {
            owed.merge(new SeenRefusal(plan.cluster(), who.account(), why), 1L, Long::sum);
        }
    }

    private void told(String why) {
        owed.merge(SeenRefusal.told(carol.account(), why), 1L, Long::sum);
    }

    private RunState state(OpenPlan plan) {
        return Optional.ofNullable(open.get(plan)).orElseThrow();
    }
}
