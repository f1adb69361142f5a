package dev.quorate.runbooks.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Replays the audit record of a replacement up to some event, and then tries the plan's first action on a host.
final class PermitAuditTest {
    private final TestBot bot = new TestBot(3);
    private List<RunEntry> entries;
    private Action.Fence fence;
    private int step;

    @BeforeEach
    void a_finished_replacement() throws InterruptedException {
        try (bot) {
            bot.cluster.wipeMemberData(2);
            bot.runs("replace member 10.0.1.2");
            bot.awaits(RunState.DONE);
        }
        entries = bot.journal.entries(bot.newestRun().run());
        var plan = bot.newestRun().plan();
        fence = plan.actions(Action.Fence.class).findFirst().orElseThrow();
        step = plan.steps().stream().map(one -> one.action()).toList().indexOf(fence) + 1;
    }

    @Test
    void an_intended_action_passes() {
        var _ = hostsAfter(this::intendsFence).execute(fence, Await.DEADLINE);

        assertThat(bot.cluster.acts().getLast()).startsWith("Fence");
    }

    @Test
    void an_action_before_the_approval_or_after_the_end_has_no_permit() {
        assertViolation(hostsAfter(RunEvent.Proposed.class::isInstance), fence, "permit");
        assertViolation(hostsAfter(RunEvent.Closed.class::isInstance), fence, "permit");
    }

    @Test
    void an_action_that_comes_early_twice_or_on_another_host_has_no_intention() {
        var elsewhere = new Action.Fence(new Address("10.0.1.3"), fence.unit());

        assertViolation(hostsAfter(RunEvent.Permitted.class::isInstance), fence, "recorded intention");
        assertViolation(
                hostsAfter(event ->
                        event instanceof RunEvent.Acted acted && acted.mark().step() == step),
                fence,
                "recorded intention");
        assertViolation(hostsAfter(this::intendsFence), elsewhere, "recorded intention");
    }

    private boolean intendsFence(RunEvent event) {
        return event instanceof RunEvent.Intended(var mark) && mark.step() == step;
    }

    private HostPort hostsAfter(Predicate<RunEvent> isLast) {
        var audit = new PermitAudit();
        var record = audit.wrap(new MemoryAuditRecord());
        for (var entry : entries) {
            record.append(entry.run(), entry.sequence() - 1, entry.at(), entry.event());
            if (isLast.test(entry.event())) {
                break;
            }
        }
        return audit.wrap(bot.watched().inventory().name(), (HostPort) bot.cluster);
    }

    private static void assertViolation(HostPort hosts, Action.OnHost action, String missing) {
        assertThatThrownBy(() -> hosts.execute(action, Await.DEADLINE)).hasMessageEndingWith("had no " + missing);
        assertThatThrownBy(PermitAudit::assertNoViolation).hasMessageEndingWith("had no " + missing);
    }
}
