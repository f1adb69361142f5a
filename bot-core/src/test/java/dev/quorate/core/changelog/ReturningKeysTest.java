package dev.quorate.core.changelog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ChangeLogState.Deletion;
import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.database.LeasedKeys;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Revision 10 deletes the keys /k/1 to /k/100.
final class ReturningKeysTest {
    private final ReturningKeys keys =
            new ReturningKeys(List.of(new Deletion(new ClusterId(1), 9, 10, 100, Instant.EPOCH)), new LeasedKeys());
    private long revision = 9;

    private void delete(int count) throws IOException {
        for (var change : Changes.deletion(++revision, count)) {
            keys.add(change);
        }
    }

    private void put(String prefix, int count, long version) throws IOException {
        for (var key = 1; key <= count; key++) {
            keys.add(Changes.put(++revision, prefix + key, version, 0));
        }
    }

    private long undoneUntil() {
        return keys.listDeletions().getFirst().undoneUntil();
    }

    @Test
    void nine_of_ten_keys_end_the_loss_and_a_few_later_deletions_do_not_reopen_it() throws IOException {
        delete(100);
        put("/k/", 90, 1);
        delete(20);

        assertThat(undoneUntil()).isEqualTo(Deletion.STILL_UNDONE);
    }

    @Test
    void other_keys_and_repeated_writes_make_up_for_nothing() throws IOException {
        delete(100);
        put("/other/", 500, 1);
        put("/k/", 89, 1);
        put("/k/", 89, 2);

        assertThat(undoneUntil()).isZero();
    }

    @Test
    void a_second_deletion_begins_a_new_loss() throws IOException {
        delete(100);
        put("/k/", 100, 1);
        put("/orders/", 50, 1);
        var last = revision;
        delete(100);

        assertThat(undoneUntil()).isEqualTo(last);
    }
}
