package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.port.KeyRange;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PageRangesTest {
    private static final int KEYS = 200_000;
    private static final int PAGE = 500;

    private final Random random = new Random(1);
    private long counted;
    private int requests;

    /// Answers as etcd does, which counts the whole range of each request.
    private void scan(KeyPattern pattern, IntFunction<String> name) {
        var keys = IntStream.range(0, KEYS).mapToObj(name).sorted().distinct().toList();
        var whole = KeyRange.of(pattern);
        var pages = new PageRanges(whole);
        var read = new ArrayList<String>();
        counted = 0;
        requests = 0;
        for (var next = Optional.of(whole); next.isPresent(); requests++) {
            var asked = next.get();
            var inRange = keys.subList(
                    find(keys, asked.from()), asked.end().equals("\0") ? keys.size() : find(keys, asked.end()));
            var page = RangeResponse.newBuilder().setCount(inRange.size()).setMore(inRange.size() > PAGE);
            inRange.stream().limit(PAGE).forEach(key -> {
                read.add(key);
                page.addKvs(KeyValue.newBuilder().setKey(GrpcKeyValueReader.toBytes(key)));
            });
            counted += inRange.size();
            next = pages.findNext(asked, page.build());
        }
        assertThat(read.equals(keys.stream().filter(pattern::matches).toList()))
                .as("each key is read once")
                .isTrue();
    }

    private static int find(List<String> keys, String key) {
        var at = Collections.binarySearch(keys, key);
        return at < 0 ? -at - 1 : at;
    }

    private String drawBytes(int count) {
        var bytes = new byte[count];
        random.nextBytes(bytes);
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /// Asking for the whole rest each time would count each key 200 times.
    @Test
    void etcd_counts_each_key_only_a_few_times() {
        List<IntFunction<String>> names = List.of(
                number -> "/created/" + (1_000_000_000 + number),
                number -> "/registry/kind" + number % 7 + "/namespace-" + number % 300 + "/"
                        + new UUID(random.nextLong(), 0),
                _ -> drawBytes(12));
        for (var name : names) {
            scan(KeyPattern.ALL, name);

            assertThat(counted).isLessThan(25L * KEYS);
            assertThat(requests).isLessThan(2 * KEYS / PAGE);
        }
    }

    @Test
    void no_key_is_missed_whatever_its_bytes_and_its_length() {
        scan(KeyPattern.ALL, number -> "\0".repeat(number % 300) + drawBytes(2));
        scan(KeyPattern.ALL, number -> "ÿ".repeat(number % 300) + drawBytes(2));
        scan(new KeyPattern("b", true), number -> (char) ('a' + number % 3) + drawBytes(number % 5));
        scan(new KeyPattern("x".repeat(300) + 1, true), number -> "x".repeat(300) + number);
    }
}
