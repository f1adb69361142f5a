package dev.quorate.core.intake;

import dev.quorate.core.advice.Advisor;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.command.CommandButton;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.gate.keys.KeyFolder;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Target;
import dev.quorate.core.planning.PlanFactory;
import dev.quorate.core.planning.TargetResolver;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.port.KeyWorkQueue;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.question.BriefDiagnosis;
import dev.quorate.core.question.ChangesQuestion;
import dev.quorate.core.question.DiagnoseQuestion;
import dev.quorate.core.question.HealthQuestion;
import dev.quorate.core.question.MissingSourceQuestion;
import dev.quorate.core.question.RebootWarning;
import dev.quorate.core.question.SettingQuestion;
import dev.quorate.core.question.StatusHeadline;
import dev.quorate.core.recording.AdviceMemory;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.recording.OpenRuns;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.LastingCause;
import dev.quorate.core.run.RunState;
import dev.quorate.core.runner.RunQueue;
import dev.quorate.core.snapshot.SnapshotProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers the questions about a cluster: one observation, then the report. They work while a run is under way.
public record ClusterQuestionHandler(
        PlanFactory planning,
        RoomDirectory rooms,
        Notifier notifier,
        People people,
        Observer observer,
        UnaryOperator<ClusterState> addPast,
        AdviceMemory adviceMemory,
        RunRecorder recorder,
        Supplier<SnapshotProvider> snapshots,
        Clock clock) {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterQuestionHandler.class);
    private static final Duration HALT_WAIT = Duration.ofSeconds(20);
    private static final Duration CHANGES_LIMIT = Duration.ofMinutes(2);

    void answer(IncomingMessage incoming, ParsedCommand.ClusterQuestion command) throws InterruptedException {
        answer(incoming, command, List.of());
    }

    /// `named` are members that the message names besides the question's own.
    void answer(IncomingMessage incoming, ParsedCommand.ClusterQuestion command, List<Target> named)
            throws InterruptedException {
        if (command.question().isConfidential()
                && people.findByAccount(incoming.account()).isEmpty()) {
            var unknown = CommandRefusals.unknownAccount(incoming.account());
            var why = "I show " + command.question().phrase().head()
                    + " only to people who are listed in my configuration.";
            notifier.refuseToAsker(incoming, new Refusal(unknown.code(), "I showed nothing.", why, unknown.instead()));
            return;
        }
        switch (rooms.findCluster(incoming, command.cluster())) {
            case RoomDirectory.NotFound(var refusal) ->
                notifier.tellWithButtons(
                        incoming.place(), new Notice.Refused(refusal), buttonsPerCluster(incoming, command));
            case RoomDirectory.Found(var queue) -> answer(incoming, command, named, queue);
        }
    }

    private void answer(
            IncomingMessage incoming, ParsedCommand.ClusterQuestion command, List<Target> named, RunQueue queue)
            throws InterruptedException {
        var cluster = queue.cluster();
        var question = command.question();
        if (question instanceof ChangesQuestion changes) {
            answerChanges(incoming, changes, cluster);
            return;
        }
        var seen = afterBlockedRun(
                queue,
                observer.queuedAs(joinQueue(incoming))
                        .observe(cluster, new Purpose.ForAnswer(List.of(), addPast), detailsFor(question, cluster)));
        var planner = planning.plannerForAnswer(cluster, clock, question);
        if (question instanceof MissingSourceQuestion source) {
            var advice = new Advisor(planner, seen).advise();
            var findings = advice.findings().stream()
                    .filter(Finding::matters)
                    .map(Finding::withoutLogs)
                    .toList();
            var refusal = source.refusal(seen, planner, advice);
            notifier.tell(incoming.place(), new Notice.Refused(refusal, Notice.Audience.ROOM, findings));
            return;
        }
        var member = new TargetResolver(cluster.names(), seen).resolveForQuestion(command.member());
        var answer = RebootWarning.answer(question, member, named, seen, planner);
        sendReport(incoming, question, addNextStep(answer, question, cluster, seen), seen.name(), seen.at());
        if (question.samplesTwice()) {
            var later = observer.observe(cluster, new Purpose.SecondSample(seen));
            question.followUp(member, seen, later, planner)
                    .ifPresent(report -> sendReport(incoming, question, report, later.name(), later.at()));
        }
    }

    /// A run that waits in vain is about to halt. Only then can an answer name a next step that works.
    private ClusterState afterBlockedRun(RunQueue queue, ClusterState seen) throws InterruptedException {
        var running = queue.activeRun()
                .filter(run -> run.state() == RunState.RUNNING && !run.mark().isUndo());
        if (running.flatMap(run -> LastingCause.find(run, seen))
                .filter(LastingCause::isCertain)
                .isEmpty()) {
            return seen;
        }
        queue.awaitIdle(HALT_WAIT);
        return OpenRuns.addTo(seen, recorder);
    }

    /// Without a quorum, every answer ends with the next step. That needs the data on the hosts, which few questions
    /// read.
    private Report addNextStep(Report report, Question question, ClusterReader cluster, ClusterState seen)
            throws InterruptedException {
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                || question instanceof DiagnoseQuestion
                || question instanceof SituationQuestion) {
            return report;
        }
        var health = new HealthQuestion();
        var known = question.details().containsAll(health.details()) ? seen : observeHealth(cluster, List.of());
        var advice = new Advisor(planning.plannerForAnswer(cluster, clock, health), known).advise();
        return new BriefDiagnosis(known, advice).withNextStep(report);
    }

    /// The change log needs no observation, so its answer does not wait for one while etcd is down. The next step
    /// follows then.
    private void answerChanges(IncomingMessage incoming, ChangesQuestion question, ClusterReader cluster)
            throws InterruptedException {
        var name = cluster.inventory().name();
        var now = clock.now();
        var suffix = rooms.clusters(incoming).size() > 1 ? " on " + name : "";
        var changes = new ChangesReport(question, name, suffix, snapshots.get(), findOwnWrites(name, now));
        if (changes.hasLog()) {
            sendReport(incoming, question, read(changes, incoming, now), name, now);
        }
        var seen = observer.observe(cluster, new Purpose.ForAnswer(List.of(), addPast));
        if (!changes.hasLog()) {
            sendReport(
                    incoming, question, addNextStep(read(changes, incoming, now), question, cluster, seen), name, now);
        } else if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear)) {
            var outage = Report.of(List.of(Report.Row.headline(StatusHeadline.of(seen))));
            sendReport(incoming, question, addNextStep(outage, question, cluster, seen), name, now);
        }
    }

    private Report read(ChangesReport changes, IncomingMessage incoming, Instant now) throws InterruptedException {
        try {
            return joinQueue(incoming).run(CHANGES_LIMIT, () -> changes.read(now));
        } catch (IOException e) {
            return Report.of(List.of(
                    Report.Row.headline("I did not look for changes in " + changes.cluster() + "."),
                    Report.Row.text(IoErrorText.describe(e) + ". Ask again in a minute.")));
        }
    }

    private KeyWorkQueue.Asker joinQueue(IncomingMessage incoming) {
        return planning.keyWork().forPerson(text -> tellOfWait(incoming, text));
    }

    /// The notice says that more follows, so that a script does not take it for the answer.
    void tellOfWait(IncomingMessage incoming, String text) {
        notifier.tell(
                incoming.place(),
                new Notice.Reported(Report.of(List.of(Report.Row.text(text))).toBeContinued()));
    }

    /// Returns the ids of the plans that have written keys, by those revisions. After a loss of data, revisions repeat,
    /// so earlier runs do not count. The answer needs none of this, and must not depend on the store.
    private Map<Long, String> findOwnWrites(ClusterName cluster, Instant now) {
        var breaks = snapshots.get().scheduleState(cluster).changeLog().interruptions().stream()
                .filter(one -> one.cause() == ChangeLogState.Cause.BREAK)
                .map(one -> one.before().at());
        var since = Stream.concat(breaks, Stream.of(now.minus(KeyFolder.JOURNAL_LIFETIME)))
                .max(Instant::compareTo)
                .orElseThrow();
        var plans = new HashMap<Long, String>();
        try {
            for (var run : recorder.listProposedSince(cluster, since)) {
                for (var action : run.plan().actions(Action.OnKeys.class).toList()) {
                    KeyFolder.listWrittenRevisions(Path.of(action.path()))
                            .forEach(
                                    revision -> plans.put(revision, run.digest().brief()));
                }
            }
        } catch (IOException | AuditRecord.StoreException e) {
            LOG.warn("`changes` cannot mark the runs of {}: {}", cluster, e.toString());
        }
        return plans;
    }

    /// Observes as for `health`, so that no other answer knows less about lost data. `focus` are a plan's hosts.
    ClusterState observeHealth(ClusterReader cluster, List<HostFocus> focus) throws InterruptedException {
        return observer.observe(
                cluster, new Purpose.ForAnswer(focus, addPast), detailsFor(new HealthQuestion(), cluster));
    }

    /// A question that names causes also says what `abort` would do to a halted run.
    private Set<Detail> detailsFor(Question question, ClusterReader cluster) {
        var details = new HashSet<>(question.details());
        if (details.contains(Detail.ALL_STORED_DATA)) {
            details.addAll(OpenRuns.detailsFor(cluster.inventory().name(), recorder));
        }
        return details;
    }

    private void sendReport(
            IncomingMessage incoming, Question question, Report report, ClusterName cluster, Instant at) {
        adviceMemory.remember(cluster.value(), report, at);
        var buttons = rooms.clusters(incoming).size() > 1
                ? report.buttons().stream()
                        .map(button -> button + " on " + cluster)
                        .toList()
                : report.buttons();
        var evidence = report.findings().stream().flatMap(finding -> finding.evidence().stream());
        var times = Stream.concat(Stream.of(at), evidence.map(Clue::at)).toList();
        var rows = Stream.concat(report.rows().stream(), notifier.outage().summary().map(Report.Row::text).stream());
        splitByAudience(incoming, question, report.withRows(rows.toList()).offering(buttons))
                .forEach(notice -> notifier.tell(incoming.place(), notice, times));
    }

    /// A room gets the same answer whoever has asked, and a listed asker gets the rest in private. No chat shows a file
    /// to only one person of a room.
    private List<Notice> splitByAudience(IncomingMessage incoming, Question question, Report report) {
        var audience = question.isConfidential() ? incoming.confidentialAudience() : Notice.Audience.ROOM;
        if (incoming.manner() == IncomingMessage.Addressing.PRIVATE || notifier.isLive(incoming.place())) {
            return List.of(new Notice.Reported("", report, audience));
        }
        if (question.isConfidential()) {
            return List.of(new Notice.Reported("", report.withoutFile(), audience));
        }
        var forRoom = new Notice.Reported(report.withoutFile().forRoom());
        var excerpts = new ArrayList<>(report.listExcerpts());
        if (excerpts.isEmpty() || people.findByAccount(incoming.account()).isEmpty()) {
            return List.of(forRoom);
        }
        excerpts.addFirst(Report.Row.text("I left these lines out of my answer in the room:"));
        return List.of(forRoom, new Notice.Reported("", Report.of(excerpts), Notice.Audience.CONFIDENTIAL));
    }

    private List<CommandButton> buttonsPerCluster(IncomingMessage incoming, ParsedCommand.ClusterQuestion command) {
        var words = command.question().phrase().head()
                + command.member().map(member -> " " + member).orElse("")
                + (command.question() instanceof ChangesQuestion changes ? " " + changes.arguments() : "")
                + (command.question() instanceof SettingQuestion setting ? " " + setting.arguments() : "");
        return rooms.buttonsPerCluster(incoming, words.strip());
    }
}
