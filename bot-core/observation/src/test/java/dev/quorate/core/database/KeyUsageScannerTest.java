package dev.quorate.core.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.quorate.core.cluster.keys.Usage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// On a snapshot of etcd 3.6.17, in which every value has 100 bytes. `/app/old/1` was written three times, and all was
/// compacted. Then `/app/twice/1` to `40` were written twice, `/app/gone/1` was written and deleted, and `/app/back/1`
/// was written, deleted and written again.
final class KeyUsageScannerTest {
    private record InMemory(ByteBuffer file) implements ByteSource {
        InMemory(byte[] file) {
            this(ByteBuffer.wrap(file));
        }

        @Override
        public long size() {
            return file.capacity();
        }

        @Override
        public ByteBuffer read(long offset, int length) {
            return file.slice((int) offset, length);
        }
    }

    private static byte[] snapshot() throws IOException {
        try (var in = KeyUsageScannerTest.class.getResourceAsStream("/etcd/history-on-3.6.17.db")) {
            return Objects.requireNonNull(in).readAllBytes();
        }
    }

    @Test
    void only_the_newest_change_of_a_key_that_exists_is_live() throws IOException {
        var usage = (Usage.Read) KeyUsageScanner.measure(new InMemory(snapshot()));
        // A change takes some 160 bytes, and a deletion 50.
        assertThat(usage.prefixes())
                .extracting(
                        Usage.Prefix::name,
                        Usage.Prefix::keys,
                        one -> Math.round(one.liveBytes() / 157.0),
                        one -> Math.round(one.historyBytes() / 157.0))
                .containsExactly(
                        tuple("/app/twice/", 40L, 40L, 40L),
                        tuple("/app/back/", 1L, 1L, 1L),
                        tuple("/app/gone/", 0L, 0L, 1L),
                        tuple("/app/old/", 1L, 1L, 0L));
    }

    @Test
    void more_keys_than_fit_into_memory_are_counted_in_shares_with_the_same_result() throws IOException {
        var file = new InMemory(snapshot());
        assertThat(KeyUsageScanner.measure(file, 16)).isEqualTo(KeyUsageScanner.measure(file));
    }

    @Test
    void damage_anywhere_is_an_answer_and_no_exception() throws IOException {
        var random = new SplittableRandom(1);
        var unread = 0;
        for (var round = 0; round < 500; round++) {
            var file = snapshot();
            for (var count = 0; count < 30; count++) {
                file[random.nextInt(file.length)] = (byte) random.nextInt();
            }
            unread += KeyUsageScanner.measure(new InMemory(file)) instanceof Usage.Unread ? 1 : 0;
        }
        assertThat(unread).isPositive();
    }

    private static List<Usage.Prefix> prefixes(List<String> keys) {
        var prefixes = new PrefixTotals();
        keys.forEach(key -> prefixes.add(ByteBuffer.wrap(key.getBytes(UTF_8)), 1, true));
        return prefixes.toList();
    }

    @ParameterizedTest
    @CsvSource({
        "/registry/pods/default/web-0, /registry/pods/",
        "/registry/cert-manager.io/orders/default/a, /registry/cert-manager.io/orders/",
        "/service/leader, /service/",
        "cache:users:17, cache:users:",
        "/tokens/hunter/owner, /tokens/",
        "/apikeys/sk-live-abcdefgh/owner, /apikeys/",
        "/app/Zx81Kq77PwLm/owner, /app/*/",
        "/app/<@everyone>/owner, /app/*/",
        "hunter2, (keys without a prefix)"
    })
    void a_prefix_shows_no_whole_key_and_nothing_that_may_be_a_secret(String key, String prefix) {
        assertThat(prefixes(List.of(key))).extracting(Usage.Prefix::name).containsExactly(prefix);
    }

    @Test
    void the_number_of_prefixes_is_limited_and_every_key_is_counted() {
        var all = prefixes(IntStream.range(0, 100_000)
                .mapToObj(number -> "/a-" + number % 3000 + "/b-" + number + "/key")
                .toList());
        assertThat(all).hasSizeLessThan(25_000);
        assertThat(all.stream().mapToLong(Usage.Prefix::keys).sum()).isEqualTo(100_000);
    }
}
