package dev.quorate.runbooks.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.changelog.ChangeLogFile;
import dev.quorate.core.changelog.ChangeLogFolder;
import dev.quorate.core.changelog.ChangeLogListing;
import dev.quorate.core.changelog.ChangeSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A cluster that is written to for hours, so that its log is merged on the bot's disk and off-site.
@Tag("slow")
final class AgingLogTest {
    private final List<Moment> moments = new ArrayList<>();

    /// Every copy that the off-site storage has ever had.
    private final Map<String, byte[]> everCopied = new HashMap<>();

    private RecordingBot bot;

    private record Moment(Instant at, ModelData data) {}

    @BeforeEach
    void start(@TempDir Path home) {
        bot = new RecordingBot(home, 100);
        bot.logCopies.afterChange = () -> {
            everCopied.putAll(bot.logCopies.copies);
            var stored = toListing(bot.logCopies.copies.keySet());
            assertThat(toListing(everCopied.keySet()).sizes().keySet())
                    .as("the copies never lose a change")
                    .filteredOn(ChangeLogFile::hasChanges)
                    .allMatch(stored::hasAllOf);
        };
        bot.etcd.data = bot.etcd.data.put(List.of("/first"), "");
        pause(5, Duration.ofSeconds(3));
    }

    @AfterEach
    void stop() {
        bot.close();
    }

    private static ChangeLogListing toListing(Set<String> names) {
        return ChangeLogListing.of(names.stream()
                .collect(Collectors.toMap(name -> ChangeLogFile.parse(name).orElseThrow(), _ -> 0L)));
    }

    private void pause(int times, Duration each) {
        for (var round = 0; round < times; round++) {
            bot.after(each);
        }
    }

    /// Each write gets a file of its own.
    private void write(int files) {
        for (var file = 0; file < files; file++) {
            bot.etcd.data = bot.etcd.data.put(List.of("/key/" + file % 7), "value " + moments.size());
            bot.after(Duration.ofSeconds(1));
            moments.add(new Moment(bot.clock.now().plusSeconds(1), bot.etcd.data));
            bot.after(Duration.ofSeconds(30));
            if (!bot.logCopies.refusesCopies) {
                assertThat(toListing(bot.logCopies.copies.keySet()).sizes().keySet())
                        .as("the change is off-site at once")
                        .anyMatch(copy -> copy.last() == bot.etcd.data.revision);
            }
        }
    }

    private ChangeLogFolder folder() {
        return new ChangeLogFolder(bot.etcd.folder.path().resolve("changes"));
    }

    private void assertRestores(int... numbers) {
        for (var number : numbers) {
            var moment = moments.get(number);
            assertThat(bot.obtain(moment.at().toString()).readValues("/"))
                    .as("moment %d", number)
                    .isEqualTo(moment.data().readValues("/"));
        }
    }

    /// Leaves off-site what a bot that does not merge would have copied.
    private void unmergeCopies() {
        bot.logCopies.afterChange = () -> {};
        bot.logCopies.copies.putAll(everCopied);
        bot.logCopies
                .copies
                .keySet()
                .removeIf(name -> ChangeLogFile.parse(name)
                        .filter(file -> file.last() > file.first())
                        .isPresent());
    }

    @Test
    void merging_changes_no_answer_and_leaves_few_files_in_both_places() throws IOException {
        write(60);
        var from = moments.get(20).at();
        var to = moments.get(40).at();
        var unmerged = bot.summarize(from, to);

        write(200);
        pause(30, Duration.ofMinutes(1));

        assertThat(folder().list()).hasSizeLessThan(50);
        assertThat(bot.logCopies.copies).hasSize(folder().list().size());
        assertThat(bot.summarize(from, to).slices()).isEqualTo(unmerged.slices());
        assertThat(bot.summarize(from, to).prefixes()).isEqualTo(unmerged.prefixes());
        assertRestores(0, 59, 130, 259);
        bot.reinstall();
        assertRestores(0, 59, 130, 259);
    }

