package dev.quorate.core.watch;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.incident.IncidentEntry;
import dev.quorate.core.notice.IncidentTurn;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// What the chats have been told about one topic, and the rule for what they are told next. Pure.
///
/// A fault *flaps* if the same state comes a third time, with no calm of 15 minutes in between. The channel is told
/// that once. From then on, a known state is held back until it has lasted five minutes. A call is never held back,
/// but the call for an outage that flaps goes into the thread.
///
/// - `alarm`, `message`: the ids of the watch's first and latest message in this thread
/// - `told`: the state in the latest report; `toldKeys`: the keys of all since the last calm
/// - `seenKey`, `seenSince`: the present state, told or not
/// - `incident`, `toldEvents`: the incident, and how many of its events have been told

@Copyable
record TurnHistory(
        String alarm,
        String message,
        Standing told,
        List<String> toldKeys,
        boolean isFlapping,
        String seenKey,
        Instant seenSince,
        String incident,
        int toldEvents)
        implements TurnHistoryBuilder.With {

    static final Duration SETTLE_TIME = FaultEscalator.RELAPSE_CALL_DELAY;
    private static final int MAX_REPEATS = 2;
    private static final int MAX_KEYS = 50;

    /// Why the watch speaks.
    enum Occasion {
        /// It has observed the cluster again.
        OBSERVATION,
        /// It has a new fault, for which it may call people.
        NEW_FAULT,
        /// It calls again, or a plan has cured the fault. People wait for both.
        AWAITED
    }

    record Next(IncidentTurn.Kind kind, TurnHistory history) {}

    TurnHistory {
        toldKeys = List.copyOf(toldKeys.subList(Math.max(0, toldKeys.size() - MAX_KEYS), toldKeys.size()));
    }

    static TurnHistory of(String alarm, Standing told, Instant at) {
        return new TurnHistory(alarm, alarm, told, List.of(), false, told.key(), at, "", 0);
    }

    Next next(Standing now, String newest, Occasion occasion, Instant at) {
        var seen = see(now, at);
        var isTurn = now.isTurnAfter(told);
        if (occasion == Occasion.OBSERVATION && !isTurn) {
            return new Next(IncidentTurn.Kind.STATE, seen);
        }
        var repeats = Collections.frequency(seen.toldKeys, now.key());
        var beginsFlapping = isTurn && !seen.isFlapping && !now.isOver() && repeats >= MAX_REPEATS;
        var kind = seen.isFlapping && repeats > 0
                ? seen.chooseForKnownState(now, occasion, at)
                : beginsFlapping ? IncidentTurn.Kind.NEWS : chooseForNewState(now, occasion);
        if (kind == IncidentTurn.Kind.HELD) {
            return new Next(kind, seen);
        }
        var keys = new ArrayList<>(seen.toldKeys);
        if (isTurn) {
            keys.add(now.key());
        }
        var thread = kind == IncidentTurn.Kind.ALARM ? newest : alarm;
        var flaps = seen.isFlapping || beginsFlapping;
        return new Next(
                kind,
                new TurnHistory(thread, newest, now, keys, flaps, now.key(), seen.seenSince, incident, toldEvents));
    }

    private TurnHistory see(Standing now, Instant at) {
        var isCalm = at.isAfter(seenSince.plus(FaultEscalator.RECURRENCE_WINDOW));
        return withToldKeys(isCalm ? List.of() : toldKeys)
                .withIsFlapping(isFlapping && !isCalm)
                .withSeenKey(now.key())
                .withSeenSince(now.key().equals(seenKey) ? seenSince : at);
    }

    private IncidentTurn.Kind chooseForNewState(Standing now, Occasion occasion) {
        if (occasion == Occasion.NEW_FAULT && told.isOver()) {
            return IncidentTurn.Kind.ALARM;
        }
        // A call without a cause has promised one, and those who were called look for it in the channel.
        var isPromised = told.phase() == Standing.Phase.CAUSE_PENDING;
        return occasion != Occasion.OBSERVATION || now.isOver() || now.isWorseThan(told) || isPromised
                ? IncidentTurn.Kind.NEWS
                : IncidentTurn.Kind.DETAIL;
    }

    private IncidentTurn.Kind chooseForKnownState(Standing now, Occasion occasion, Instant at) {
        if (occasion == Occasion.AWAITED || !at.isBefore(seenSince.plus(SETTLE_TIME))) {
            return IncidentTurn.Kind.NEWS;
        }
        if (occasion == Occasion.NEW_FAULT) {
            return now.isServing() || told.isOver() ? IncidentTurn.Kind.NEWS : IncidentTurn.Kind.DETAIL;
        }
        return told.phase() == Standing.Phase.CAUSE_PENDING ? IncidentTurn.Kind.DETAIL : IncidentTurn.Kind.HELD;
    }

    List<IncidentEntry> listUntold(Incident recorded) {
        var skipped = recorded.id().value().equals(incident) ? toldEvents : 0;
        return recorded.entries().stream().skip(skipped).toList();
    }

    TurnHistory withEventsTold(Incident recorded) {
        var id = recorded.id().value();
        return withIncident(id).withToldEvents(recorded.entries().size());
    }

    List<List<String>> toRows() {
        var own = List.of(
                alarm,
                message,
                String.join("\n", toldKeys),
                String.valueOf(isFlapping),
                seenKey,
                seenSince.toString(),
                incident,
                String.valueOf(toldEvents));
        return List.of(own, told.toRow());
    }

    static TurnHistory fromRows(List<List<String>> rows) {
        var own = rows.getFirst();
        return new TurnHistory(
                own.get(0),
                own.get(1),
                Standing.fromRow(rows.get(1)),
                own.get(2).lines().toList(),
                Boolean.parseBoolean(own.get(3)),
                own.get(4),
                Instant.parse(own.get(5)),
                own.get(6),
                Integer.parseInt(own.get(7)));
    }
}
