package dev.quorate.chat.mattermost;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.json.ForeignJson;
import org.junit.jupiter.api.Test;

final class WrittenPostsTest {
    /// A retention policy deletes a file without editing its post, which keeps the file's id.
    @Test
    void a_post_whose_file_was_deleted_is_not_as_it_was_written() {
        var posted = ForeignJson.parse("""
            {"id": "p1", "message": "The plan", "file_ids": ["f1"], "metadata": {"files": [{"id": "f1"}]}}
            """);
        var later = ForeignJson.parse("""
            {"id": "p1", "message": "The plan", "file_ids": ["f1"], "metadata": {}}
            """);
        var written = new WrittenPosts();
        written.remember(posted);

        assertThat(written.isAsWritten(posted)).isTrue();
        assertThat(written.isAsWritten(later)).isFalse();
    }
}
