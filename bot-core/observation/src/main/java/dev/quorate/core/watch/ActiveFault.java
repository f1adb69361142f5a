package dev.quorate.core.watch;

import dev.quorate.core.incident.Urgency;
import dev.quorate.core.watch.polling.FaultKeys;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// A fault that the latest poll shows.
///
/// - `marks`: what people are called for, each with how long it must last. Without any, the fault keeps a notice open
///   and begins none.
/// - `mayLast`: further fault keys that this observation does not prove to be over, because they are hidden or
///   excused
/// - `signs`: when they change, the notice is written anew
/// - `urgency`: of its worst fault key
/// - `needsHosts`: whether the hosts are observed even without a notice, since only they can show a loss of data
record ActiveFault(
        Map<String, Duration> marks, Predicate<String> mayLast, String signs, Urgency urgency, boolean needsHosts) {
    ActiveFault {
        marks = Map.copyOf(marks);
    }

    static ActiveFault of(Map<String, Duration> marks, String signs, Urgency urgency) {
        return new ActiveFault(marks, _ -> false, signs, urgency, false);
    }

    /// Whether people are called, or only shown the notice.
    boolean callsPeople() {
        return urgency != Urgency.NONE;
    }

    ActiveFault withoutUrgency() {
        return new ActiveFault(marks, mayLast, signs, Urgency.NONE, needsHosts);
    }

    boolean isOver(String faultKey) {
        return !marks.containsKey(faultKey) && !mayLast.test(faultKey);
    }

    /// How long the fault may last before it calls, if the call is delayed on purpose.
    Optional<Duration> callDelay() {
        return marks.entrySet().stream()
                .filter(mark -> FaultKeys.isDelayedCall(mark.getKey()))
                .map(Map.Entry::getValue)
                .min(Duration::compareTo);
    }

    ActiveFault asExcused() {
        return new ActiveFault(Map.of(), faultKey -> !isOver(faultKey), signs, urgency, false);
    }

    /// `atOnce` is for an alert that nobody has heard of: it has waited already.
    ActiveFault withAlerts(String names, boolean atOnce) {
        var waits = new HashMap<>(marks);
        waits.replaceAll((faultKey, wait) -> (atOnce && !FaultKeys.isDelayedCall(faultKey)) ? Duration.ZERO : wait);
        return new ActiveFault(waits, mayLast, signs + " " + names, urgency, needsHosts);
    }
}