    @Test
    void unmerged_copies_restore_and_a_first_start_merges_both_places() throws IOException {
        write(450);
        bot.close();
        unmergeCopies();
        folder().deleteAll();
        for (var copy : bot.logCopies.copies.entrySet()) {
            Files.write(folder().path().resolve(copy.getKey()), copy.getValue());
        }

        bot.logCopies.uploads.clear();
        bot.restart();
        assertRestores(3, 300);
        write(60);
        pause(30, Duration.ofMinutes(1));

        assertThat(folder().list()).hasSizeLessThan(130);
        assertThat(bot.logCopies.copies).hasSize(folder().list().size());
        assertThat(bot.logCopies.uploads).doesNotHaveDuplicates();
        assertRestores(4, 301, 509);
        assertThat(bot.room).isEmpty();

        unmergeCopies();
        bot.reinstall();
        assertRestores(5, 302, 508);
    }

    @Test
    void a_damaged_merged_copy_is_replaced_by_its_parts_where_the_bucket_has_kept_them() {
        bot.logCopies.refusesDeletions = true;
        write(150);
        bot.logCopies.afterChange = () -> {};
        bot.logCopies.copies.replaceAll((name, bytes) -> ChangeLogFile.parse(name)
                        .filter(file -> file.last() > file.first())
                        .isPresent()
                ? new byte[1]
                : bytes);

        bot.reinstall();

        assertRestores(50);
    }

    /// Returns a merged file of which only the first 60 changes are off-site.
    private Path mergeWhileCopiesAreRefused() throws IOException {
        write(60);
        bot.logCopies.refusesCopies = true;
        write(90);
        return folder().pathOf(folder().list().keySet().stream()
                .filter(file -> file.last() - file.first() > 60)
                .findFirst()
                .orElseThrow());
    }

    private void catchUpAndReinstall() {
        bot.logCopies.refusesCopies = false;
        pause(30, Duration.ofMinutes(1));
        bot.reinstall();
    }

    @Test
    void files_that_are_merged_before_they_are_copied_restore_from_off_site() throws IOException {
        mergeWhileCopiesAreRefused();

        catchUpAndReinstall();

        assertRestores(0, 59, 60, 100, 149);
    }

    @Test
    void a_merged_file_that_is_damaged_before_it_is_copied_does_not_replace_its_parts() throws IOException {
        var merged = mergeWhileCopiesAreRefused();
        var bytes = Files.readAllBytes(merged);
        bytes[bytes.length / 10] ^= 1;
        Files.write(merged, bytes);

        catchUpAndReinstall();

        assertRestores(0, 58);
    }

    @ParameterizedTest
    @ValueSource(ints = {30, -30})
    void a_clock_that_is_wrong_for_a_minute_deletes_nothing_and_misleads_no_restore(int days) throws IOException {
        write(150);
        bot.clock.set(Duration.ofDays(days));
        write(2);
        bot.clock.set(Duration.ofDays(-days));
        write(150);

        assertThat(folder().list()).hasSizeLessThan(130);
        assertRestores(0, 100, 149, 152, 200, 301);
        bot.reinstall();
        assertRestores(1, 148, 153);
    }

    @ParameterizedTest
    @ValueSource(ints = {30, -30})
    void changes_lists_what_was_logged_while_the_clock_was_wrong(int days) throws IOException {
        write(3);
        bot.clock.set(Duration.ofDays(days));
        write(2);
        bot.clock.set(Duration.ofDays(-days));
        write(1);

        var now = bot.clock.now();
        assertThat(bot.summarize(now.minus(Duration.ofDays(1)), now).prefixes())
                .filteredOn(prefix -> prefix.name().startsWith("/key"))
                .extracting(ChangeSummary.Prefix::written)
                .containsExactly(6L);
    }

    @Test
    void the_recorder_gets_one_round_to_catch_up_after_a_pause_of_the_whole_bot() {
        write(1);
        bot.etcd.isSlow = true;
        bot.after(Duration.ofSeconds(1));
        bot.after(Duration.ofSeconds(70));
        assertThat(bot.room).isEmpty();

        bot.after(Duration.ofSeconds(1));
        assertThat(bot.room).singleElement().asString().contains("more slowly than clients write");
    }
}
