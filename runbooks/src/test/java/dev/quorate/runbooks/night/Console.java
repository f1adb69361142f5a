package dev.quorate.runbooks.night;

import java.time.Duration;
import java.util.Optional;

/// The room in which people talk to the bot of a night. Closing it ends the night.
public interface Console extends AutoCloseable {
    /// The cluster's name in the bot's configuration.
    String clusterName();

    /// Types into the room, and does not wait for an answer. Returns the thread in which the bot will answer.
    String say(String person, String words);

    /// Returns the next line that the bot has already posted, and takes no real time. A simulated bot runs only while
    /// the operator listens, so it gets this pause.
    Optional<Line> hearUnread(Duration simulatedPause);

    /// Returns the room's next line, or nothing if none comes in time. Each line is returned once, also across a
    /// restart of the bot.
    Optional<Line> hear(Duration patience);

    @Override
    void close();
}
