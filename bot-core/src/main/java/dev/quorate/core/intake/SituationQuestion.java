package dev.quorate.core.intake;

import dev.quorate.core.advice.Advisor;
import dev.quorate.core.clienterror.ErrorExplanation;
import dev.quorate.core.clienterror.ErrorPaste;
import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.RestoreChoice;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.command.Topic;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.facts.HostFinder;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.layout.PlanExplanation;
import dev.quorate.core.layout.StepExplanation;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import dev.quorate.core.question.DiagnoseQuestion;
import dev.quorate.core.question.HostResourcesText;
import dev.quorate.core.question.UrgencyText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The diagnosis, with what else the situation has for this inquiry below its first lines. During an incident that is
/// its beginning, and what the advised repair would mean. Afterwards it is the recap of the incident. Pasted errors
/// are explained there too.
///
/// - `past`: the newest incident or repair, if it is recent enough for this topic
record SituationQuestion(ParsedCommand.Inquiry inquiry, Optional<RecentEpisode> past) implements Question {
    /// Keeps the answer about a milder repair from passing for one about a restore.
    static final String RESTORE_CAUTION = "A restore stops the cluster, and loses every write since its snapshot.";

    private static final DiagnoseQuestion DIAGNOSIS = new DiagnoseQuestion();

    @Override
    public Phrase phrase() {
        return DIAGNOSIS.phrase();
    }

    @Override
    public String summary() {
        return DIAGNOSIS.summary();
    }

    @Override
    public Set<Detail> details() {
        return DIAGNOSIS.details();
    }

    @Override
    public boolean samplesTwice() {
        return inquiry.paste().map(ErrorPaste::mayComeFromLoad).orElse(true);
    }

