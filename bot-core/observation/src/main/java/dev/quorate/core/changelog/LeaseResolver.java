package dev.quorate.core.changelog;

import com.google.common.collect.Comparators;
import dev.quorate.core.port.ChangeWatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.Future;

/// Asks for the time to live of each lease that a change names, once, and at a limited rate.
final class LeaseResolver {
    private static final Duration MIN_INTERVAL = Duration.ofMillis(10);
    private static final int MAX_ASKED = 50;
    private static final int MAX_REMEMBERED = 20_000;

    private final SequencedSet<Long> known = new LinkedHashSet<>();
    private final SequencedSet<Long> waiting = new LinkedHashSet<>();
    private final Map<Long, Future<Long>> asked = new LinkedHashMap<>();
    private Duration nextAskAt = Duration.ZERO;

    /// If too many wait, the oldest is given up. It is the most likely to have ended, or to be in a snapshot.
    void note(long lease) {
        if (lease != 0 && !known.contains(lease) && !asked.containsKey(lease)) {
            addBounded(waiting, lease);
        }
    }

    private static void addBounded(SequencedSet<Long> leases, long lease) {
        if (leases.add(lease) && leases.size() > MAX_REMEMBERED) {
            leases.removeFirst();
        }
    }

    /// Returns the answers that have come, and asks the next questions.
    List<ChangeRecord.LeaseTtl> poll(ChangeWatch watch, Duration now) {
        var answers = new ArrayList<ChangeRecord.LeaseTtl>();
        for (var question : List.copyOf(asked.entrySet())) {
            var lease = question.getKey();
            var answer = question.getValue();
            if (answer.state() == Future.State.SUCCESS) {
                asked.remove(lease);
                addBounded(known, lease);
                if (answer.resultNow() > 0) {
                    answers.add(new ChangeRecord.LeaseTtl(lease, answer.resultNow()));
                }
            } else if (answer.isDone()) {
                asked.remove(lease);
                addBounded(waiting, lease);
            }
        }
        nextAskAt = Comparators.max(nextAskAt, now.minus(MIN_INTERVAL.multipliedBy(MAX_ASKED)));
        while (!waiting.isEmpty() && asked.size() < MAX_ASKED && nextAskAt.compareTo(now) < 0) {
            var lease = waiting.removeFirst();
            asked.put(lease, watch.readLeaseTtl(lease));
            nextAskAt = nextAskAt.plus(MIN_INTERVAL);
        }
        return answers;
    }
}
