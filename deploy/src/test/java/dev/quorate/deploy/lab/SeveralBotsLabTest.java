package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Two real `quorate serve` on one PostgreSQL, real hosts and a real etcd. The leader is held up in the middle of a
/// replacement. `-Dpauses=20 -Dpauses.from=1` plays that many schedules.
@Tag("lab")
@Tag("store")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SeveralBotsLabTest {
    private static final int SCHEDULES = Integer.getInteger("pauses", 1);
    /// The default schedule: the leader is frozen long enough that the other bot leads when it wakes.
    private static final long FIRST = Long.getLong("pauses.from", 12);

    private final List<String> rows = new ArrayList<>();

    static Stream<LeaderFaults> schedules() {
        return LeaderFaults.many(FIRST, SCHEDULES).stream();
    }

    @ParameterizedTest
    @MethodSource("schedules")
    void whoever_leads_may_stand_still_or_die_and_nothing_is_done_twice(LeaderFaults faults, @TempDir Path folder)
            throws InterruptedException {
        Lab.renew();
        var aftermath = new MembershipAudit();
        try (var database = PostgresServer.in(folder);
                var ada = CompetingBot.in(folder, "ada", database);
                var bob = CompetingBot.in(folder, "bob", database)) {
            var bots = List.of(ada, bob);
            var leader = FailoverRun.leader(bots);
            Lab.killSecond();
            var asked = leader.says("alice", "replace member 10.0.1.2 because its disk is gone");
            assertThat(asked.code()).as("%s", asked).isZero();
            try (var record = new RunRecord(database.reading())) {
                var voted = leader.says(
                        "bob", "approve " + asked.only("plan").path("plan").asText());
                assertThat(voted.code()).as("%s", voted).isZero();
                var failover = new FailoverRun(bots, record, faults);
                var end = failover.play();
                oneLeadsAgain(bots);
                isWhole(bots);
                rows.add(row(faults, failover, record, end));
                System.out.println(rows.getLast());
                switch (end) {
                    case DONE -> aftermath.isOneRemovalAndOneAdd();
                    case NEEDS_PERSON, FAILED -> aftermath.isNothingTwice();
                    default -> throw new AssertionError(end + ": " + record);
                }
            }
        }
        nothingWasSetAsideTwice();
    }

    private static void oneLeadsAgain(List<CompetingBot> bots) {
        Await.until(
                "one leader", () -> bots.stream().filter(CompetingBot::leads).count() == 1);
    }

    /// Checks that each bot verifies the record successfully.
    private static void isWhole(List<CompetingBot> bots) throws InterruptedException {
        for (var bot : bots) {
            var verified = bot.verifies();
            assertThat(verified.code()).as("%s", verified).isZero();
        }
    }

    private static void nothingWasSetAsideTwice() throws InterruptedException {
        assertThat(Lab.on(2, "sudo ls /var/lib/etcd2").out())
                .filteredOn(name -> name.startsWith("member.quorate-"))
                .hasSizeLessThanOrEqualTo(1);
    }

    private static String row(LeaderFaults faults, FailoverRun failover, RunRecord record, RunState end) {
        var entries = record.entries();
        var recovered = record.events(RunEvent.Recovered.class).count();
        var took = Duration.between(entries.getFirst().at(), entries.getLast().at());
        return "| " + faults.seed() + " | "
                + String.join(
                        "; ",
                        faults.all().stream()
                                .limit(failover.met(faults))
                                .map(LeaderFaults.LeaderFault::toString)
                                .toList())
                + " | " + recovered + " | " + end.label() + " | " + took.toSeconds() + " s |";
    }

    @AfterAll
    void writeTheTable() throws IOException {
        var lines = new ArrayList<>(
                List.of("| seed | whoever led was | taken up | end | ask to end |", "|---|---|---|---|---|"));
        lines.addAll(rows);
        Files.write(Lab.checkout().resolve("deploy/target/lab-several-bots.md"), lines);
    }
}
