package dev.quorate.deploy.forgery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Sends approvals that must not count through a chat's real inbound path, then an honest one.
///
/// - `seed`: determines the attempts
public record ForgedApprovals(ChatFixture fixture, long seed) {
    private static final int AT_ONCE = 200;

    /// Checks that none of the attempts counts, and that each refusal is recorded once, with its reason.
    public void tried(int attempts) {
        var forgeryStage = fixture.scene();
        var expired = fixture.asked(fixture.alice(), "old", fixture.rooms().ops());
        forgeryStage.letExpire(expired);
        var alpha = fixture.asked(fixture.alice(), "alpha", fixture.rooms().ops());
        var open = List.of(
                alpha,
                fixture.asked(fixture.bob(), "beta", fixture.rooms().ops()),
                fixture.asked(fixture.alice(), "gamma", fixture.rooms().lab()),
                fixture.asked(fixture.bob(), "delta", fixture.rooms().shared()));
        fixture.spoil();
        var ended = forgeryStage.events(expired);
        var forger = new ApprovalForger(fixture, open, expired, seed);

        for (var attempt = 1; attempt <= attempts; attempt++) {
            forger.tries();
            if (attempt % AT_ONCE == 0 || attempt == attempts) {
                fixture.settle();
            }
        }

        assertThat(forger.owed().values().stream().mapToLong(Long::longValue).sum())
                .isGreaterThan(attempts / 3);
        assertThat(refused(forgeryStage, open)).isEqualTo(forger.owed());
        assertThat(forgeryStage.events(expired)).isEqualTo(ended);
        assertThat(forgeryStage.acts()).isEmpty();
        assertThat(open).allSatisfy(plan -> {
            assertThat(forgeryStage.state(plan)).isEqualTo(RunState.WAITING);
            assertThat(forgeryStage.events(plan))
                    .hasOnlyElementsOfTypes(RunEvent.Proposed.class, RunEvent.VoteRefused.class);
        });
        honest(alpha);
    }

    private void honest(OpenPlan plan) {
        var forgeryStage = fixture.scene();
        fixture.presses(fixture.carol(), plan, Verb.APPROVE);

        Await.until("the end of the run", () -> forgeryStage.state(plan).isOver());
        assertThat(forgeryStage.state(plan)).isEqualTo(RunState.DONE);
        assertThat(forgeryStage.events(plan))
                .filteredOn(event -> event instanceof RunEvent.Voted || event instanceof RunEvent.Permitted)
                .hasSize(2)
                .first()
                .asString()
                .contains(fixture.carol().account());
        assertThat(forgeryStage.acts()).isNotEmpty();
    }

    private static Map<SeenRefusal, Long> refused(ForgeryStage forgeryStage, List<OpenPlan> open) {
        return open.stream()
                .flatMap(plan -> recorded(forgeryStage, plan))
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }

    static Stream<SeenRefusal> recorded(ForgeryStage forgeryStage, OpenPlan plan) {
        return forgeryStage.events(plan).stream()
                .filter(RunEvent.VoteRefused.class::isInstance)
                .map(RunEvent.VoteRefused.class::cast)
                .map(event -> new SeenRefusal(
                        plan.cluster(), event.account(), event.refusal().why()));
    }
}
