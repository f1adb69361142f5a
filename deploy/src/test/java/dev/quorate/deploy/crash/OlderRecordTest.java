package dev.quorate.deploy.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.engine.Engine;
import dev.quorate.core.intake.RecordContinuity;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.deploy.kept.KeptCluster;
import dev.quorate.runbooks.stage.TestBot;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A run has finished, and the record is put back to a moment at which it was under way.
@Tag("slow")
final class OlderRecordTest {
    private static final Place ROOM = new Place("console:ops", "t1");

    @TempDir
    Path folder;

    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));

    @ParameterizedTest
    @EnumSource(names = {"REPLACE_DEAD", "RECOVER_LONE_SURVIVOR", "RESTORE_FROM_SNAPSHOT"})
    void the_repaired_cluster_is_not_stopped_and_keeps_its_data(Operation operation) throws Exception {
        var world = new StateFolder(folder, operation).cluster(clock);
        operation.inject(world);
        var whole = finished(operation, world);
        clock.advance(Duration.ofHours(1));
        var cluster = world.simulated();

        for (var last : whole.stream()
                .filter(entry -> entry.event() instanceof RunEvent.Intended)
                .toList()) {
            var copy = whole.subList(0, (int) last.sequence());
            var before = cluster.acts().size();
            try (var bot = new Restarted(copy, world, RecordContinuity.UNKNOWN)) {
                bot.orders("retry");
            }
            try (var bot = new Restarted(copy, world, RecordContinuity.WENT_BACK)) {
                bot.orders("abort");
            }
            // Unmasking a unit that runs changes nothing.
            assertThat(cluster.acts().stream().skip(before))
                    .as("after %s", last.event())
                    .allMatch(act -> act.startsWith("Unmask"));
        }
    }

    private List<RunEntry> finished(Operation operation, KeptCluster cluster) throws InterruptedException {
        try (var bot = new Restarted(List.of(), cluster, RecordContinuity.UNKNOWN)) {
            bot.says("alice", operation.ask() + " because it is time");
            bot.chat.await(Notice.CardShown.class::isInstance, Await.DEADLINE);
            bot.orders("approve " + bot.run().digest().brief() + " on prod-eu");
            assertThat(bot.run().state()).isEqualTo(RunState.DONE);
            return StateFolder.entries(bot.journal);
        }
    }

    private final class Restarted implements AutoCloseable {
        private final MemoryAuditRecord journal = new MemoryAuditRecord();
        private final ScriptedChat chat = new ScriptedChat("console");
        private final Engine engine;

        Restarted(List<RunEntry> record, KeptCluster cluster, RecordContinuity continuity) throws InterruptedException {
            record.forEach(entry -> journal.append(entry.run(), entry.sequence() - 1, entry.at(), entry.event()));
            engine = TestBot.builder(clock, journal.toStore())
                    .clusters(List.of(cluster.watched(List.of(ROOM.room()))))
                    .rule(TestBot.approvals(1))
                    .onCall("alice", "bob")
                    .build();
            engine.connect(List.of(chat));
            engine.recover(continuity);
            if (!record.isEmpty()) {
                chat.await(notice -> isRest(notice) && run().state() != RunState.RUNNING, Await.DEADLINE);
            }
        }

        void says(String who, String text) {
            engine.handle(IncomingMessage.addressed(Account.ofId("unix", who), ROOM, text));
        }

        /// Returns when the order has been refused, or the run rests again.
        void orders(String text) throws InterruptedException {
            var before = run();
            if (!before.state().isOver()) {
                var refusals = refusals();
                says("bob", text);
                chat.await(
                        notice -> isRest(notice)
                                && (refusals() > refusals
                                        || (run().sequence() > before.sequence() + 1
                                                && run().state() != RunState.RUNNING)),
                        Await.DEADLINE);
            }
        }

        private static boolean isRest(Notice notice) {
            return notice instanceof Notice.Refused
                    || (notice instanceof Notice.RunChanged run && run.state() != RunState.RUNNING);
        }

        private long refusals() {
            return chat.told().stream()
                    .filter(told -> told.notice() instanceof Notice.Refused)
                    .count();
        }

        RunProgress run() {
            return RunProgress.of(StateFolder.entries(journal));
        }

        @Override
        public void close() {
            engine.close();
        }
    }
}
