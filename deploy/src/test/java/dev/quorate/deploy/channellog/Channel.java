package dev.quorate.deploy.channellog;

import dev.quorate.core.incident.Incident;
import dev.quorate.core.run.RunProgress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// What a reader finds in a channel: its top-level messages, oldest first, with their threads.
record Channel(List<Post> posts) {
    /// The bot's top-level messages.
    List<Post> fromBot() {
        return posts.stream().filter(Post::isFromBot).toList();
    }

    /// The bot's messages, also those in threads.
    List<Post> allFromBot() {
        return posts.stream().flatMap(Post::withThread).filter(Post::isFromBot).toList();
    }

    Map<String, String> files() {
        var files = new LinkedHashMap<String, String>();
        allFromBot().forEach(post -> files.putAll(post.files()));
        return files;
    }

    /// The first top-level message that names the incident.
    Post alarmOf(Incident incident) {
        return findFirst(incident.id().shortId(), "an alarm");
    }

    /// The first top-level message that names the run.
    Post cardOf(RunProgress run) {
        return findFirst(run.run().toString(), "a card");
    }

    private Post findFirst(String id, String what) {
        return fromBot().stream()
                .filter(post -> post.says(id))
                .findFirst()
                .orElseThrow(() -> new AssertionError("The channel lacks " + what + " that names " + id));
    }
}
