package dev.quorate.core.intake;

import dev.quorate.core.approval.AccountStatus;
import dev.quorate.core.approval.ApprovalEligibility;
import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Person;
import dev.quorate.core.assessment.hosts.Repairs;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.notice.ApproversText;
import dev.quorate.core.notice.EventNotices;
import dev.quorate.core.notice.HistoryText;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.notice.RunBriefingText;
import dev.quorate.core.notice.UpgradeCheckText;
import dev.quorate.core.observe.BatchRunner;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.UpgradeInspector;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.runner.RunQueue;
import dev.quorate.core.upgrade.TargetRelease;
import dev.quorate.core.watch.Watch;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Answers the questions that need no diagnosis, such as `status`, `history` and `help`. They change nothing
/// and work while a run is under way.
public record BotQuestionHandler(
        Grammar grammar,
        RoomDirectory rooms,
        RunRecorder recorder,
        Notifier notifier,
        People people,
        ApprovalPolicy policy,
        Clock clock,
        Watch watch,
        PageLinkHandler page,
        IncidentLookup incidents,
        PostmortemHandler postmortems) {

    void answer(IncomingMessage incoming, ParsedCommand.BotQuestion question) throws InterruptedException {
        switch (question.kind()) {
            case HELP -> notifier.answerAsker(incoming, grammar.help(question.word()));
            case WHOAMI -> notifier.answerAsker(incoming, whoami(incoming.account()));
            case CLUSTERS -> notifier.answerInRoom(incoming, describeClusters(incoming));
            case STATUS, BRIEF -> answerStatus(incoming, question);

            case POSTMORTEM -> postmortems.answer(incoming, question);
            case HISTORY -> answerHistory(incoming, question);
            case APPROVERS -> answerApprovers(incoming);
            case PAGE -> page.answer(incoming);
            case UPGRADE -> answerUpgrade(incoming, question);
        }
    }

    /// While plans wait, the question is about them, and not about the rules. Only a listed person gets the names.
    private void answerApprovers(IncomingMessage incoming) {
        var everybody = people.findByAccount(incoming.account()).map(_ -> people.all());
        var waiting = runsOfClusters(rooms.queuesFor(incoming), recorder.openRuns()).stream()
                .filter(run -> run.state() == RunState.WAITING)
                .map(run -> "Plan " + run.digest().brief() + ", \"" + run.plan().title() + "\": "
                        + ApproversText.of(run.request(), run.votes(), everybody.map(all -> listApprovers(all, run))))
                .collect(Collectors.joining("\n"));
        var text = waiting.isEmpty() ? ApproversText.of(policy, rooms.clusters(incoming), everybody) : waiting;
        var audience = everybody.isPresent() ? incoming.confidentialAudience() : Notice.Audience.ASKER;
        notifier.tell(incoming.place(), new Notice.Answered(text, audience));
    }

    private List<String> listApprovers(List<Person> everybody, RunProgress run) {
        return everybody.stream()
                .filter(person -> canApprove(person, run))
                .map(Person::name)
                .sorted()
                .toList();
    }

    private boolean canApprove(Person person, RunProgress run) {
        return run.votes().stream().noneMatch(vote -> vote.person().equals(person.name()))
                && people.accounts(person.name()).stream()
                        .anyMatch(account -> ApprovalEligibility.explainLapsedVote(
                                        run.request(), person.name(), account.toString(), AccountStatus.of(person))
                                .isEmpty());
    }

    private void tellRoom(IncomingMessage incoming, String text, List<Instant> times) {
        notifier.tell(incoming.place(), new Notice.Answered(text), times);
    }

    /// Answers `status` or `brief` for the named cluster, or for all that are bound to this room.
    private void answerStatus(IncomingMessage incoming, ParsedCommand.BotQuestion question)
            throws InterruptedException {
        if (question.cluster().isPresent()
                && rooms.findCluster(incoming, question.cluster()) instanceof RoomDirectory.NotFound(var refusal)) {
            notifier.refuseInRoom(incoming, refusal);
            return;
        }
        var roomQueues = rooms.queuesFor(incoming, question.cluster());
        var word = question.word();
        var runs = runsOfClusters(roomQueues, word.isEmpty() ? recorder.openRuns() : findRuns(word));
        if (runs.isEmpty() && !word.isEmpty()) {
            var unknown = "I know no plan or run `" + word + "` in this room. `history` lists recent ones.";
            incidents
                    .findById(incoming, word)
                    .ifPresentOrElse(
                            found -> postmortems.brief(incoming, found, List.of(found.describeResponse())),
                            () -> notifier.answerInRoom(incoming, unknown));
        } else if (question.kind() == ParsedCommand.QuestionKind.STATUS) {
            var times = runs.stream().map(run -> run.request().expires()).toList();
            tellRoom(
                    incoming,
                    describeRuns(runs, roomQueues) + (word.isEmpty() ? statusRemarks(roomQueues) : ""),
                    times);
        } else if (runs.isEmpty() && roomQueues.size() == 1) {
            var queue = roomQueues.getFirst();
            var closing = Stream.concat(
                    Stream.of("No plan is open in this room."), watch.statusRemarks(queue.name()).stream());
            incidents
                    .findLatestEpisode(incoming, queue.name())
                    .filter(episode -> RecentEpisode.of(episode).isWithin(RecentEpisode.LATELY, clock.now()))
                    .ifPresentOrElse(
                            episode -> postmortems.brief(incoming, episode, closing.toList()),
                            () -> answerWithBriefing(incoming, runs, roomQueues));
        } else {
            answerWithBriefing(incoming, runs, roomQueues);
        }
    }

    private void answerHistory(IncomingMessage incoming, ParsedCommand.BotQuestion question) {
        switch (rooms.findCluster(incoming, question.cluster())) {
            case RoomDirectory.NotFound(var refusal) ->
                notifier.tellWithButtons(
                        incoming.place(), new Notice.Refused(refusal), rooms.buttonsPerCluster(incoming, "history"));
            case RoomDirectory.Found(var queue) -> {
                var all = recorder.auditRecord().runs(queue.name());
                var newest = all.stream()
                        .limit(HistoryText.MAX_RUNS)
                        .map(recorder::progress)
                        .toList();
                var past = incidents.listNewest(incoming, queue.name());
                notifier.answerInRoom(incoming, HistoryText.of(queue.name(), past, newest, all.size()));
            }
        }
    }

    private void answerUpgrade(IncomingMessage incoming, ParsedCommand.BotQuestion question)
            throws InterruptedException {
        var to = TargetRelease.parse(question.word());
        if (to.isEmpty()) {
            var why = "`" + question.word() + "` is not a version of etcd.";
            notifier.refuseToAsker(
                    incoming,
                    new Refusal(
                            RefusalCode.INVALID_ARGUMENT,
                            "I checked nothing.",
                            why,
                            "Say `check upgrade 3.6`, for example."));
            return;
        }
        switch (rooms.findCluster(incoming, question.cluster())) {
            case RoomDirectory.NotFound(var refusal) -> notifier.refuseInRoom(incoming, refusal);
            case RoomDirectory.Found(var queue) -> {
                var seen = new Observer(clock).observe(queue.cluster(), Purpose.DECISION);
                var answer = new UpgradeInspector(queue.cluster())
                        .checkUpgrade(seen, to.get(), text -> notifier.answerAsker(incoming, text));
                tellRoom(incoming, UpgradeCheckText.of(seen, to.get(), answer), List.of(seen.at()));
            }
        }
    }

    private String whoami(People.Account account) {
        return people.findByAccount(account)
                .map(person -> account + " is " + person.name() + describeGroups(person))
                .orElseGet(() -> CommandRefusals.unknownAccount(account).text());
    }

    private static String describeGroups(Person person) {
        return person.groups().isEmpty()
                ? ", in no group. You can ask for plans, but not approve them."
                : ", a member of " + person.groups().stream().sorted().collect(Collectors.joining(", "));
    }

    private String describeClusters(IncomingMessage incoming) {
        var roomQueues = rooms.queuesFor(incoming);
        var lines = new StringJoiner("\n")
                .setEmptyValue("No cluster is bound to this room. Add `"
                        + incoming.place().room() + "` to a cluster's `rooms`, or go to its room.");
        for (var queue : roomQueues) {
            var endpoints = queue.inventory().endpoints().stream().map(Object::toString);
            lines.add(queue.name() + ": " + endpoints.collect(Collectors.joining(", ")));
        }
        return lines.toString();
    }

    private String describeRuns(List<RunProgress> runs, List<RunQueue> roomQueues) {
        if (!runs.isEmpty()) {
            return runs.stream().map(EventNotices::statusLine).collect(Collectors.joining("\n"));
        }
        return roomQueues.stream()
                        .allMatch(queue -> watch.statusRemarks(queue.name()).isEmpty())
                ? "Nothing is open in this room."
                : "No plan is open in this room.";
    }

    /// Returns what `status` says besides the runs.
    private String statusRemarks(List<RunQueue> roomQueues) throws InterruptedException {
        var left = findRepairLeftovers(roomQueues);
        return watchRemarks(roomQueues)
                + (left.isEmpty()
                        ? ""
                        : "\n"
                                + "A repair has left these temporary files and settings on the hosts. `diagnose` says"
                                + " how to remove them.\n"
                                + String.join("\n", left))
                + describeDiskShortage(roomQueues)
                + Stream.concat(notifier.listWarnings().stream(), watch.pagingFailures().stream())
                        .map("\n"::concat)
                        .collect(Collectors.joining());
    }

    private String watchRemarks(List<RunQueue> roomQueues) {
        return roomQueues.stream()
                .flatMap(queue -> Stream.concat(
                        watch.statusRemarks(queue.name()).stream(), watch.describeHousekeeping(queue.name()).stream()))
                .map("\n"::concat)
                .collect(Collectors.joining());
    }

    private static String describeDiskShortage(List<RunQueue> roomQueues) {
        return roomQueues.stream()
                .flatMap(queue -> queue.findDiskShortage().stream())
                .findFirst()
                .map(why -> "\nI cannot start a new run: " + why + ".")
                .orElse("");
    }

    /// Asks the hosts for leftover drop-ins and settings of repairs, no matter who left them. Skips a cluster with a
    /// run under way, because that run has its own files there.
    private synchronized List<String> findRepairLeftovers(List<RunQueue> roomQueues) throws InterruptedException {
        var free = roomQueues.stream()
                .filter(queue -> queue.whyBusy().isEmpty())
                .map(RunQueue::cluster)
                .toList();
        var observer = new Observer(clock);
        return BatchRunner.mapThrottled(free, cluster -> observer.observe(cluster, Purpose.DECISION)).stream()
                .flatMap(seen -> Repairs.leftIn(seen).stream())
                .toList();
    }

    /// Summarizes this room's open runs, or the named run, for somebody who joins late.
    private void answerWithBriefing(IncomingMessage incoming, List<RunProgress> runs, List<RunQueue> roomQueues) {
        var remarks = watchRemarks(roomQueues);
        var texts = new StringJoiner("\n\n")
                .setEmptyValue(describeRuns(List.of(), roomQueues) + (remarks.isEmpty() ? " " : remarks + "\n")
                        + "Say `diagnose` to check the cluster.");
        var times = new ArrayList<Instant>();
        for (var run : runs) {
            var entries = recorder.entries(run.run());
            texts.add(RunBriefingText.of(run, entries));
            times.addAll(List.of(
                    RunBriefingText.lastObservedAt(run, entries), run.request().expires()));
        }
        tellRoom(incoming, texts.toString(), times);
    }

    private static List<RunProgress> runsOfClusters(List<RunQueue> roomQueues, List<RunProgress> runs) {
        var clusters = roomQueues.stream().map(RunQueue::name).toList();
        return runs.stream()
                .filter(run -> clusters.contains(run.plan().ask().cluster()))
                .toList();
    }

    /// Finds open runs by digest or id, and closed ones by their id or its last part.
    private List<RunProgress> findRuns(String word) {
        var open = recorder.findOpenRuns(word);
        return open.isEmpty()
                ? recorder.auditRecord().runs().stream()
                        .filter(run -> run.value().equals(word) || run.value().contains("-" + word))
                        .limit(1)
                        .map(recorder::progress)
                        .toList()
                : open;
    }
}
