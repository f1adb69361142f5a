package dev.quorate.core.changelog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.port.KeyChange;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MassDeletionFinderTest {
    private final MassDeletionFinder finder = new MassDeletionFinder();
    private Instant now = Instant.parse("2026-12-30T03:00:00Z");
    private long revision = 1;

    private void create() {
        add(List.of(Changes.put(++revision, "/new", 1, 0)));
    }

    private void delete(int keys) {
        add(Changes.deletion(++revision, keys));
    }

    private void add(List<KeyChange> changes) {
        now = now.plusMillis(10);
        changes.forEach(change -> finder.add(change, KeyValueFields.of(change.stored()), now));
    }

    private void runQueue(int items) {
        for (var item = 0; item < items; item++) {
            create();
            delete(1);
        }
    }

    @Test
    void a_queue_and_a_slow_cleanup_are_no_mass_deletion() {
        runQueue(5000);
        for (var key = 0; key < 500; key++) {
            now = now.plusSeconds(3);
            delete(1);
        }

        assertThat(finder.listLargest()).isEmpty();
    }

    @Test
    void a_deleted_range_amid_a_queue_begins_at_its_own_revision() {
        runQueue(500);
        var before = revision;
        delete(300);
        runQueue(500);

        assertThat(finder.listLargest())
                .extracting(MassDeletionFinder.Found::before)
                .containsExactly(before);
    }

    @Test
    void several_ranges_of_one_script_begin_with_the_first_however_small() {
        create();
        var before = revision;
        delete(4);
        create();
        delete(300);

        assertThat(finder.listLargest())
                .extracting(MassDeletionFinder.Found::before)
                .containsExactly(before);
    }

    @Test
    void keys_that_go_one_by_one_while_a_writer_creates_others_begin_with_the_first_key() {
        create();
        var before = revision;
        delete(1);
        create();
        create();
        for (var key = 0; key < 600; key++) {
            delete(1);
            if (key % 3 == 0) {
                create();
            }
        }

        assertThat(finder.listLargest())
                .extracting(MassDeletionFinder.Found::before)
                .containsExactly(before);
    }

    @Test
    void a_deletion_minutes_after_a_larger_one_is_found_by_itself() {
        delete(10_000);
        now = now.plusSeconds(300);
        delete(50);

        assertThat(finder.listLargest())
                .extracting(MassDeletionFinder.Found::keys)
                .containsExactly(10_000L, 50L);
    }
}
