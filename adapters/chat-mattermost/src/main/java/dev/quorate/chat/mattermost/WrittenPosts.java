package dev.quorate.chat.mattermost;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.text.Sha256;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// Remembers our latest posts as the server acknowledged them, to recognize an edit by somebody else. The server sets
/// `edit_at` at each change of the text or the files, so an edit shows even after it was taken back.

final class WrittenPosts {
    private static final int MAX_POSTS = 10_000;

    private record Version(long editedAt, String textHash) {
        static Version of(JsonNode post) {
            return new Version(
                    post.path("edit_at").asLong(),
                    Sha256.of(post.path("message").asText()));
        }
    }

    private final SequencedMap<String, Version> versions = new LinkedHashMap<>();

    synchronized void remember(JsonNode post) {
        versions.putLast(post.path("id").asText(), Version.of(post));
        if (versions.size() > MAX_POSTS) {
            versions.pollFirstEntry();
        }
    }

    /// A post from before a restart is ours only if nobody has ever edited it. We write no attachments, and an edit of
    /// ours does not remove those of others. A file that a retention policy has deleted is missing only from
    /// the metadata.
    synchronized boolean isAsWritten(JsonNode post) {
        var written = versions.get(post.path("id").asText());
        var found = Version.of(post);
        return (written == null ? found.editedAt() == 0 : written.equals(found))
                && post.path("delete_at").asLong() == 0
                && post.at("/metadata/files").size() >= post.path("file_ids").size()
                && post.at("/props/attachments").isEmpty();
    }
}
