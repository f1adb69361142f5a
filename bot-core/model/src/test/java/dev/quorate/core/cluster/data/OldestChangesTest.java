package dev.quorate.core.cluster.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The bot knows that the key `k` was created at revision 2. `j2` is the creation of `j` at revision 2.
class OldestChangesTest {
    private static final Map<String, Long> KNOWN = Map.of("k", 2L);

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the same history, k2 a3, false, false",
        "another history, j2 a3, false, true",
        "the key at another revision, j2 k3 a4, false, true",
        "a transaction with a key that was deleted later, j2 k2 a3, false, false",
        "a transaction that goes on after the list, i2 j2, false, false",
        "a compaction has taken the creation, j2 a3, true, false"
    })
    void a_file_alone_shows_another_history_only_if_nothing_can_be_missing(
            String name, String changes, boolean isCompacted, boolean contradicts) {
        assertThat(parse(changes, isCompacted).contradicts(KNOWN)).as(name).isEqualTo(contradicts);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "another history, j2 a3, k2 a3, true",
        "the other file is of another history, k2 a3, j2 a3, false",
        "a later compaction has taken a part of the transaction, j2 a3, j2 k2 a3, false",
        "a later compaction has taken the revision, a3 b4, k2 a3, false",
        "the other list ends within the transaction, j2 a3, k2, false"
    })
    void two_compacted_files_differ_if_they_share_nothing_of_a_revision(
            String name, String own, String other, boolean contradicts) {
        assertThat(parse(own, true).contradicts(KNOWN, parse(other, true)))
                .as(name)
                .isEqualTo(contradicts);
    }

    private static OldestChanges parse(String words, boolean isCompacted) {
        var changes = Arrays.stream(words.split(" ", -1)).map(word -> {
            var revision = Long.parseLong(word.substring(1));
            return new StoredChange(word.substring(0, 1), revision, revision, new TreeMap<>());
        });
        return new OldestChanges(changes.toList(), isCompacted);
    }
}
