package dev.quorate.core.intake;

import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Origin;
import dev.quorate.core.approval.Request;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.command.FreeTextParser;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.detect.facts.HostFinder;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Target;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.question.RebootWarning;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.runner.RunQueue;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import dev.quorate.core.watch.ClusterStatus;
import dev.quorate.core.watch.QuietPeriods;
import dev.quorate.core.watch.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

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

    void answer(IncomingMessage incoming, ParsedCommand.Quiet quiet) throws InterruptedException {
        var person = people.findByAccount(incoming.account());
        if (person.isEmpty()) {
            notifier.refuse(incoming, CommandRefusals.unknownAccount(incoming.account()));
            return;
        }
        switch (rooms.findCluster(incoming, quiet.cluster())) {
            case RoomDirectory.NotFound(var refusal) -> notifier.refuse(incoming, refusal);
            case RoomDirectory.Found(var queue) -> {
                var refusal = whyCannotSilence(queue.name(), quiet.time());
                if (refusal.isPresent()) {
                    notifier.refuse(incoming, refusal.get());
                } else if (quiet.member().isPresent()) {
                    quietMember(incoming, person.get().name(), queue, quiet);
                } else {
                    quietCluster(incoming, person.get().name(), queue, quiet);
                }
            }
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
        return Optional.empty();
    }

    private static Optional<Refusal> refusal(RefusalCode code, String why, String instead) {
        return Optional.of(CommandRefusals.nothingDone(code, why, instead));
    }

    private void quietCluster(IncomingMessage incoming, String person, RunQueue queue, ParsedCommand.Quiet quiet) {
        var cluster = queue.name();
        if (quiet.time().isZero() && quiets.quietUntil(cluster).isEmpty()) {
            var members = quiets.quietMembers(cluster).keySet();
            notifier.refuse(
                    incoming,
                    CommandRefusals.nothingDone(
                            RefusalCode.NOTHING_TO_DO,
                            "My calls about " + cluster + " are not muted"
                                    + (members.isEmpty()
                                            ? "."
                                            : ", except for " + Amounts.list(List.copyOf(members)) + "."),
                            members.stream()
                                    .findFirst()
                                    .map(host -> "Say `" + describeUnmute(host, cluster) + "`.")
                                    .orElse("Say `diagnose` to check the cluster.")));
            return;
        }
        var effect = "Until then I call nobody, even if the cluster loses its quorum. `quiet " + cluster
                + " off` unmutes them.";
        announce(
                incoming,
                person,
                queue,
                quiet,
                new Scope("", cluster.value(), effect, until -> quiets.set(cluster, until)));
    }

    private void quietMember(IncomingMessage incoming, String person, RunQueue queue, ParsedCommand.Quiet quiet)
            throws InterruptedException {
        var cluster = queue.name();
        var target = quiet.member().orElseThrow();
        var muted = quiets.quietMembers(cluster);
        var host = muted.containsKey(target.word())
                ? target.word()
                : findMember(queue, target).orElse(null);
        if (host == null) {
            var hosts = queue.inventory().endpoints().stream()
                    .map(Url::brief)
                    .distinct()
                    .toList();
            notifier.refuse(
                    incoming,
                    CommandRefusals.nothingDone(
                            RefusalCode.UNKNOWN_MEMBER,
                            "No member of " + cluster + " is called `" + target + "`. Its endpoints are on "
                                    + Amounts.list(hosts) + ".",
                            "Ask again with the member's address."));
        } else if (quiet.time().isZero() && !muted.containsKey(host)) {
            notifier.refuse(
                    incoming,
                    CommandRefusals.nothingDone(
                            RefusalCode.NOTHING_TO_DO,
                            "My calls about the member " + host + " are not muted.",
                            "Say `status` to see what is muted."));
        } else {
            var effect = "I still call for the other members, a lost quorum and lost data. To unmute the member, say `"
                    + describeUnmute(host, cluster) + "`.";
            announce(
                    incoming,
                    person,
                    queue,
                    quiet,
                    new Scope(
                            quiet.time().isZero() ? "" : warnOfReboot(queue, host),
                            "the member " + host + " of " + cluster,
                            effect,
                            until -> quiets.setMember(cluster, host, until)));
        }
    }

    /// People mute a member because they are about to reboot it. The watch's last check is recent enough for that.
    private String warnOfReboot(RunQueue queue, String host) {
        return watch.cluster(queue.name()).flatMap(ClusterStatus::seen).stream()
                .flatMap(seen -> RebootWarning.of(List.of(new Target(host)), seen).stream())
                .map(RebootWarning::inOneLine)
                .collect(Collectors.joining(" "));
    }

    private static String describeUnmute(String host, ClusterName cluster) {
        return "quiet member " + host + " off on " + cluster;
    }

    /// Returns the address by which the watch knows the member. Only the hosts know their own names.
    private Optional<String> findMember(RunQueue queue, Target target) throws InterruptedException {
        var polled = watch.cluster(queue.name()).flatMap(ClusterStatus::seen).flatMap(seen -> findMember(seen, target));
        if (polled.isPresent()) {
            return polled;
        }
        var purpose = new Purpose.ForAnswer(List.of(), UnaryOperator.identity());
        return findMember(new Observer(clock).observe(queue.cluster(), purpose), target);
    }

    private static Optional<String> findMember(ClusterState seen, Target target) {
        if (seen.sharedHosts().contains(new Address(target.word()))) {
            var meant = seen.endpoints().stream()
                    .filter(view -> view.endpoint().isMeantBy(target.word()))
                    .toList();
            return meant.size() == 1 ? Optional.of(seen.nameOf(meant.getFirst()).value()) : Optional.empty();
        }
        return HostFinder.find(seen, target)
                .map(host -> TrustedMemberList.of(seen).members().stream()
                        .filter(member -> member.isAt(host))
                        .map(Member::where)
                        .findFirst()
                        .orElse(host.value()));
    }

    /// What a `quiet` applies to. `effect` tells people what they will still hear.
    private record Scope(String warning, String name, String effect, Consumer<Instant> setEnd) {}

    private void announce(
            IncomingMessage incoming, String person, RunQueue queue, ParsedCommand.Quiet quiet, Scope scope) {
        var now = clock.now();
        var until = now.plus(quiet.time());
        var ends = quiet.time().isZero();
        var title = ends
                ? "Unmute calls about " + scope.name()
                : "Mute calls about " + scope.name() + " until " + Utc.day(until);
        var text = ends
                ? person + " has unmuted my calls about " + scope.name() + "."
                : person + " has muted my calls about " + scope.name() + " until " + Utc.day(until) + ". "
                        + scope.effect();
        var ask = new Ask(QuietPeriods.RUNBOOK, queue.name(), Map.of(), quiet.reason(), person);
        var origin = new Origin(List.of(incoming.account().toString()), "", Duration.ZERO);
        var plan = toRecordedPlan(title, ask, now);
        var request = Request.of(plan, policy.ruleFor(plan), now, origin);
        var summary = title + ". This needs no approval, and changes nothing in etcd.";
        recorder.recordWithoutRun(request, incoming.place(), summary);
        scope.setEnd().accept(until);
        var answer = FreeTextParser.speaksOfStop(incoming.text())
                ? scope.warning() + " " + text
                : text + " " + scope.warning();
        notifier.answerInAllRooms(incoming, queue.inventory().rooms(), answer.strip());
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
                Remarks.NONE,
                List.of(step));
    }
}
