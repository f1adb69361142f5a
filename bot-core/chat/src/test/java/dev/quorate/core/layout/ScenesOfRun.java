package dev.quorate.core.layout;

import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.notice.AbortedRunText;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.EventNotices;
import dev.quorate.core.notice.HaltedRunText;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.notice.Sentences;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The card of `Scenes.replace()` in each state. Each is folded from a run's events, and a halted run is described by
/// the engine's own sentences.
public final class ScenesOfRun {
    private static final Plan PLAN = Scenes.replace();
    private static final Quorum OF_TWO = new Quorum(2, 2);

    private ScenesOfRun() {}

    public static Map<String, Card> cards() {
        var disaster = Scenes.disaster();
        var removed = after(3, "member removed; 2 left", OF_TWO);
        var aborted = with(halted(), new RunEvent.AbortAsked("carol", ""));
        var undone = with(aborted, proven(Mark.back(4), "the data is back", OF_TWO));
        var cards = new TreeMap<String, Card>();
        cards.put("waiting", Scenes.waiting(PLAN, Scenes.ONE));
        cards.put(
                "waiting-disaster",
                Scenes.card(
                        disaster,
                        Scenes.TWO,
                        RunState.WAITING,
                        Mark.forward(1),
                        0,
                        List.of(Scenes.yes(disaster, "bob")),
                        ""));
        cards.put("waiting-too-long", Scenes.waiting(Scenes.ofMany(60), Scenes.ONE));
        cards.put("running", card(removed));
        cards.put("taking-back", card(with(aborted, proven(Mark.back(6), "the drop-in is gone", OF_TWO))));
        cards.put("paused", card(with(removed, new RunEvent.Parked(HaltedRunText.of(removed)))));
        cards.put("stopped", card(with(removed, new RunEvent.Stopped(HaltedRunText.of(removed)))));
        cards.put("needs-person", card(halted()));
        cards.put("done", closed(after(14, "", new Quorum(3, 3)), RunState.DONE, ""));
        cards.put(
                "failed",
                closed(
                        undone,
                        RunState.FAILED,
                        AbortedRunText.describeAfterAbort(undone, Set.of())
                                + AbortedRunText.describeWorkAfterAbort(undone)));
        cards.put(
                "denied",
                closed(
                        with(
                                asked(),
                                new RunEvent.Voted(
                                        Scenes.no(PLAN, "carol", "wait for the new disk"), Optional.empty())),
                        RunState.DENIED,
                        ""));
        cards.put("expired", closed(asked(), RunState.EXPIRED, ""));
        cards.put(
                "void",
                closed(
                        approved(),
                        RunState.VOID,
                        "The cluster changed after the plan was made: 10.0.1.9 was added as a learner. Nothing was"
                                + " changed. Ask again for a new plan."));
        return cards;
    }

    /// Returns the line that a thread gets when step 8 has failed.
    public static Notice halt() {
        var halted = halted();
        return EventNotices.of(
                        new RunEvent.NeedsPerson(halted.last(), halted.choices()),
                        halted,
                        Scenes.url(1, 2379),
                        AuditCheckpoint.EMPTY)
                .getFirst();
    }

    private static RunProgress halted() {
        var why = "10.0.1.2 does not answer yet; etcd2.service is activating";
        var begun = with(after(7, "", OF_TWO), new RunEvent.Intended(Mark.forward(8)));
        var failed = with(begun, new RunEvent.Failed(Mark.forward(8), why, true));
        var text = Sentences.joinLines(
                "step 8 failed: " + why + ".", HaltedRunText.of(failed), HaltedRunText.describeAbort(failed));
        return with(failed, new RunEvent.NeedsPerson(text, List.of("retry", "abort")));
    }

    private static RunProgress after(int step, String proof, Quorum quorum) {
        var mark = Mark.forward(step);
        return with(with(approved(), new RunEvent.Intended(mark)), proven(mark, proof, quorum));
    }

    private static RunEvent proven(Mark mark, String proof, Quorum quorum) {
        return new RunEvent.Verified(
                mark,
                proof,
                new Evidence(Scenes.AT, "3 endpoints", Duration.ZERO),
                PLAN.fingerprint(),
                quorum,
                false,
                Optional.empty());
    }

    private static RunProgress approved() {
        return with(
                with(asked(), new RunEvent.Voted(Scenes.yes(PLAN, "bob"), Optional.empty())),
                new RunEvent.Permitted(List.of("bob")));
    }

    private static RunProgress asked() {
        var request = Scenes.waiting(PLAN, Scenes.ONE).request();
        return RunProgress.of(List.of(new RunEntry(
                Scenes.RUN, 1, Scenes.AT, new RunEvent.Proposed(request, new Place("console:ops", "t1"), List.of()))));
    }

    private static RunProgress with(RunProgress before, RunEvent event) {
        return before.withEntry(new RunEntry(Scenes.RUN, before.sequence() + 1, Scenes.AT.plusSeconds(95), event));
    }

    private static Card closed(RunProgress before, RunState end, String summary) {
        return card(with(before, new RunEvent.Closed(end, summary)));
    }

    private static Card card(RunProgress progress) {
        return Card.of(progress, Scenes.url(1, 2379));
    }
}
