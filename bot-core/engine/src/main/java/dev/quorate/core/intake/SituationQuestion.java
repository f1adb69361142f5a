package dev.quorate.core.intake;

import dev.quorate.core.advice.Advice;
import dev.quorate.core.advice.Advisor;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.clienterror.ErrorExplanation;
import dev.quorate.core.clienterror.ErrorPaste;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.command.FreeTextParser;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.command.Topic;
import dev.quorate.core.detect.ClientImpact;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.facts.ClientRestarts;
import dev.quorate.core.detect.facts.HostFinder;
import dev.quorate.core.detect.facts.LostWritesCheck;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.detect.warnings.RecentWarnings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.layout.PlanExplanation;
import dev.quorate.core.layout.StepExplanation;
import dev.quorate.core.notice.KeyResultText;
import dev.quorate.core.notice.Recap;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.question.BriefDiagnosis;
import dev.quorate.core.question.DiagnoseQuestion;
import dev.quorate.core.question.HostResourcesText;
import dev.quorate.core.question.RebootWarning;
import dev.quorate.core.question.UrgencyText;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The answer to an inquiry that no open plan answers. A complaint or a pasted error gets the whole diagnosis. A
/// question
/// gets the state in one line and its own paragraph, from the advised repair or from the last incident.
///
/// - `past`: the newest incident or repair, if it is recent enough for this topic
/// - `typed`: the message
record SituationQuestion(ParsedCommand.Inquiry inquiry, Optional<RecentEpisode> past, String typed)
        implements Question {
    /// Keeps the answer about a milder repair from passing for one about a restore.
    static final String RESTORE_CAUTION = "A restore stops the cluster, and loses every write since its snapshot.";

    static final String PREVIEW_HINT =
            "`preview` before a plan's command shows its commands as a script, and runs nothing.";

    /// Whoever asks about these may believe that a plan is open.
    private static final Set<Topic> PLAN_TOPICS = Set.of(
            Topic.PLAN, Topic.STEPS, Topic.HOSTS, Topic.RISK, Topic.UNDO, Topic.DURATION, Topic.APPROVAL, Topic.ALL);

    private static final int MAX_OFFERS = 3;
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

    /// Only a question about the present needs the load measured, and a repair has just checked the cluster itself.
    @Override
    public boolean samplesTwice() {
        return inquiry.topic() == Topic.STATE
                ? inquiry.paste().map(ErrorPaste::mayComeFromLoad).orElse(true)
                : past.isEmpty() && (inquiry.topic() == Topic.URGENCY || inquiry.topic() == Topic.CAUSE);
    }

    @Override
    public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
        var report = answerTopic(seen, planner);
        if (asksWhetherDataIsLost()) {
            var rows = new ArrayList<>(report.rows());
            rows.addFirst(Report.Row.text(describeLostData(seen)));
            report = report.withRows(rows);
        }
        return FreeTextParser.speaksOfStop(typed) ? RebootWarning.putFirst(report, inquiry.members(), seen) : report;
    }

    private boolean asksWhetherDataIsLost() {
        return inquiry.topic() == Topic.DATA && inquiry.guess().isAboutCluster();
    }

    private Report answerTopic(ClusterState seen, Planner planner) {
        var advisor = new Advisor(planner, seen);
        var findings = Findings.detectWithSnapshots(seen);
        var isHealthy = Findings.areHealthy(seen, findings);
        if (needsWholeDiagnosis(seen, isHealthy)) {
            return diagnose(seen, planner);
        }
        var brief = new BriefDiagnosis(seen, advisor.adviseOn(findings));
        var rows = new ArrayList<>(List.of(brief.headline()));
        var next = new ArrayList<>(inquiry.guess().alternatives());
        var command =
                inquiry.guess().isAboutCluster() ? Optional.<BotCommand>empty() : choosePlan(brief.advice(), isHealthy);
        rows.addAll(describePresent(seen, brief.advice().findings()));
        if (command.isPresent()) {
            rows.addAll(describePlan(command.get(), seen, advisor));
            if (isHealthy || inquiry.topic() == Topic.COMMANDS) {
                next.addFirst("preview " + command.get().typed());
            }
        } else if (isHealthy && past.isPresent()) {
            rows.addAll(describePast(past.get(), seen));
            next.addAll(List.of("brief", "postmortem"));
        } else if (isHealthy && inquiry.topic() == Topic.DATA) {
            if (!asksWhetherDataIsLost()) {
                rows.add(Report.Row.text(describeLostData(seen)));
            }
            next.addFirst("changes");
        } else if (isHealthy && inquiry.topic() == Topic.OLD_DATA) {
            rows.add(Report.Row.text("My record has no repair of this cluster."));
            next.addFirst("status");
        } else if (isHealthy) {
            next.addAll(List.of("diagnose", "history"));
        }
        return offerMore(brief.below(rows), next);
    }

    static String describeLostData(ClusterState seen) {
        var loss = Findings.detect(seen).stream()
                .filter(finding -> Findings.isLostData(finding) || Findings.isMassDeletion(finding))
                .findFirst();
        if (loss.isPresent()) {
            return loss.get().summary();
        }
        return switch (LostWritesCheck.judge(seen)) {
            case Verdict.Holds _ -> "I see no sign of lost data, but I do not notice a few deleted keys by myself.";
            case Verdict.Unchecked(var why) -> "I have not checked for lost data, because " + why + ".";
            case Verdict.Not(var why, _) -> "Ask `diagnose`, because " + why + ".";
        };
    }

    /// Without a quorum, every general question is a question for the way out.
    private boolean needsWholeDiagnosis(ClusterState seen, boolean isHealthy) {
        var isGeneral =
                Set.of(Topic.URGENCY, Topic.PLAN, Topic.RESTORE, Topic.DATA).contains(inquiry.topic());
        return inquiry.topic() == Topic.STATE
                || (isHealthy ? samplesTwice() : inquiry.topic() == Topic.CAUSE)
                || (isGeneral && !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear));
    }

    /// Ends the report with the first few of these commands, as a line and as buttons.
    static Report offerMore(Report report, List<String> commands) {
        var offered = commands.stream()
                .filter(command -> !report.buttons().contains(command))
                .distinct()
                .limit(MAX_OFFERS)
                .toList();
        if (offered.isEmpty()) {
            return report;
        }
        var rows = new ArrayList<>(report.rows());
        rows.add(listMore(offered));
        return report.withRows(rows)
                .offering(Stream.concat(report.buttons().stream(), offered.stream())
                        .toList());
    }

    private static Report.Row listMore(List<String> commands) {
        return Report.Row.text("More: `" + String.join("`, `", commands) + "`");
    }

    private Report diagnose(ClusterState seen, Planner planner) {
        var named = findNamedHosts(seen);
        var only = named.size() == 1 ? Optional.of(new Target(named.getFirst().value())) : Optional.<Target>empty();
        var diagnosis =
                samplesTwice() ? DIAGNOSIS.answer(only, seen, planner) : DIAGNOSIS.answerOnce(only, seen, planner);
        if (inquiry.topic() == Topic.URGENCY
                && inquiry.members().isEmpty()
                && diagnosis.findings().stream().noneMatch(Finding::matters)) {
            return shortenNotes(diagnosis);
        }
        var rows = new ArrayList<>(diagnosis.rows());
        var end = rows.contains(Report.Row.GAP) ? rows.indexOf(Report.Row.GAP) : rows.size();
        var more = new ArrayList<Report.Row>();
        if (diagnosis.verdict() == Report.Verdict.HEALTHY) {
            past.ifPresent(episode -> more.addAll(episode.rowsOn(Topic.STATE)));
        } else {
            describeBeginning(seen).map(Report.Row::text).ifPresent(more::add);
        }
        inquiry.paste()
                .ifPresent(
                        paste -> more.addAll(new ErrorExplanation(paste, seen, diagnosis.findings(), planner).rows()));
        if (!inquiry.guess().alternatives().isEmpty()) {
            more.add(listMore(inquiry.guess().alternatives()));
        }
        // The line that announces a second answer stays the last one.
        rows.addAll(diagnosis.moreFollows() && end == rows.size() ? end - 1 : end, more);
        if (inquiry.paste().filter(paste -> !paste.isKnown()).isPresent() && !isQuotedIn(diagnosis)) {
            rows.addFirst(Report.Row.text("I do not know this error. Here is the state of the cluster."));
        }
        return diagnosis
                .withRows(rows)
                .offering(Stream.concat(diagnosis.buttons().stream(), inquiry.guess().alternatives().stream())
                        .toList());
    }

    private boolean isQuotedIn(Report diagnosis) {
        return diagnosis.findings().stream()
                .flatMap(finding -> finding.evidence().stream())
                .anyMatch(clue -> clue.quoted() && ErrorPaste.isSameError(typed, clue.text()));
    }

    /// Whoever asks whether all is well needs no cure for each note.
    private Report shortenNotes(Report diagnosis) {
        var rows = new ArrayList<>(List.of(diagnosis.rows().getFirst()));
        rows.addAll(RecentWarnings.describeAmong(diagnosis.findings()));
        rows.addAll(FindingText.listNotes(diagnosis.findings().stream()
                .filter(finding -> !finding.code().equals(RecentWarnings.CODE))
                .toList()));
        if (diagnosis.moreFollows()) {
            rows.add(diagnosis.rows().getLast());
        }
        return offerMore(
                diagnosis.withRows(rows).offering(List.of()),
                Stream.concat(inquiry.guess().alternatives().stream(), Stream.of("diagnose", "health"))
                        .toList());
    }

    @Override
    public Optional<Report> followUp(
            Optional<Target> member, ClusterState first, ClusterState second, Planner planner) {
        return needsWholeDiagnosis(first, Findings.areHealthy(first, Findings.detectWithSnapshots(first)))
                ? DIAGNOSIS.followUp(member, first, second, planner)
                : Optional.empty();
    }

    private List<Address> findNamedHosts(ClusterState seen) {
        return inquiry.members().stream()
                .flatMap(target -> HostFinder.find(seen, target).stream())
                .distinct()
                .toList();
    }

    private List<Report.Row> describePresent(ClusterState seen, List<Finding> findings) {
        var rows = new ArrayList<Report.Row>();
        var urgency = new UrgencyText(seen, findings);
        // A cluster without a quorum cannot be stopped, and the advice for it says itself what would be lost.
        if (inquiry.isAboutRestore() && ClusterHealth.of(seen) instanceof ClusterHealth.Clear) {
            rows.add(Report.Row.text(RESTORE_CAUTION + " "
                    + Survey.chooseRestore(seen)
                            .map(choice -> choice.best().describeSource())
                            .orElse("I have no snapshot to restore.")));
        }
        switch (inquiry.topic()) {
            case URGENCY, DATA, PLAN -> rows.addAll(urgency.rows());
            case CLIENTS -> {
                if (inquiry.isAboutRestore()) {
                    rows.add(Report.Row.text(ClientImpact.ofRestore(seen).describe()));
                } else if (inquiry.guess().mentionedPlan().isEmpty()) {
                    rows.addAll(urgency.describeClients(ClientImpact.areNamedIn(typed)));
                }
            }
            case DURATION -> describeBeginning(seen).map(Report.Row::text).ifPresent(rows::add);
            case COMMANDS -> rows.add(Report.Row.text(PREVIEW_HINT));
            case RESOURCES -> {
                var named = findNamedHosts(seen);
                (named.isEmpty() ? TrustedMemberList.voterHosts(seen) : named)
                        .stream().sorted().forEach(host -> rows.addAll(HostResourcesText.of(host, seen)));
            }
            case HISTORY -> {
                if (past.flatMap(RecentEpisode::lastRun).isEmpty()) {
                    rows.add(Report.Row.text("I have run no plan here, and I do not see what people do on the hosts."));
                } else if (!Findings.areHealthy(seen, findings)) {
                    rows.addAll(past.orElseThrow().rowsOn(Topic.HISTORY));
                }
            }
            case RESTORE ->
                rows.add(Report.Row.text(new ClientRestarts(seen.lineage().clients()).explain()));
            case STATE, CAUSE, OLD_DATA, STEPS, HOSTS, RISK, UNDO, APPROVAL, ALL -> {}
        }
        if (PLAN_TOPICS.contains(inquiry.topic()) && !inquiry.guess().isAboutCluster()) {
            rows.add(Report.Row.text("No plan is open."));
        }
        return rows;
    }

    private Optional<String> describeBeginning(ClusterState seen) {
        return past.flatMap(RecentEpisode::openSince)
                .map(since -> "I first saw the fault at " + Utc.clock(since) + ", "
                        + Amounts.roughly(Duration.between(since, seen.at())) + " ago.");
    }

    /// Returns the plan that the words name, unless it has just run, or else the advised one.
    private Optional<BotCommand> choosePlan(Advice advice, boolean isHealthy) {
        var mentioned = inquiry.guess().mentionedPlan().map(BotCommand::parse);
        if (isHealthy) {
            var done = past.flatMap(RecentEpisode::lastRun)
                    .map(run -> BotCommand.parse(run.plan().title()).verb());
            return mentioned.filter(command -> !done.equals(Optional.of(command.verb())));
        }
        var isOfRepair = inquiry.topic().isAnsweredByPlan()
                && !inquiry.isAboutRestore()
                && (!inquiry.steps().isEmpty() || (inquiry.topic() != Topic.PLAN && inquiry.topic() != Topic.CLIENTS));
        return isOfRepair
                ? mentioned.or(() -> advice.commands().stream().findFirst().map(BotCommand::parse))
                : mentioned;
    }

    private List<Report.Row> describePlan(BotCommand command, ClusterState seen, Advisor advisor) {
        var rows = new ArrayList<Report.Row>();
        advisor.findPlan(command)
                .ifPresent(plan -> rows.addAll(
                        inquiry.steps().isEmpty()
                                ? new PlanExplanation(plan, seen, ClientImpact.areNamedIn(typed))
                                        .rowsOn(inquiry.topic())
                                : describeSteps(plan, seen)));
        if (!rows.isEmpty()) {
            rows.addFirst(Report.Row.text("This is what " + command + " would mean."));
        }
        advisor.findRefusal(command)
                .ifPresent(refusal -> rows.add(
                        Report.Row.text("I would not plan \"" + command.typed() + "\" now. " + refusal.why())));
        return rows;
    }

    private List<Report.Row> describePast(RecentEpisode episode, ClusterState seen) {
        var rows = new ArrayList<>(episode.rowsOn(inquiry.topic()));
        if (episode.openSince().isPresent()) {
            rows.addFirst(
                    Report.Row.text("Its last incident is not closed yet, so the next lines may be out of date."));
        }
        episode.lastRun().map(RunProgress::plan).ifPresent(plan -> {
            rows.addAll(describeSteps(plan, seen));
            if (inquiry.topic() == Topic.STEPS) {
                rows.addAll(new PlanExplanation(plan, seen, false).rowsOn(Topic.STEPS));
            }
            if (inquiry.topic() == Topic.CLIENTS) {
                // After a rebuild, that is where the clients to restart are named.
                rows.add(Report.Row.text(episode.recap().toLine(Recap.Part.LEFT_TO_DO)));
            }
            if (inquiry.topic() == Topic.UNDO) {
                rows.addFirst(Report.Row.text(episode.lastRun()
                        .filter(run -> run.state() == RunState.DONE)
                        .flatMap(KeyResultText::describeUndo)
                        .orElse("A run that has ended cannot be rolled back.")));
            }
        });
        if (inquiry.topic() == Topic.CAUSE) {
            rows.add(Report.Row.text(
                    "My record does not show what led to that, so it may happen again. Look in the host's"
                            + " journal and your automation."));
        }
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
