package dev.quorate.store.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RevisionFilesTest {
    private static final ClusterName LAB = new ClusterName("lab");
    private static final Sighting SEEN =
            new Sighting(new ClusterId(-2), 41, 298, Instant.parse("2026-11-22T02:11:40.123Z"));

    @TempDir
    private Path folder;

    @Test
    void the_last_one_is_known_to_the_next_bot() {
        RevisionFiles.inFolder(folder).save(LAB, SEEN);
        var later = new Sighting(SEEN.cluster(), 42, 299, SEEN.at().plusSeconds(1));
        RevisionFiles.inFolder(folder).save(LAB, later);
        assertThat(RevisionFiles.inFolder(folder).last(LAB)).contains(later);
        assertThat(RevisionFiles.inFolder(folder).last(new ClusterName("other")))
                .isEmpty();
    }

    @Test
    void a_file_that_says_something_else_says_nothing() throws IOException {
        var files = RevisionFiles.inFolder(folder);
        files.save(LAB, SEEN);
        Files.writeString(folder.resolve("seen/lab.txt"), "41");
        assertThat(files.last(LAB)).isEmpty();
    }

    /// It is no part of the record, so nobody waits for it.
    @Test
    void a_folder_that_cannot_be_written_keeps_nobody_from_anything() throws IOException {
        Files.writeString(folder.resolve("seen"), "in the way");
        var files = RevisionFiles.inFolder(folder);
        files.save(LAB, SEEN);

        assertThat(files.last(LAB)).contains(SEEN);
        assertThat(RevisionFiles.inFolder(folder).last(LAB)).isEmpty();
    }

    @Test
    void the_highest_revision_outlives_lower_ones_and_a_restart(@TempDir Path own) {
        var name = new ClusterName("prod-eu");
        RevisionFiles.inFolder(own).save(name, SEEN);
        for (var revision = 1; revision <= 2; revision++) {
            RevisionFiles.inFolder(own).save(name, new Sighting(new ClusterId(7), revision, 9, SEEN.at()));
        }

        assertThat(RevisionFiles.inFolder(own).highest(name)).contains(SEEN);
        assertThat(RevisionFiles.inFolder(own).last(name))
                .map(Sighting::revision)
                .contains(2L);
    }
}
