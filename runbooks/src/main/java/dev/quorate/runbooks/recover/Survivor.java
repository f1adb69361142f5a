package dev.quorate.runbooks.recover;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.DataExtent;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.LogEnd;
import dev.quorate.core.cluster.Member;
import dev.quorate.runbooks.steps.EtcdHost;
import java.util.Comparator;
import java.util.Optional;

/// A host that holds a member's log, with the log's owner and, if known, how far its data goes. A log without entries
/// does not count: its member was wiped and restarted under its old id, and has forgotten what it agreed to.
///
/// - `end`: the end of a stopped member's log
/// - `extent`: read from a stopped member's files, or reported by a member that answers
record Survivor(EtcdHost place, HostView.WalIdentity log, Optional<LogEnd> end, Optional<DataExtent> extent) {
    /// The one with the most data first; those of which nothing is known come last.
    static final Comparator<Survivor> FURTHEST_FIRST = (one, other) -> {
        if (one.extent.isEmpty() || other.extent.isEmpty()) {
            return Boolean.compare(one.extent.isEmpty(), other.extent.isEmpty());
        }
        return one.isAheadOf(other) ? -1 : other.isAheadOf(one) ? 1 : 0;
    };

    static Optional<Survivor> on(HostView.Reached host, ClusterState seen) {
        var data = host.facts().data();
        return host.unit()
                .flatMap(unit -> data.flatMap(HostView.DataDirectory::wal)
                        .map(log -> new Survivor(
                                new EtcdHost(host, unit),
                                log,
                                data.flatMap(HostView.DataDirectory::end),
                                data.flatMap(DataExtent::of)
                                        .or(() -> seen.answeringAs(log.member())
                                                .map(EndpointView.Answered::status)
                                                .map(DataExtent::of)))))
                .filter(one -> one.end().filter(end -> end.index() == 0).isEmpty());
    }

    /// Whether the member is a learner according to its own database or to the cluster's current member list.
    boolean isLearner(ClusterState seen) {
        return place.host()
                        .facts()
                        .data()
                        .flatMap(HostView.DataDirectory::database)
                        .filter(stored -> stored.learners().contains(log.member()))
                        .isPresent()
                || (seen.health() instanceof ClusterHealth.Clear health
                        && health.member(log.member()).filter(Member::learner).isPresent());
    }

    String line() {
        return place.address() + " (" + log.member() + "): " + where();
    }

    private String where() {
        if (end.isPresent()) {
            var known = end.get();
            return extent.map(DataExtent::words).orElse("log index " + known.index()) + ", term " + known.term()
                    + ", known committed " + known.commit() + (known.torn() ? ", its last record is torn" : "");
        }
        return extent.map(known -> known.words() + ", and it runs")
                .orElse(
                        place.unit().running()
                                ? "its revision cannot be read while etcd runs"
                                : "its revision could not be read");
    }

    /// How far its data goes, for a sentence that compares two.
    String holds() {
        return place.address() + " holds " + amount();
    }

    String amount() {
        return extent.map(DataExtent::words).orElse("an unknown amount of data");
    }

    /// Whether etcd crash-loops or has failed, and its log also cannot be read to its end. Either alone says nothing
    /// about the data: a wrong flag also fails the unit, as does a start that finds no quorum within 90 s.
    boolean crashes() {
        return end.isEmpty()
                && (place.unit().crashLoops() || place.unit().activeState().equals("failed"));
    }

    /// Whether the member has never had a write, like one that lost its disk and bootstrapped its cluster again.
    boolean isEmpty() {
        return extent.filter(known -> known.revision() == 1).isPresent();
    }

    /// Whether this survivor is known to have data that the other lacks.
    boolean isAheadOf(Survivor other) {
        return extent.isPresent() && other.extent.isPresent() && extent.get().isFurtherThan(other.extent.get());
    }

    /// Whether the other survivor lacks an entry that this one knows to be committed. Such an entry was in the logs of
    /// a majority, so the other has lost data or never received it.
    boolean hasCommittedWhatIsMissingOn(Survivor other) {
        if (!isAheadOf(other)) {
            return false;
        }
        var more = extent.orElseThrow();
        var less = other.extent.orElseThrow();
        if (other.end.isEmpty()
                && other.place.unit().running()
                && less.atMost() == Long.MAX_VALUE
                && less.revision() > 0) {
            // The index in a database that is in use stands still while no key changes, and differs among equals.
            return more.revision() > less.revision();
        }
        return less.index() < committed() || more.revision() > less.atMost();
    }

    boolean isOverruledBy(Survivor other) {
        return end.isPresent() && other.end.filter(end.get()::isOverruledBy).isPresent();
    }

    private long committed() {
        return end.map(LogEnd::commit).orElseGet(() -> extent.orElseThrow().index());
    }
}
