package dev.quorate.core.cluster.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.metrics.Metrics;
import java.util.OptionalLong;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The search for a mass deletion, on histories that give the number of keys for each revision.
class KeyHistoryTest {
    private int counts;

    private KeyHistory read(long revision, long compacted, LongUnaryOperator keys) {
        return KeyHistory.read(KeyCount.of(revision, keys.applyAsLong(revision)), compacted, at -> {
            counts++;
            assertThat(at).isBetween(Math.max(1, compacted), revision);
            return OptionalLong.of(keys.applyAsLong(at));
        });
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 77, 5000, 99_999})
    void the_last_revision_with_the_keys_is_found_however_many_writes_have_followed(long since) {
        var history = read(500_001 + since, 499_990, at -> at <= 500_000 ? 4000 + at % 7 : 1500 + at % 3);

        assertThat(history.fall().orElseThrow().before().revision()).isEqualTo(500_000);
        assertThat(history.fall().orElseThrow().isInBulk()).isTrue();
        assertThat(counts).isLessThan(32);
    }

    @Test
    void a_deletion_in_several_requests_is_traced_back_to_the_first() {
        var history = read(2000, 0, at -> at <= 900 ? 3000 : at <= 903 ? 2800 : at <= 908 ? 1900 : at == 909 ? 400 : 0);

        assertThat(history.fall().orElseThrow().before()).isEqualTo(KeyCount.of(900, 3000));
    }

    @Test
    void a_queue_that_was_worked_off_did_not_go_in_bulk() {
        var history = read(2001, 0, at -> at <= 1001 ? at - 1 : 2001 - at);

        assertThat(history.fall().orElseThrow().isInBulk()).isFalse();
    }

    @Test
    void churn_a_few_keys_and_keys_that_came_back_are_no_fall() {
        assertThat(read(9000, 0, at -> 300 + at % 250).fall()).isEmpty();
        assertThat(read(9000, 0, at -> at < 8990 ? 15 : 0).fall()).isEmpty();
        assertThat(read(9000, 0, at -> at < 8000 ? 900 : at - 8000).fall()).isEmpty();
    }

    @Test
    void a_large_cluster_is_not_searched() {
        read(80_000_000, 79_900_000, _ -> 2_000_000);
        assertThat(counts).isZero();
    }

    @Test
    void a_huge_deletion_is_found_with_few_counts() {
        var history = read(9000, 8000, at -> at < 8700 ? 1_000_000 : 0);

        assertThat(history.fall().orElseThrow().isInBulk()).isTrue();
        assertThat(counts).isEqualTo(1);
    }

    @Test
    void the_metrics_show_an_index_that_is_full_of_deleted_keys() {
        var text = """
            etcd_server_proposals_committed_total 1
            etcd_debugging_mvcc_keys_total 10
            etcd_mvcc_delete_total 900000
            etcd_debugging_mvcc_current_revision 2000000
            etcd_debugging_mvcc_compact_revision \
            """;

        assertThat(Metrics.parse(Scene.AT, text + 0).map(KeyHistory::isTooLargeToSearch))
                .contains(true);
        assertThat(Metrics.parse(Scene.AT, text + 1_990_000).map(KeyHistory::isTooLargeToSearch))
                .contains(false);
    }

    @Test
    void a_compaction_that_the_metrics_did_not_tell_ends_the_search() {
        var history =
                KeyHistory.read(KeyCount.of(9000, 0), 0, at -> at < 8990 ? OptionalLong.empty() : OptionalLong.of(0));

        assertThat(history.fall()).isEmpty();
        assertThat(history.compacted()).isBetween(8900L, 8990L);
    }
}
