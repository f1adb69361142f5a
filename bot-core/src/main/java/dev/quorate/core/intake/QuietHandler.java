package dev.quorate.core.intake;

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
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.IncomingMessage;
import dev.quorate.core.port.People;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.runner.RunQueue;
import dev.quorate.core.watch.QuietPeriods;
import dev.quorate.core.watch.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Handles `quiet`. It changes no cluster, so one listed person is enough. It enters the audit record as a plan that
/// is done at once, and is sealed, listed and exported like any other.
public record QuietHandler(
        RoomDirectory rooms,
        RunRecorder recorder,
        Notifier notifier,
        People people,
        ApprovalPolicy policy,
        Watch watch,
        QuietPeriods quiets,
        Clock clock) {

    void answer(IncomingMessage incoming, ParsedCommand.Quiet quiet) {
        var person = people.findByAccount(incoming.account());
        if (person.isEmpty()) {
            notifier.refuse(incoming, CommandRefusals.unknownAccount(incoming.account()));
            return;
        }
        switch (rooms.findCluster(incoming, quiet.cluster())) {
            case RoomDirectory.NotFound(var refusal) -> notifier.refuse(incoming, refusal);
            case RoomDirectory.Found(var queue) ->
                whyCannotSilence(queue.name(), quiet.time())
                        .ifPresentOrElse(
                                refusal -> notifier.refuse(incoming, refusal),
                                () -> setQuiet(incoming, person.get().name(), queue, quiet));
        }
    }

    private Optional<Refusal> whyCannotSilence(ClusterName cluster, Duration time) {
        if (watch.cluster(cluster).isEmpty()) {
            return refusal(
                    RefusalCode.NOT_CONFIGURED,
                    "I do not watch " + cluster + ", so I never call about it.",
                    "To have it watched, set `watch: true` in its configuration.");
        }
        if (time.compareTo(QuietPeriods.MAX_DURATION) > 0) {
            return refusal(
                    RefusalCode.INVALID_ARGUMENT,
                    "I can mute my calls for " + QuietPeriods.MAX_DURATION.toDays() + " days at most.",
                    "For longer, write `watch: false` into the configuration of " + cluster + ".");
        }
        return time.isZero() && quiets.quietUntil(cluster).isEmpty()
                ? refusal(
                        RefusalCode.NOTHING_TO_DO,
                        "My calls about " + cluster + " are not muted.",
                        "Say `diagnose` to check the cluster.")
                : Optional.empty();
    }

    private static Optional<Refusal> refusal(RefusalCode code, String why, String instead) {
        return Optional.of(CommandRefusals.nothingDone(code, why, instead));
    }

    private void setQuiet(IncomingMessage incoming, String person, RunQueue queue, ParsedCommand.Quiet quiet) {
        var cluster = queue.name();
        var now = clock.now();
        var until = now.plus(quiet.time());
        var ends = quiet.time().isZero();
        var title = ends ? "Unmute calls about " + cluster : "Mute calls about " + cluster + " until " + Utc.day(until);
        var text = ends
                ? person + " has unmuted my calls about " + cluster + "."
                : person + " has muted my calls about " + cluster + " until " + Utc.day(until)
                        + ". Until then I call nobody, even if the cluster loses its quorum. `quiet " + cluster
                        + " off` unmutes them.";
        var ask = new Ask(QuietPeriods.RUNBOOK, cluster, Map.of(), quiet.reason(), person);
        var origin = new Origin(List.of(incoming.account().toString()), "", Duration.ZERO);
        var request = Request.of(toRecordedPlan(title, ask, now), policy, now, origin);
        var summary = title + ". This needs no approval, and changes nothing in etcd.";
        recorder.recordWithoutRun(request, incoming.place(), summary);
        quiets.set(cluster, until);
        notifier.answerInAllRooms(incoming, queue.inventory().rooms(), text);
    }

    private static Plan toRecordedPlan(String title, Ask ask, Instant now) {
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
