package dev.quorate.core.changelog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.snapshots.ChangeLogState.Deletion;
import dev.quorate.core.database.LeasedKeys;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Clients write the keys /k/1 to /k/100, and revision 101 deletes them.
final class ReturningKeysTest {
    private final ReturningKeys keys =
            new ReturningKeys(List.of(new Deletion(new ClusterId(1), 100, 101, 100, Instant.EPOCH, 0)), 0);
    private long revision;

    ReturningKeysTest() throws IOException {
        for (var change : Changes.deletion(101, 100)) {
            keys.noteDeleted(change, new LeasedKeys());
        }
        put("/k/", 100, "good");
        delete(100);
    }

    private void delete(int count) throws IOException {
        for (var change : Changes.deletion(++revision, count)) {
            keys.follow(change);
        }
    }

    private void put(String prefix, int count, String value) throws IOException {
        for (var key = 1; key <= count; key++) {
            keys.follow(Changes.put(++revision, prefix + key, value));
        }
    }

    private long undoneUntil() {
        return keys.listDeletions().getFirst().undoneUntil();
    }

    @Test
    void nearly_all_keys_end_the_loss_and_ordinary_life_does_not_reopen_it() throws IOException {
        put("/k/", 97, "good");
        put("/k/", 97, "newer");
        delete(20);

        assertThat(undoneUntil()).isEqualTo(Deletion.STILL_UNDONE);
    }

    @Test
    void other_keys_defaults_and_repeated_writes_make_up_for_nothing() throws IOException {
        put("/other/", 500, "good");
        put("/k/", 100, "a default");
        put("/k/", 100, "a default");
        put("/k/", 96, "good");
        put("/k/", 96, "good");

        assertThat(undoneUntil()).isZero();
    }

    @Test
    void a_second_deletion_begins_a_new_loss() throws IOException {
        put("/k/", 100, "good");
        put("/orders/", 50, "paid");
        var last = revision;
        delete(100);

        assertThat(undoneUntil()).isEqualTo(last);
    }
}
