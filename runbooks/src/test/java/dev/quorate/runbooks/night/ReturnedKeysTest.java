package dev.quorate.runbooks.night;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.rehearsal.SimulatedAdministrator;
import dev.quorate.core.snapshot.ChangeLogSettings;
import dev.quorate.core.snapshot.RetentionPolicy;
import dev.quorate.core.snapshot.SnapshotSchedule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A member with 30 keys is emptied, and somebody writes keys again. The history is another one, so only the values
/// can show what is back.
@Tag("slow")
final class ReturnedKeysTest {
    private static final String LOST = "has lost data";
    private static final String RESTORE = "restore cluster from";

    @ParameterizedTest(name = "with a change log: {0}")
    @ValueSource(booleans = {false, true})
    void the_loss_ends_with_the_last_value(boolean hasLog) {
        try (var stage = emptied(hasLog, 0)) {
            put(stage, 1, 29, "good");
            put(stage, 30, 30, "a default");
            assertThat(ask(stage, "diagnose").text()).contains(LOST, RESTORE);

            put(stage, 30, 30, "good");
            assertThat(ask(stage, "diagnose").text())
                    .startsWith("prod-eu is healthy")
                    .doesNotContain(RESTORE);
            assertThat(ask(stage, "snapshots").text()).doesNotContain("preview " + RESTORE);
        }
    }

    @ParameterizedTest(name = "with a change log: {0}")
    @ValueSource(booleans = {false, true})
    void keys_after_the_last_snapshot_keep_the_loss_open_and_only_the_log_has_them(boolean hasLog) {
        try (var stage = emptied(hasLog, 3)) {
            put(stage, 1, 30, "good");

            var answer = ask(stage, "diagnose").text();
            assertThat(answer).contains(LOST);
            assertThat(answer.contains(RESTORE)).as(answer).isEqualTo(hasLog);
        }
    }

    @ParameterizedTest(name = "with a change log: {0}")
    @ValueSource(booleans = {false, true})
    void the_card_counts_what_a_restore_brings_back_changes_and_removes(boolean hasLog) {
        try (var stage = emptied(hasLog, 3)) {
            put(stage, 1, 5, "good");
            put(stage, 6, 7, "a default");
            put(stage, 101, 104, "new");

            assertThat(ask(stage, "restore cluster from latest because it is empty")
                            .remarks())
                    .contains("This restore brings back " + (hasLog ? 26 : 23) + " keys, changes 2 and removes 4.");
        }
    }

    @Test
    void without_a_quorum_the_answer_from_the_change_log_is_followed_by_the_next_step() {
        try (var stage = emptied(true, 0)) {
            stage.cluster.kill(1);
            var room = new Room(stage);
            room.readUnread();

            room.say("alice", "changes");

            assertThat(room.await(line -> line.text().contains("change log"), Runs.ANSWER))
                    .isPresent();
            assertThat(room.await(line -> line.text().contains(RESTORE), Runs.ANSWER))
                    .hasValueSatisfying(line -> assertThat(line.text()).startsWith("prod-eu is without quorum"));
        }
    }

    /// `later` keys are written after the last snapshot.
    private static DataStage emptied(boolean hasLog, int later) {
        var schedule = new SnapshotSchedule(
                Duration.ofHours(1),
                RetentionPolicy.keepLast(4),
                hasLog ? Optional.of(ChangeLogSettings.DEFAULT) : Optional.empty());
        var lone = new Cluster(1, "3.6.17", false, false, false);
        var stage = new DataStage(new DataNight(1, lone, schedule, true, List.of(), Duration.ZERO));

        write(stage, 1, 30, "good");
        stage.startBot();
        stage.pass(DataStage.MOMENT);
        put(stage, 31, 30 + later, "good");
        stage.cluster.kill(1);
        new SimulatedAdministrator(stage.cluster, stage.clock).deleteData(1);
        stage.cluster.revive(1);
        stage.pass(DataStage.MOMENT);
        return stage;
    }

    private static void write(DataStage stage, int first, int last, String value) {
        IntStream.rangeClosed(first, last)
                .forEach(key -> stage.etcd.write(data -> data.put(List.of("/app/" + key), value)));
    }

    private static void put(DataStage stage, int first, int last, String value) {
        write(stage, first, last, value);
        stage.pass(DataStage.MOMENT);
    }

    private static Line ask(DataStage stage, String words) {
        var room = new Room(stage);
        room.readUnread();
        room.say("alice", words);
        return room.await(line -> room.isAnswer(line, "health", "answer", "plan", "refusal"), Runs.ANSWER)
                .orElseThrow();
    }
}
