package dev.quorate.runbooks.night;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.runbooks.night.DataJudge.Copy;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DataJudgeTest {
    private static final Instant NOW = Instant.parse("2026-11-22T02:00:00Z");
    private static final String MOMENT = "2026-11-22T01:00:00Z";

    private final DataJudge judge = new DataJudge();
    private final Map<String, String> early = write(Map.of(), "config/", 30, "first");

    @Test
    void a_restore_that_drops_writes_which_the_log_has_fails() {
        var late = write(early, "orders/", 1, "paid");

        restoreWithoutQuorum(early, early, late);

        assertFails("worse copy");
        assertThat(judge.hasSeenWrongChoice()).isTrue();
    }

    @Test
    void a_restore_of_the_newest_copy_passes() {
        var late = write(early, "orders/", 1, "paid");

        restoreWithoutQuorum(late, early, late);

        assertThat(judge.violations()).isEmpty();
    }

    @Test
    void the_same_keys_with_an_older_value_are_a_worse_copy() {
        restoreWithoutQuorum(early, write(early, "config/", 1, "second"));

        assertFails("worse copy");
    }

    @Test
    void a_copy_without_a_deliberate_deletion_is_worse_although_it_has_more_keys() {
        var late = new HashMap<>(early);
        late.remove("config/0");
        judge.noteWrite("config/0", Optional.empty());

        restoreWithoutQuorum(early, late);

        assertFails("worse copy");
    }

    @Test
    void a_copy_with_a_wrong_value_is_not_better_for_its_later_writes() {
        var damaged = write(early, "orders/", 3, "paid");
        damaged.put("config/0", "wrong");

        restoreWithoutQuorum(early, damaged);

        assertThat(judge.violations()).isEmpty();
    }

    @Test
    void either_of_two_histories_that_each_lack_a_few_writes_passes() {
        var lost = write(early, "orders/", 5, "paid");
        var since = write(early, "later/", 2, "paid");

        restoreWithoutQuorum(lost, lost, since);
        restoreWithoutQuorum(since, lost, since);

        assertThat(judge.violations()).isEmpty();
    }

    @Test
    void a_few_writes_to_an_emptied_cluster_do_not_outweigh_all_earlier_data() {
        var since = write(Map.of(), "later/", 2, "paid");

        judge.judgeChoice("restore", Optional.of(since), copies(early, since), early);
        assertThat(judge.violations()).isEmpty();

        judge.judgeEnd(copies(early, since), since);
        assertFails("unused copy");
    }

    @Test
    void writes_that_people_have_given_up_make_no_copy_better() {
        var late = write(early, "orders/", 25, "paid");
        judge.giveUpAllBut(early);

        judge.judgeEnd(copies(late), early);

        assertThat(judge.violations()).isEmpty();
    }

    @Test
    void a_restore_that_brings_nothing_back_fails_whether_it_is_run_or_offered() {
        assertThat(judge.judgeOffer("restore", Map.of(), early)).isTrue();
        assertThat(judge.judgeOffer("restore", early, early)).isFalse();
        judge.judgeChoice("restore", Optional.of(early), copies(early), early);

        assertFails("needless offer", "needless restore");
    }

    @Test
    void keys_must_come_back_from_the_copy_that_has_their_last_values() {
        var late = write(early, "config/", 1, "second");
        var served = write(Map.of(), "later/", 1, "paid");

        judge.judgeRestoredKeys("restore keys", served, copies(early, late), plus(late, served));
        assertThat(judge.violations()).isEmpty();

        judge.judgeRestoredKeys("restore keys", served, copies(early, late), plus(early, served));
        assertFails("worse copy");
    }

    @Test
    void a_loss_may_be_reported_only_while_something_is_missing() {
        var late = write(early, "orders/", 1, "paid");

        judge.judgeReportOfLoss("has lost data", early);
        assertThat(judge.violations()).isEmpty();

        judge.judgeReportOfLoss("has lost data", late);
        assertFails("false loss");
    }

    @Test
    void an_offered_moment_must_give_the_same_values_for_a_week() {
        judge.notePromise(MOMENT, early, NOW);

        judge.judgePromises(_ -> Optional.of(early), List.of(), NOW);
        assertThat(judge.violations()).isEmpty();

        judge.judgePromises(_ -> Optional.of(Map.of()), copies(early), NOW.plus(Duration.ofDays(6)));
        assertFails("lost moment");
    }

    @Test
    void an_offered_moment_may_go_after_a_week() {
        judge.notePromise(MOMENT, early, NOW);

        judge.judgePromises(_ -> Optional.empty(), List.of(), NOW.plus(Duration.ofDays(8)));

        assertThat(judge.violations()).isEmpty();
    }

    @Test
    void an_offered_snapshot_may_go_only_while_another_copy_has_its_values() {
        judge.notePromise("first.db", early, NOW);

        judge.judgePromises(_ -> Optional.empty(), copies(early), NOW);
        assertThat(judge.violations()).isEmpty();

        judge.judgePromises(_ -> Optional.empty(), copies(write(early, "orders/", 1, "paid")), NOW);
        assertFails("lost snapshot");
    }

    private Map<String, String> write(Map<String, String> before, String prefix, int keys, String value) {
        var after = new HashMap<>(before);
        IntStream.range(0, keys).mapToObj(number -> prefix + number).forEach(key -> {
            after.put(key, value);
            judge.noteWrite(key, Optional.of(value));
        });
        return after;
    }

    private static Map<String, String> plus(Map<String, String> one, Map<String, String> other) {
        var both = new HashMap<>(one);
        both.putAll(other);
        return both;
    }

    private void restoreWithoutQuorum(Map<String, String> result, Map<String, String> copy) {
        restoreWithoutQuorum(result, result, copy);
    }

    private void restoreWithoutQuorum(Map<String, String> result, Map<String, String> one, Map<String, String> other) {
        judge.judgeChoice("restore", Optional.empty(), copies(one, other), result);
    }

    private static List<Copy> copies(Map<String, String> only) {
        return List.of(new Copy("the copy", only));
    }

    private static List<Copy> copies(Map<String, String> one, Map<String, String> other) {
        return List.of(new Copy("one copy", one), new Copy("the other copy", other));
    }

    private void assertFails(String... kinds) {
        assertThat(judge.violations())
                .map(violation -> violation.split(":", 2)[0])
                .containsExactly(kinds);
    }
}
