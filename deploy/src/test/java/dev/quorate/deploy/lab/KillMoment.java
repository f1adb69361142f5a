package dev.quorate.deploy.lab;

import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The moment of a kill: as soon as the record has this many events, not counting host output.
///
/// - `again`: the restarted bot is killed too, as soon as it has reported where the run stood
record KillMoment(KillStory story, int events, boolean again) {
    /// Every so many events after the approval; every other one kills twice. A distance of 1 includes the approval.
    static Stream<KillMoment> every(int distance, KillStory story, int events) {
        return IntStream.iterate(
                        story.first() + (distance - 1) * story.stride(),
                        at -> at < events - 1,
                        at -> at + distance * story.stride())
                .mapToObj(at -> new KillMoment(story, at, at % 2 == 0));
    }

    boolean isNow(List<RunEntry> entries) {
        return counted(entries).count() >= events;
    }

    static Stream<RunEvent> counted(List<RunEntry> entries) {
        return entries.stream()
                .map(RunEntry::event)
                .filter(event -> !(event instanceof RunEvent.Heard)
                        && !(event instanceof RunEvent.Spilled)
                        && !(event instanceof RunEvent.Advanced));
    }

    @Override
    public String toString() {
        return story + ", event " + events + (again ? ", twice" : "");
    }
}
