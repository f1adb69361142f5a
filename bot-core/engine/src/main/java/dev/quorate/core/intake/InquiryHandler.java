package dev.quorate.core.intake;

import dev.quorate.core.clienterror.ErrorExplanation;
import dev.quorate.core.clienterror.ErrorPaste;
import dev.quorate.core.command.FreeTextParser;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.command.Topic;
import dev.quorate.core.detect.ClientImpact;
import dev.quorate.core.detect.facts.ClientRestarts;
import dev.quorate.core.finding.Report;
import dev.quorate.core.layout.RunExplanation;
import dev.quorate.core.layout.StepExplanation;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.notice.RunRecap;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.question.RebootWarning;
import dev.quorate.core.recording.EndpointChooser;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.recording.RunRecorder;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.runner.RunQueue;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Answers `explain`, and questions in people's own words, by the situation. An open plan is explained, unless
/// the words ask about the past or the present of the cluster. Otherwise the
/// answer is the [SituationQuestion]: the diagnosis during an incident, and the recap after it. Nothing is started.
public record InquiryHandler(
        RoomDirectory rooms,
        RunRecorder recorder,
        Notifier notifier,
        IncidentLookup incidents,
        EndpointChooser endpointChooser,
        ClusterQuestionHandler clusterQuestions,
        BotQuestionHandler botQuestions,
        Clock clock) {
    void answer(IncomingMessage incoming, ParsedCommand.Inquiry inquiry) throws InterruptedException {
        if (inquiry.plan().isPresent() && inquiry.topic().isAnsweredByPlan()) {
            explainNamedPlan(incoming, inquiry, inquiry.plan().get());
            return;
        }
        var paste = inquiry.paste().filter(ErrorPaste::isKnown);
        if (paste.isPresent()
                && inquiry.cluster().isEmpty()
                && rooms.clusters(incoming).size() > 1) {
            explainWithoutCluster(incoming, paste.get());
            return;
        }
        var open = listOpenRuns(rooms.queuesFor(incoming, inquiry.cluster()), recorder);
        if (!open.isEmpty() && isAbout(open.getFirst(), inquiry)) {
            explain(incoming, inquiry, open.getFirst(), open.subList(1, open.size()));
            return;
        }
        var past = rooms.findCluster(incoming, inquiry.cluster()) instanceof RoomDirectory.Found(var queue)
                ? incidents
                        .findLatestEpisode(incoming, queue.name())
                        .map(RecentEpisode::of)
                        .filter(recap -> isWanted(recap, inquiry.topic()))
                : Optional.<RecentEpisode>empty();
        var hasOlderRuns = past.flatMap(RecentEpisode::lastRun).isEmpty()
                && rooms.queuesFor(incoming, inquiry.cluster()).stream()
                        .anyMatch(queue ->
                                !recorder.auditRecord().runs(queue.name()).isEmpty());
        if (inquiry.topic() == Topic.HISTORY && hasOlderRuns) {
            botQuestions.answer(
                    incoming, new ParsedCommand.BotQuestion(ParsedCommand.QuestionKind.HISTORY, inquiry.cluster(), ""));
            return;
        }
        clusterQuestions.answer(
                incoming,
                new ParsedCommand.ClusterQuestion(
                        new SituationQuestion(inquiry, past, incoming.text()), inquiry.cluster(), Optional.empty()),
                inquiry.members());
    }

    /// A run that has begun is part of what has happened. What became of the data and the clients still needs a check.
    private static boolean isAbout(RunProgress open, ParsedCommand.Inquiry inquiry) {
        return inquiry.guess().isAboutCluster()
                ? open.state().isUnderWay() && !inquiry.topic().isAboutEffects()
                : inquiry.topic().isAnsweredByPlan();
    }

    /// The run that holds a cluster comes first, and then the newest plan.
    static List<RunProgress> listOpenRuns(List<RunQueue> queues, RunRecorder recorder) {
        return queues.stream()
                .flatMap(queue -> recorder.openRuns(queue.name()).stream())
                .sorted(Comparator.comparing((RunProgress run) -> run.state().isUnderWay())
                        .thenComparing(run -> run.request().posted())
                        .reversed())
                .toList();
    }

    /// A button cannot carry the paste, so it offers only the diagnosis.
    private void explainWithoutCluster(IncomingMessage incoming, ErrorPaste paste) {
        var clusters = rooms.clusters(incoming);
        var rows = new ArrayList<>(ErrorExplanation.meanings(paste));
        rows.add(Report.Row.text("I have not checked any cluster, because this room has " + Amounts.list(clusters)
                + ". Paste the error again with the name of its cluster."));
        notifier.tellWithButtons(
                incoming.place(), new Notice.Reported(Report.of(rows)), rooms.buttonsPerCluster(incoming, "diagnose"));
    }

    private boolean isWanted(RecentEpisode recap, Topic topic) {
        return topic == Topic.CAUSE
                || topic == Topic.OLD_DATA
                || (topic != Topic.RESOURCES
                        && recap.isWithin(
                                topic.isAnsweredByPlan() ? RecentEpisode.LATELY : RecentEpisode.JUST_NOW, clock.now()));
    }

    private void explainNamedPlan(IncomingMessage incoming, ParsedCommand.Inquiry inquiry, String digest)
            throws InterruptedException {
        var open = recorder.findOpenRuns(digest, rooms.clusters(incoming));
        var run = open.size() > 1
                ? Optional.<RunProgress>empty()
                : open.stream().findFirst().or(() -> recorder.findNewestRun(digest, rooms.clusters(incoming)));
        if (run.isEmpty()) {
            notifier.refuse(incoming, CommandRefusals.unknownPlan("I explained nothing.", digest, open.size()));
        } else {
            explain(incoming, inquiry, run.get(), List.of());
        }
    }

    /// What the open plan costs must not pass for the cost of another one that the question names.
    private static Optional<String> findOtherPlan(ParsedCommand.Inquiry inquiry, RunProgress run) {
        var isAboutCost = Set.of(Topic.CLIENTS, Topic.RISK, Topic.DURATION).contains(inquiry.topic());
        return inquiry.guess()
                .mentionedPlan()
                .filter(command -> isAboutCost && !run.plan().title().startsWith(command.split(" ", 2)[0]));
    }

    private void explain(
            IncomingMessage incoming, ParsedCommand.Inquiry inquiry, RunProgress found, List<RunProgress> others)
            throws InterruptedException {
        var cluster =
                rooms.findQueue(found.plan().ask().cluster()).orElseThrow().cluster();
        var seen = clusterQuestions.observeHealth(cluster, found.plan().focus());
        // A run goes on while the cluster is observed.
        var run = recorder.progress(found.run());
        var explanation = new RunExplanation(run, seen, ClientImpact.areNamedIn(incoming.text()));
        var rows = new ArrayList<Report.Row>();
        var next = new ArrayList<>(inquiry.guess().alternatives());
        var topic = inquiry.topic() == Topic.RESTORE ? Topic.DATA : inquiry.topic();
        if (inquiry.isAboutRestore() && !run.plan().makesItAnew()) {
            rows.add(Report.Row.text(SituationQuestion.RESTORE_CAUTION + " The open plan is no restore."));
            if (topic == Topic.CLIENTS) {
                rows.add(Report.Row.text(ClientImpact.ofRestore(seen).describe()));
                topic = Topic.RESTORE;
            } else if (inquiry.topic() == Topic.RESTORE) {
                rows.add(Report.Row.text(new ClientRestarts(seen.lineage().clients()).explain()));
            }
        }
        findOtherPlan(inquiry, run).ifPresent(command -> {
            rows.add(Report.Row.text("This answer is about the open plan, and not about \"" + command + "\"."));
            next.addFirst("preview " + command);
        });
        if (!inquiry.steps().isEmpty()) {
            var steps = new StepExplanation(run.plan(), endpointChooser.chooseEndpoint(run));
            inquiry.steps().forEach(number -> {
                rows.addAll(steps.rows(number));
                rows.add(Report.Row.GAP);
            });
            rows.add(Report.Row.text(explanation.headline()));
        } else if (run.state().isOver()) {
            rows.add(Report.Row.headline(explanation.headline()));
            RunRecap.linesOf(run, recorder.entries(run.run())).stream()
                    .skip(1)
                    .map(Report.Row::text)
                    .forEach(rows::add);
        } else if (topic == Topic.COMMANDS) {
            rows.add(Report.Row.headline(explanation.headline()));
            rows.add(Report.Row.text(
                    run.state().isUnderWay()
                            ? "Do not run its commands by hand while it is under way."
                            : SituationQuestion.PREVIEW_HINT));
            next.addAll(0, explanation.listNextQuestions(Topic.STEPS));
            if (!run.state().isUnderWay()) {
                botQuestions.grammar().findPreview(run.plan().ask()).ifPresent(next::addFirst);
            }
        } else {
            rows.addAll(explanation.rows(topic));
            if (topic == Topic.DATA) {
                // Words such as `data loss?` may also have been meant for the present.
                rows.add(Report.Row.text("So far: " + SituationQuestion.describeLostData(seen)));
            }
            next.addAll(explanation.listNextQuestions(topic));
        }
        others.forEach(
                other -> rows.add(Report.Row.text("Also open: \"" + other.plan().title()
                        + "\". For that plan, say `explain " + other.digest().brief() + "`.")));
        // By the time of a click, another plan may be the newest.
        var suffix = rooms.clusters(incoming).size() > 1 ? " on " + seen.name() : "";
        next.replaceAll(command -> botQuestions.grammar().parse(command) instanceof ParsedCommand.Inquiry other
                        && other.topic().isAnsweredByPlan()
                ? command + " " + run.digest().brief()
                : command + suffix);
        var answer = SituationQuestion.offerMore(Report.of(rows), next);
        var report = FreeTextParser.speaksOfStop(incoming.text())
                ? RebootWarning.putFirst(answer, inquiry.members(), seen)
                : RebootWarning.addTo(answer, inquiry.members(), seen);
        notifier.tell(
                incoming.place(),
                new Notice.Reported(report),
                List.of(run.request().posted(), run.request().expires()));
    }
}