    @Override
    public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
        var named = inquiry.members().stream()
                .flatMap(target -> HostFinder.find(seen, target).stream())
                .distinct()
                .toList();
        var only = named.stream().findFirst().filter(_ -> named.size() == 1).map(host -> new Target(host.value()));
        var diagnosis =
                samplesTwice() ? DIAGNOSIS.answer(only, seen, planner) : DIAGNOSIS.answerOnce(only, seen, planner);
        if (isAboutThePast(seen)) {
            var rows = new ArrayList<>(List.of(diagnosis.rows().getFirst()));
            rows.addAll(warnOfRestore(seen));
            rows.addAll(describePast(seen));
            return Report.of(withPreface(rows)).judging(true).offering(List.of("postmortem"));
        }
        var rows = new ArrayList<>(diagnosis.rows());
        var end = rows.contains(Report.Row.GAP) ? rows.indexOf(Report.Row.GAP) : rows.size();
        var more = new ArrayList<>(warnOfRestore(seen));
        if (inquiry.topic() == Topic.RESOURCES && only.isEmpty()) {
            (named.isEmpty() ? seen.voterHosts() : named)
                    .stream().sorted().forEach(host -> more.addAll(HostResourcesText.of(host, seen)));
        }
        if (diagnosis.verdict() == Report.Verdict.HEALTHY) {
            more.addAll(describePast(seen));
        } else {
            more.addAll(describeIncident(diagnosis, seen, planner));
        }
        inquiry.paste()
                .ifPresent(
                        paste -> more.addAll(new ErrorExplanation(paste, seen, diagnosis.findings(), planner).rows()));
        // The line that announces a second answer stays the last one.
        rows.addAll(diagnosis.moreFollows() && end == rows.size() ? end - 1 : end, more);
        return diagnosis.withRows(withPreface(rows));
    }

    @Override
    public Optional<Report> followUp(
            Optional<Target> member, ClusterState first, ClusterState second, Planner planner) {
        return isAboutThePast(first) ? Optional.empty() : DIAGNOSIS.followUp(member, first, second, planner);
    }

    /// Only a question about the present needs the load measured.
    private boolean isAboutThePast(ClusterState seen) {
        return past.isPresent()
                && inquiry.topic() != Topic.STATE
                && inquiry.topic() != Topic.RESOURCES
                && Findings.areHealthy(seen, Findings.detect(seen));
    }

    /// The question may be about a restore that has already happened, so the state comes first. A cluster without a
    /// quorum cannot be stopped, and the advice for it says itself what would be lost.
    private List<Report.Row> warnOfRestore(ClusterState seen) {
        return inquiry.topic() == Topic.RESTORE && seen.health() instanceof ClusterHealth.Clear
                ? List.of(Report.Row.text(RESTORE_CAUTION))
                : List.of();
    }

    private List<Report.Row> withPreface(List<Report.Row> rows) {
        var preface = switch (inquiry.topic()) {
            case STATE ->
                inquiry.paste().stream()
                        .filter(paste -> !paste.isKnown())
                        .map(_ -> "I do not know this error. Here is the state of the cluster.");
            case UNKNOWN -> Stream.of(Grammar.NOT_UNDERSTOOD + " Here is the state of the cluster.");
            case PLAN, STEPS, APPROVAL -> Stream.of("No plan is open.");
            case HISTORY ->
                past.flatMap(RecentEpisode::lastRun).isPresent()
                        ? Stream.<String>empty()
                        : Stream.of("I have run no plan here, and I do not see what people do on the hosts.");
            case MEMBERS, RESOURCES, RESTORE, CAUSE, OVERVIEW, CLIENTS, DATA, RISK, UNDO, OLD_DATA, DURATION ->
                Stream.<String>empty();
        };
        return Stream.concat(preface.map(Report.Row::text), rows.stream()).toList();
    }

    private List<Report.Row> describePast(ClusterState seen) {
        var rows = new ArrayList<Report.Row>();
        past.ifPresent(recap -> {
            rows.add(Report.Row.GAP);
            if (inquiry.topic() == Topic.UNDO && recap.lastRun().isPresent()) {
                rows.add(Report.Row.text("A run that has ended cannot be rolled back."));
            }
            recap.lastRun().ifPresent(run -> rows.addAll(describeSteps(run.plan(), seen)));
            recap.lines().stream().map(Report.Row::text).forEach(rows::add);
            if (inquiry.topic() == Topic.CAUSE) {
                rows.add(Report.Row.text(
                        "My record does not show who or what brought that about, so it may happen again. Look"
                                + " for it in the host's journal and your automation, shortly before the fault."));
            }
        });
        return rows;
    }

    private List<Report.Row> describeIncident(Report diagnosis, ClusterState seen, Planner planner) {
        var rows = new ArrayList<Report.Row>();
        past.flatMap(RecentEpisode::openSince)
                .ifPresent(since -> rows.add(Report.Row.text("I first saw the fault at " + Utc.clock(since) + ", "
                        + Amounts.roughly(Duration.between(since, seen.at())) + " ago.")));
        if (inquiry.topic() == Topic.UNKNOWN || inquiry.topic() == Topic.OVERVIEW || inquiry.topic() == Topic.RESTORE) {
            rows.add(Report.Row.text(RestoreChoice.of(seen)
                    .map(choice -> choice.best().describeSource())
                    .orElse("I have no snapshot to restore.")));
        }
        if (inquiry.topic() == Topic.UNKNOWN && seen.exam().runs().isEmpty()) {
            rows.add(Report.Row.text("No plan is open. `help` lists what you can ask."));
        }
        if (inquiry.topic() == Topic.CLIENTS) {
            rows.add(Report.Row.text(new UrgencyText(seen, diagnosis.findings()).describeClients()));
        }
        var topics = inquiry.topic() == Topic.PLAN
                ? PlanExplanation.TOPICS
                : PlanExplanation.TOPICS.stream()
                        .filter(inquiry.topic()::equals)
                        .toList();
        var command = diagnosis.buttons().stream().findFirst().map(BotCommand::parse);
        command.filter(_ -> !topics.isEmpty())
                .flatMap(new Advisor(planner, seen)::findPlan)
                .ifPresent(plan -> {
                    rows.add(Report.Row.GAP);
                    rows.add(Report.Row.text("I advise " + command.orElseThrow() + ". This is what it would mean:"));
                    if (inquiry.steps().isEmpty()) {
                        topics.forEach(topic -> rows.addAll(new PlanExplanation(plan, seen).rowsOn(topic)));
                    }
                    rows.addAll(describeSteps(plan, seen));
                });
        return rows;
    }

    private List<Report.Row> describeSteps(Plan plan, ClusterState seen) {
        var via = Stream.concat(seen.answered().stream(), seen.endpoints().stream())
                .map(EndpointView::endpoint)
                .findFirst();
        return via.stream()
                .flatMap(url -> inquiry.steps().stream()
                        .flatMap(number -> new StepExplanation(plan, url).rows(number).stream()))
                .toList();
    }
}
