package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The response to a removal gets lost. One of the two survivors freezes as soon as the removal is intended, so
/// nothing can be committed, and the removal may still happen long after the call was given up.
@Tag("lab")
@Tag("crashes")
final class LostAnswerLabTest {
    private static final int ATTEMPTS = 5;

    /// Freezing races with the removal, which takes some 50 ms; a removal that won is no lost answer, and
    /// the next attempt is made on new hosts.
    @ParameterizedTest(name = "the leader freezes: {0}")
    @ValueSource(booleans = {false, true})
    void a_removal_whose_answer_got_lost_is_found_out_by_looking_and_made_once(boolean leader, @TempDir Path folder)
            throws InterruptedException, IOException {
        for (var attempt = 1; attempt <= ATTEMPTS; attempt++) {
            if (isLostAndFound(leader, Files.createDirectory(folder.resolve(String.valueOf(attempt))))) {
                return;
            }
        }
        throw new AssertionError("the removal was quicker than the freezing " + ATTEMPTS + " times");
    }

    private static boolean isLostAndFound(boolean leader, Path folder) throws InterruptedException {
        Lab.renew();
        var aftermath = new MembershipAudit();
        try (var bot = LabBot.in(folder, Map.of())) {
            Lab.killSecond();
            var digest = bot.asked();
            try (var record = new RunRecord(bot.store());
                    var freezer = Freezer.of(survivor(leader));
                    var bob = bot.saying("bob", "approve " + digest)) {
                var plan = record.progress().request().plan();
                record.await("Intended of the removal", event -> isOfRemoval(event, plan));
                freezer.freeze();
                if (!isUnknown(record, plan)) {
                    return false;
                }
                Lab.heal();
                assertThat(record.end()).as("%s", record).isEqualTo(RunState.DONE);
                assertThat(bob.end().code()).isZero();
            }
        }
        aftermath.isOneRemovalAndOneAdd();
        return true;
    }

    private static int survivor(boolean leader) {
        var leads = Await.value(
                "a survivor that leads",
                () -> Stream.of(1, 3).filter(Etcd::leads).findFirst());
        var follows = leads == 1 ? 3 : 1;
        return leader ? leads : follows;
    }

    private static boolean isOfRemoval(RunEvent event, Plan plan) {
        return event instanceof RunEvent.Intended(var mark)
                && plan.step(mark.step()).action() instanceof Action.RemoveMember;
    }

    /// Waits for the removal's outcome, and returns whether the bot recorded it as unknown.
    private static boolean isUnknown(RunRecord record, Plan plan) {
        var removal = KillPoint.REMOVE_ACTED;
        var outcome = record.await(
                "an outcome of the removal",
                event -> event instanceof RunEvent.Unknown
                        || event instanceof RunEvent.Failed
                        || removal.is(event, plan));
        assertThat(outcome.event()).isNotInstanceOf(RunEvent.Failed.class);
        return outcome.event() instanceof RunEvent.Unknown;
    }
}
