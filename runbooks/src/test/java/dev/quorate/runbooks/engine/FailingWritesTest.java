package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.FailingStore;
import dev.quorate.runbooks.stage.OutboxBot;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Each write of a replacement fails once, in every way. Nothing is done before it is recorded. A bot that starts on
/// the repaired disk finds out the real state and finishes the run.
@Tag("slow")
final class FailingWritesTest {
    private static final int MORE_ACTS_THAN_THERE_ARE = 100;

    @ParameterizedTest
    @EnumSource
    void whichever_write_fails_nothing_is_done_off_the_record_and_nothing_twice(FailingStore.Manner manner)
            throws Exception {
        var undisturbed = new AtomicReference<List<String>>(List.of());
        var writes = story(Integer.MAX_VALUE, manner, undisturbed);
        assertThat(writes).isGreaterThan(40);
        assertThat(undisturbed.get()).hasSizeGreaterThan(8);
        for (var fatal = 1; fatal <= writes; fatal++) {
            var acts = new AtomicReference<List<String>>(List.of());
            story(fatal, manner, acts);
            assertThat(acts.get()).as("write %d %s", fatal, manner).isEqualTo(undisturbed.get());
        }
    }

    /// Returns the number of writes until the run stalled or finished.
    private static int story(int fatal, FailingStore.Manner manner, AtomicReference<List<String>> acts)
            throws InterruptedException {
        var failing = new AtomicReference<Optional<FailingStore>>(Optional.empty());
        try (var room = new OutboxBot(store -> {
            var made = new FailingStore(store, fatal, manner);
            failing.set(Optional.of(made));
            return made.store();
        })) {
            var store = failing.get().orElseThrow();
            var wrongs = watched(room, store);
            live(room, store);
            room.parks();
            var writes = store.writes();
            dies(room);
            store.repair();
            room.returns();
            room.awaitEmptyInbox();
            live(room, store);
            room.parks();
            assertThat(wrongs).as("write %d %s", fatal, manner).isEmpty();
            assertThat(state(room)).as("write %d %s", fatal, manner).contains(RunState.DONE);
            acts.set(room.cluster.acts().stream()
                    .map(act -> act.split("[ \\[]", 2)[0])
                    .toList());
            return writes;
        }
    }

    /// A handler that was still answering may have started a run, so this waits for that run too. A dead bot's threads
    /// must not write while the next bot runs.
    private static void dies(OutboxBot room) {
        room.dies();
        room.parks();
    }

    private static List<String> watched(OutboxBot room, FailingStore store) {
        var wrongs = new CopyOnWriteArrayList<String>();
        for (var number = 1; number < MORE_ACTS_THAN_THERE_ARE; number++) {
            room.interceptor.beforeAct(number, () -> {
                var last = room.record().getLast();
                if (!(last instanceof RunEvent.Intended)) {
                    wrongs.add("an act after " + last);
                }
                if (store.hasRefusedAnEvent()) {
                    wrongs.add("an act after the record was refused");
                }
            });
        }
        return wrongs;
    }

    /// Sends the remaining commands until the run is done or the store fails.
    private static void live(OutboxBot room, FailingStore store) throws InterruptedException {
        if (state(room).isEmpty()) {
            says(room, "alice", "replace member 10.0.1.2 because it is dead");
            room.await(() -> state(room).isPresent() || store.isBroken());
        }
        if (state(room).filter(RunState.WAITING::equals).isPresent()) {
            says(
                    room,
                    "bob",
                    "approve " + progress(room).orElseThrow().request().digest().brief());
        }
        room.await(() -> state(room).filter(RunState::isOver).isPresent() || store.isBroken());
    }

    /// A chat redelivers a message that was not acknowledged.
    private static void says(OutboxBot room, String who, String text) {
        var incoming = room.said(who, text, IncomingMessage.Addressing.ADDRESSED);
        try {
            room.hears(incoming);
        } catch (StoreException _) {
            hearsAgain(room, incoming);
        }
    }

    private static void hearsAgain(OutboxBot room, IncomingMessage incoming) {
        try {
            room.hears(incoming);
        } catch (StoreException _) {
            // Again not acknowledged. The message is not lost, because the chat still has it.
        }
    }

    private static Optional<RunProgress> progress(OutboxBot room) {
        return room.journal.runs().stream().findFirst().map(run -> RunProgress.of(room.journal.entries(run)));
    }

    private static Optional<RunState> state(OutboxBot room) {
        return progress(room).map(RunProgress::state);
    }
}
