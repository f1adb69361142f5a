package dev.quorate.core.incident;

import com.google.common.collect.Comparators;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.run.RunId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// An event of one incident. The store keeps these as they are, so a record here never changes its components.
public sealed interface IncidentEvent {

    /// - `cluster`: empty if the bot has lost contact with several clusters at once; `rooms` then has one room
    /// - `topic`: what the watch's messages are about, such as `members` or `space`
    /// - `since`: when the fault was first seen
    record Opened(String cluster, String topic, List<String> rooms, Instant since) implements IncidentEvent {
        public Opened {
            rooms = List.copyOf(rooms);
        }
    }

    /// Follows `Opened` if people were called for an incident on the same topic that ended within the last hour.
    /// `count` is 1 for the second incident of such a series.
    record Repeated(int count) implements IncidentEvent {}

    /// What the rooms were told. `cause` is empty if this message names none, and `text` is all of it.
    record Diagnosed(String headline, String cause, String nextStep, String text) implements IncidentEvent {}

    /// The values behind a diagnosis, recorded whenever they change. An incident may have none.
    ///
    /// - `quorum`: has no voters if the members could not be counted
    /// - `since`: when the change was first seen, if that is known. The watch confirms a fault before it records it
    record Assessed(Service service, Quorum quorum, List<IncidentFault> faults, Optional<Instant> since)
            implements IncidentEvent {
        public Assessed {
            faults = List.copyOf(faults);
        }

        /// When this state began. That is never before `earliest`, the start of the state that it ends.
        public Instant findStart(Instant recorded, Instant earliest) {
            return since.map(seen -> Comparators.max(seen, earliest)).orElse(recorded);
        }

        /// Whether they differ at most in the figures of their findings.
        public boolean isLike(Assessed other) {
            return service == other.service && quorum.equals(other.quorum) && keys().equals(other.keys());
        }

        private Set<String> keys() {
            return faults.stream().map(IncidentFault::key).collect(Collectors.toSet());
        }
    }

    /// People were called for a fault that was news to them. `message` is the id of the watch's message.
    record Called(String message, Urgency urgency, List<String> people) implements IncidentEvent {
        public Called {
            people = List.copyOf(people);
        }
    }

    /// People were called again, because nobody had said `ack`.
    record Reminded(String message, List<String> people) implements IncidentEvent {
        public Reminded {
            people = List.copyOf(people);
        }
    }

    /// `note` is what followed `because`, and may be empty.
    record Acknowledged(String person, String account, String note) implements IncidentEvent {}

    /// A plan for the cluster was open during the incident. Its run has the rest.
    record PlanAsked(RunId run, String plan, String title, String asker) implements IncidentEvent {}

    /// A bot started, took the lead or was reloaded, and found the incident open.
    record Continued() implements IncidentEvent {}

    /// `since`: when the fault was first seen to be gone.
    record Closed(Instant since, String state) implements IncidentEvent {}

    /// The fault came back soon after its end.
    record Returned(Instant since) implements IncidentEvent {}
}
