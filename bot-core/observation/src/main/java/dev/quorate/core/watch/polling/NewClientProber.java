package dev.quorate.core.watch.polling;

import dev.quorate.core.assessment.members.ClientAccess;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.observe.BatchRunner;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Connects to the members of one cluster as a new client would, which the poll's open connections cannot show. A
/// full handshake is costly, so the members take turns. Once one fails, all are tried at every poll. Used by one
/// thread.
final class NewClientProber {
    private static final Duration DEADLINE = Duration.ofSeconds(2);
    /// For the second try, which tells a closed port from a lost packet or a busy member.
    private static final Duration RETRY_DEADLINE = Duration.ofSeconds(4);
    /// If a majority is closed, one of its members is met within so many turns.
    private static final int TURNS_TO_MEET_MAJORITY = 3;

    private final EtcdReader etcd;
    private final PollScheduler pollScheduler;
    private final Clock clock;
    private Duration due;
    private int next;
    private Set<Url> closed = Set.of();

    NewClientProber(EtcdReader etcd, PollScheduler pollScheduler, Clock clock, Duration firstDelay) {
        this.etcd = etcd;
        this.pollScheduler = pollScheduler;
        this.clock = clock;
        due = clock.elapsed().plus(firstDelay);
    }

    /// Returns the known vitals with what the connections that are due have shown.
    Map<Url, Vitals> probe(ClusterState polled, Map<Url, Vitals> known) throws InterruptedException {
        var answering = polled.answered().stream().map(EndpointView::endpoint).toList();
        var vitals = new HashMap<>(known);
        var suspects = findClosed(answering, vitals, polled.at());
        if (suspects.isEmpty() && closed.isEmpty()) {
            suspects = findClosed(takeTurn(answering, vitals), vitals, polled.at());
            if (suspects.isEmpty()) {
                return vitals;
            }
        }
        if (pollScheduler.mayConnectToSuspects(answering.size())) {
            connect(answering, vitals, url -> closed.contains(url) ? DEADLINE : RETRY_DEADLINE);
            // A first failure has to repeat before it counts.
            var unconfirmed = new ArrayList<>(findClosed(answering, vitals, polled.at()));
            unconfirmed.removeAll(closed);
            unconfirmed.removeAll(suspects);
            connect(unconfirmed, vitals, _ -> RETRY_DEADLINE);
        } else {
            vitals = new HashMap<>(known);
        }
        closed = Set.copyOf(findClosed(answering, vitals, polled.at()));
        return vitals;
    }

    /// The endpoints that took no new client at the last call of `probe`.
    Set<Url> closed() {
        return closed;
    }

    /// Returns the endpoints that were tried.
    private List<Url> takeTurn(List<Url> answering, Map<Url, Vitals> vitals) throws InterruptedException {
        var now = clock.elapsed();
        if (answering.isEmpty() || now.compareTo(due) < 0 || !pollScheduler.hasTimeForRoutine()) {
            return List.of();
        }
        due = now.plus(pollScheduler.betweenNewConnections());
        var count = Math.ceilDiv(Math.ceilDiv(answering.size(), 2), TURNS_TO_MEET_MAJORITY);
        var chosen = IntStream.range(next, next + count)
                .mapToObj(index -> answering.get(index % answering.size()))
                .toList();
        next = (next + count) % answering.size();
        connect(chosen, vitals, _ -> DEADLINE);
        return chosen;
    }

    private static List<Url> findClosed(List<Url> endpoints, Map<Url, Vitals> vitals, Instant now) {
        return endpoints.stream()
                .filter(url -> ClientAccess.findObstacle(vitals.getOrDefault(url, Vitals.NONE), now)
                        .isPresent())
                .toList();
    }

    private void connect(List<Url> endpoints, Map<Url, Vitals> vitals, Function<Url, Duration> deadline)
            throws InterruptedException {
        var read = BatchRunner.mapAllInParallel(
                endpoints,
                url -> Map.entry(url, etcd.readVitals(url, Set.of(Vitals.Part.NEW_CLIENT), deadline.apply(url))));
        read.stream()
                .filter(tried -> !(tried.getValue().clientPort() instanceof Contact.Untried))
                .forEach(tried -> vitals.merge(tried.getKey(), tried.getValue(), Vitals::completedBy));
    }
}
