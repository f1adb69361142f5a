package dev.quorate.core.cluster.past;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.keys.KeyFall;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.remedy.Cure;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A cluster's recent history, as the watch keeps it: each member's figures, events, and the disks. All have the
/// oldest first. `hosts` has what was last read of each member that has been down since. `advice` is the
/// next step that people were last told.
@Copyable
public record Past(
        Map<Address, Course> members,
        List<Event> events,
        Optional<Deletion> deletion,
        List<DiskReading> disks,
        Map<Address, HostReading> hosts,
        Optional<GivenAdvice> advice)
        implements PastBuilder.With {
    public static final Past NONE =
            new Past(Map.of(), List.of(), Optional.empty(), List.of(), Map.of(), Optional.empty());

    public Past {
        members = Map.copyOf(members);
        events = List.copyOf(events);
        disks = List.copyOf(disks);
        hosts = Map.copyOf(hosts);
    }

    /// The first cure of the finding with this code and subject. `doneSince` has the end of each plan that has been
    /// done since, by its title.
    public record GivenAdvice(String code, String subject, Cure cure, Instant at, Map<String, Instant> doneSince) {
        public GivenAdvice {
            doneSince = Map.copyOf(doneSince);
        }
    }

    /// A disk of a member, as a check of the hosts has found it.
    public record DiskReading(Instant at, Address host, String mountPoint, long freeBytes, int usedPercent) {}

    /// The facts of a host whose member is down. `at` is when its cause was last seen without the help of older facts.
    public record HostReading(Instant at, HostView.Reached view, HostExam exam) {}

    /// The last time that most keys were gone from one reading to the next.
    public record Deletion(Instant at, ClusterId cluster, KeyFall fall) {}

    /// `text` is a whole sentence.
    public record Event(Instant at, String text) {}

    /// One member's time series. `recent` covers about an hour; `sizes`, with fewer points, up to three days.
    /// `counters` is the oldest sample of its metrics from the last hour. It is not stored.
    public record Course(List<Point> recent, List<Point> sizes, Optional<Metrics> counters) {

        public Course {
            recent = List.copyOf(recent);
            sizes = List.copyOf(sizes);
        }
    }

    /// One reading of a member. Thousands are kept, so a figure that was not read is NOT_READ and no Optional.
    ///
    /// - `second`: since 1970
    /// - `answerMillis`: how long it took to give its status and to read through the quorum. NOT_READ if it
    ///   could not read
    /// - `fsyncMillis`: the time within which 99 of 100 syncs of its log ended, since the reading before
    public record Point(
            long second, boolean up, boolean leader, int answerMillis, int fsyncMillis, long dbBytes, long inUseBytes) {

        public static final int NOT_READ = -1;

        /// Whether the member answered and could read through the quorum.
        public boolean serves() {
            return up && answerMillis != NOT_READ;
        }

        public Instant at() {
            return Instant.ofEpochSecond(second);
        }
    }

    public List<Event> since(Instant from) {
        return events.stream().filter(event -> !event.at().isBefore(from)).toList();
    }
}
