package dev.quorate.core.engine;

import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Origin;
import dev.quorate.core.approval.Request;
import dev.quorate.core.cluster.Arithmetic;
import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.Fingerprint;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Incoming;
import dev.quorate.core.port.People;
import dev.quorate.core.watch.Quiets;
import dev.quorate.core.watch.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Handles `quiet`. It changes no cluster, so one listed person is enough. It enters the audit record as a plan that
/// is done at once, and is sealed, listed and exported like any other.
record Quieting(
        Rooms rooms,
        Ledger recorder,
        Notifier notifier,
        People people,
        ApprovalPolicy policy,
        Watch watch,
        Quiets quiets,
        Clock clock) {

    void answer(Incoming incoming, ParsedCommand.Quiet quiet) {
        var person = people.whois(incoming.account());
        if (person.isEmpty()) {
            notifier.refuse(incoming, Refusals.unknownAccount(incoming.account()));
            return;
        }
        switch (rooms.find(incoming, quiet.cluster())) {
            case Rooms.No(var refusal) -> notifier.refuse(incoming, refusal);
            case Rooms.One(var queue) ->
                objection(queue.name(), quiet.time())
                        .ifPresentOrElse(
                                refusal -> notifier.refuse(incoming, refusal),
                                () -> keep(incoming, person.get().name(), queue, quiet));
        }
    }

    private Optional<Refusal> objection(ClusterName cluster, Duration time) {
        if (watch.cluster(cluster).isEmpty()) {
            return refusal(
                    "I do not watch " + cluster + ", so I never call about it.",
                    "`watch: true` in its configuration switches the watch on.");
        }
        if (time.compareTo(Quiets.LONGEST) > 0) {
            return refusal(
                    "I keep quiet for " + Quiets.LONGEST.toDays() + " days at most.",
                    "For longer, write `watch: false` into the configuration of " + cluster + ".");
        }
        return time.isZero() && quiets.until(cluster).isEmpty()
                ? refusal("I am not quiet about " + cluster + ".", "Say `diagnose` to see how it is.")
                : Optional.empty();
    }

    private static Optional<Refusal> refusal(String why, String instead) {
        return Optional.of(Refusals.nothingDone(why, instead));
    }

    private void keep(Incoming incoming, String person, RunQueue queue, ParsedCommand.Quiet quiet) {
        var cluster = queue.name();
        var now = clock.now();
        var until = now.plus(quiet.time());
        var ends = quiet.time().isZero();
        var title =
                ends ? "End the quiet about " + cluster : "Keep quiet about " + cluster + " until " + Utc.day(until);
        var text = ends
                ? person + " has ended the quiet. I call about " + cluster + " again."
                : person + " has asked me to keep quiet about " + cluster + " until " + Utc.day(until)
                        + ". Until then I call nobody, even if it loses its quorum. `quiet " + cluster
                        + " off` ends that.";
        var ask = new Ask(Quiets.RUNBOOK, cluster, Map.of(), quiet.reason(), person);
        var origin = new Origin(List.of(incoming.account().toString()), "", Duration.ZERO);
        recorder.note(
                Request.of(plan(title, ask, now), policy, now, origin),
                incoming.place(),
                title + ". This needs no approval, and changes nothing in etcd.");
        quiets.set(cluster, until);
        notifier.answerInAllRooms(incoming, queue.inventory().rooms(), text);
    }

    private static Plan plan(String title, Ask ask, Instant now) {
        var step = new Step(
                title,
                Risk.READ_ONLY,
                ask.cluster().value(),
                new Check.Anything(),
                new Action.Look(),
                new Check.Anything(),
                new Undo.NotNeeded(),
                0);
        return new Plan(
                title,
                ask,
                new ClusterId(0),
                "",
                now,
                new Fingerprint(new TreeMap<>()),
                new Arithmetic(List.of()),
                List.of(),
                List.of(),
                List.of(step));
    }
}
