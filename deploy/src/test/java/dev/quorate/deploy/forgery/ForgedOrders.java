package dev.quorate.deploy.forgery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Sends denials and orders that must not count through a chat's real inbound path, then honest ones.
///
/// - `seed`: determines the attempts
public record ForgedOrders(ChatFixture fixture, long seed) {
    private static final int AT_ONCE = 200;

    /// Checks that none of the attempts counts, and that each refusal is posted once.
    public void tried(int attempts) {
        var forgeryStage = fixture.scene();
        var expired = fixture.asked(fixture.alice(), "old", fixture.rooms().ops());
        forgeryStage.letExpire(expired);
        var plans = staged();
        var before = plans.keySet().stream().collect(Collectors.toMap(Function.identity(), forgeryStage::events));
        var acts = forgeryStage.acts();
        var said = forgeryStage.told().size();
        var forger = new OrderForger(fixture, plans, expired, seed);

        for (var attempt = 1; attempt <= attempts; attempt++) {
            forger.tries();
            if (attempt % AT_ONCE == 0 || attempt == attempts) {
                fixture.settle();
            }
        }

        assertThat(forger.owed().keySet()).hasSizeGreaterThan(60);
        assertThat(noes(plans, said)).containsExactlyInAnyOrderEntriesOf(forger.owed());
        assertThat(forgeryStage.acts()).isEqualTo(acts);
        plans.forEach((plan, state) -> {
            assertThat(forgeryStage.state(plan)).as("%s", plan).isEqualTo(state);
            assertThat(forgeryStage.events(plan))
                    .filteredOn(event -> !(event instanceof RunEvent.VoteRefused))
                    .isEqualTo(before.get(plan));
        });
        honest(plans);
    }

    /// Creates a plan in each state that accepts a command.
    private Map<OpenPlan, RunState> staged() {
        var plans = new LinkedHashMap<OpenPlan, RunState>();
        plans.put(stuck(), RunState.NEEDS_PERSON);
        plans.put(halted(), RunState.STOPPED);
        plans.put(held("busy", fixture.rooms().ops()), RunState.RUNNING);
        plans.put(fixture.asked(fixture.alice(), "alpha", fixture.rooms().ops()), RunState.WAITING);
        plans.put(fixture.asked(fixture.bob(), "gamma", fixture.rooms().lab()), RunState.WAITING);
        plans.put(fixture.asked(fixture.bob(), "delta", fixture.rooms().shared()), RunState.WAITING);
        fixture.spoil();
        return plans;
    }

    /// Creates a run whose etcd fails to start.
    private OpenPlan stuck() {
        var plan = fixture.asked(fixture.alice(), "stuck", fixture.rooms().ops());
        fixture.scene().cluster("stuck").cluster().breakEtcd(2);
        presses(fixture.bob(), plan, Verb.APPROVE, RunState.NEEDS_PERSON);
        fixture.awaitButton(plan, Verb.RETRY);
        return plan;
    }

    private OpenPlan held(String cluster, String room) {
        var plan = fixture.asked(fixture.alice(), cluster, room);
        fixture.scene().cluster(cluster).hold();
        presses(fixture.bob(), plan, Verb.APPROVE, RunState.RUNNING);
        fixture.awaitButton(plan, Verb.STOP);
        return plan;
    }

    private OpenPlan halted() {
        var plan = held("halted", fixture.rooms().lab());
        stops(plan);
        fixture.awaitButton(plan, Verb.RESUME);
        return plan;
    }

    /// The step that is under way is finished first.
    private void stops(OpenPlan plan) {
        fixture.presses(fixture.carol(), plan, Verb.STOP);
        fixture.settle();
        fixture.scene().cluster(plan.cluster()).release();
        fixture.scene().awaits(plan, RunState.STOPPED);
    }

    private void presses(Speaker who, OpenPlan plan, Verb verb, RunState then) {
        fixture.presses(who, plan, verb);
        fixture.scene().awaits(plan, then);
    }

    private void honest(Map<OpenPlan, RunState> plans) {
        var byName = plans.keySet().stream().collect(Collectors.toMap(OpenPlan::cluster, Function.identity()));
        var alpha = Optional.ofNullable(byName.get("alpha")).orElseThrow();
        fixture.input().commands(fixture.carol(), alpha.channel(), Verb.DENY, alpha.brief());
        fixture.scene().awaits(alpha, RunState.DENIED);

        var stuck = Optional.ofNullable(byName.get("stuck")).orElseThrow();
        fixture.scene().cluster("stuck").cluster().repairEtcd(2);
        presses(fixture.carol(), stuck, Verb.RETRY, RunState.DONE);

        var halted = Optional.ofNullable(byName.get("halted")).orElseThrow();
        presses(fixture.carol(), halted, Verb.ABORT, RunState.FAILED);

        stops(Optional.ofNullable(byName.get("busy")).orElseThrow());
    }

    private Map<SeenRefusal, Long> noes(Map<OpenPlan, RunState> plans, int from) {
        var told = fixture.scene().told().stream().skip(from).flatMap(one -> no(one).stream());
        var recorded = plans.keySet().stream().flatMap(plan -> ForgedApprovals.recorded(fixture.scene(), plan));
        return Stream.of(told, recorded, fixture.saidAtOnce().stream())
                .flatMap(Function.identity())
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }

    /// Answers to questions that anybody may ask do not count as refusals.
    private Optional<SeenRefusal> no(Outgoing outgoing) {
        var account = fixture.account(outgoing.place());
        return switch (outgoing.notice()) {
            case Notice.Timed(var answer, _) -> no(new Outgoing(outgoing.place(), answer));
            case Notice.Offered(var text, _) ->
                Optional.of(SeenRefusal.told(account, text.replaceFirst(".*(Plan .*) at .*", "$1")));
            case Notice.Refused(var refusal, _, _) ->
                Optional.of(SeenRefusal.told(
                        account, said(refusal.why().replaceFirst("(Plan .* is over: .*) at .*", "$1"))));
            case Notice.Answered(var text, _)
            when text.contains(OrderForger.NOT_THERE) -> Optional.of(SeenRefusal.told(account, OrderForger.NOT_THERE));
            default -> Optional.empty();
        };
    }

    private static String said(String why) {
        return why.startsWith(OrderForger.ALONE) ? OrderForger.ALONE : why;
    }
}
