package dev.quorate.core.question;

import dev.quorate.core.advice.Advice;
import dev.quorate.core.advice.Advisor;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.detect.AdviceOrder;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.bot.SlowBotDetector;
import dev.quorate.core.detect.certificates.CertificateExpiry;
import dev.quorate.core.detect.facts.HostFinder;
import dev.quorate.core.detect.warnings.RecentWarnings;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.OpenRun;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// `diagnose [MEMBER]`: what is wrong, the evidence, what it means, and last the one thing to do.
public record DiagnoseQuestion() implements Question {
    /// More causes than these are only named. The attached file has all of them.
    private static final int MAX_CAUSES_EXPLAINED = 3;

    /// The answer for those findings of an observation that are `shown`, with nothing to follow.
    public static Report reportOn(ClusterState seen, List<Finding> all, Advice shown) {
        var rows = new ArrayList<Report.Row>(List.of(Report.Row.headline(StatusHeadline.of(seen, all))));
        rows.addAll(shown.openingRows());
        rows.addAll(new UrgencyText(seen, all).rows());
        rows.addAll(explainFindings(shown, seen, List.of()));
        return buildReport(rows, seen, all, shown);
    }

    @Override
    public Phrase phrase() {
        return Phrase.of("diagnose X:MEMBER?");
    }

    @Override
    public String summary() {
        return "what is wrong, and the mildest cure";
    }

    @Override
    public Set<Detail> details() {
        var details = EnumSet.of(Detail.NEXT_START, Detail.WARNINGS);
        details.addAll(new HealthQuestion().details());
        return details;
    }

    @Override
    public boolean samplesTwice() {
        return true;
    }

    @Override
    public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
        return diagnose(member, seen, planner, true);
    }

    /// The answer for somebody who takes no second sample.
    public Report answerOnce(Optional<Target> member, ClusterState seen, Planner planner) {
        return diagnose(member, seen, planner, false);
    }

    /// The only answer for somebody who has waited for the second sample. It says that the load was measured, unless a
    /// cause has been found.
    public Report answerAfterMeasuring(Optional<Target> member, ClusterState second, Planner planner) {
        var report = answerOnce(member, second, planner);
        if (!isCauseOpen(second, report.findings())) {
            return report;
        }
        var rows = new ArrayList<>(report.rows());
        var measured = LoadMeasurement.of(second).describe(second.name().value());
        rows.add(rows.contains(Report.Row.GAP) ? rows.indexOf(Report.Row.GAP) : rows.size(), Report.Row.text(measured));
        return report.withRows(rows);
    }

    private static Report diagnose(Optional<Target> member, ClusterState seen, Planner planner, boolean samplesAgain) {
        var host = member.flatMap(target -> HostFinder.find(seen, target));
        var found = addRecentWarnings(Findings.detectWithSnapshots(seen), seen);
        var shown = new Advisor(planner, seen)
                .adviseOn(
                        host.map(named -> AdviceOrder.preferHost(named, found)).orElse(found));
        var all = shown.findings();
        var rows = new ArrayList<Report.Row>(List.of(Report.Row.headline(StatusHeadline.of(seen, all))));
        rows.addAll(shown.openingRows());
        rows.addAll(new UrgencyText(seen, all).rows());
        if (member.isPresent() && host.isEmpty()) {
            rows.add(UnknownHostText.of(seen, member.get()));
        }
        var resources = host.map(named -> HostResourcesText.of(named, seen)).orElse(List.of());
        var sound = host.filter(named -> all.stream().noneMatch(finding -> finding.matters() && finding.isOn(named)));
        if (sound.isPresent()) {
            rows.add(Report.Row.text(describeSoundHost(sound.get(), seen)));
            rows.addAll(resources);
        }
        rows.addAll(explainFindings(shown, seen, sound.isPresent() ? List.of() : resources));
        var measures = samplesAgain && needsSecondSample(seen, all);
        if (measures) {
            rows.add(Report.Row.text(
                    "I am measuring disks, network and load, and will report the result in a few seconds."));
        } else if (samplesAgain && isCauseOpen(seen, all)) {
            rows.add(Report.Row.text("I do not measure disks, network and load on etcd 2."));
        }
        var report = buildReport(rows, seen, all, shown);
        return measures ? report.toBeContinued() : report;
    }

    @Override
    public Optional<Report> followUp(
            Optional<Target> member, ClusterState first, ClusterState second, Planner planner) {
        var before = Findings.detectWithSnapshots(first);
        var advice = new Advisor(planner, second).adviseOn(Findings.detectWithSnapshots(second));
        var all = advice.findings();
        var fresh = all.stream()
                .filter(finding -> finding.matters()
                        ? before.stream().filter(Finding::matters).noneMatch(finding::isLike)
                        // Only the second sample has rates, and without a login the peer port.
                        : (finding.layer() == Layer.LOAD || CertificateExpiry.isExpiryFinding(finding))
                                && before.stream().noneMatch(finding::isLike))
                .toList();
        if (fresh.isEmpty()) {
            var withWarnings = addRecentWarnings(all, first);
            var row = Report.Row.text(
                    LoadMeasurement.of(second).describe(second.name().value())
                            + (RecentWarnings.isAmong(withWarnings)
                                    ? " That covers only the last seconds, and not the warnings in my first answer."
                                    : ""));
            var report = Report.of(List.of(row)).judging(Findings.areHealthy(second, all));
            return Optional.of(report.about(withWarnings)).filter(_ -> needsSecondSample(first, before));
        }
        return Optional.of(
                reportOn(second, all, new Advice(fresh, advice.first().filter(fresh::contains), Optional.empty())));
    }

    /// What etcd has complained about is worth the space, unless an outage or a member that is down has a known cause.
    private static List<Finding> addRecentWarnings(List<Finding> found, ClusterState seen) {
        var faults = found.stream().filter(Findings::affectsHealth).toList();
        var isSerious = faults.stream().anyMatch(finding -> finding.severity() == Severity.CRITICAL)
                || !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear
                        && clear.downVoters().isEmpty());
        var hasCause = faults.stream().anyMatch(finding -> !Findings.isOnlySymptom(finding));
        var isExplained =
                isSerious && hasCause && faults.stream().noneMatch(finding -> finding.layer() == Layer.UNKNOWN);
        return isExplained
                ? found
                : Stream.concat(found.stream(), RecentWarnings.detect(seen, faults.isEmpty() ? found : faults).stream())
                        .toList();
    }

    private static String describeSoundHost(Address host, ClusterState seen) {
        return seen.facts(host).isPresent() || seen.pod(host).isPresent()
                ? "I found nothing wrong on " + host + " itself."
                : "etcd's API shows no fault of " + host + ". I did not inspect that host.";
    }

    /// The metrics of etcd 2 are not read.
    private static boolean needsSecondSample(ClusterState seen, List<Finding> findings) {
        return isCauseOpen(seen, findings)
                && seen.answered().stream()
                        .anyMatch(view -> view.status().version().generation() == Generation.V3);
    }

    /// Whether some member answers, and no finding explains a fault.
    private static boolean isCauseOpen(ClusterState seen, List<Finding> findings) {
        return !seen.answered().isEmpty()
                && findings.stream()
                        .noneMatch(finding -> Findings.affectsHealth(finding) && finding.layer() != Layer.UNKNOWN);
    }

    private static List<Report.Row> explainFindings(Advice advice, ClusterState seen, List<Report.Row> afterCauses) {
        var findings = advice.findings().stream()
                .filter(finding -> !SlowBotDetector.isSlownessNote(finding)
                        && !finding.code().equals(RecentWarnings.CODE))
                .toList();
        var hasFault = findings.stream().anyMatch(Findings::affectsHealth);
        var rows = new ArrayList<>(hasFault ? explainFaults(findings) : List.<Report.Row>of());
        rows.addAll(RecentWarnings.describeAmong(advice.findings()));
        if (!hasFault) {
            rows.addAll(explainWithoutFault(findings, advice));
        }
        if (!afterCauses.isEmpty()) {
            rows.add(Report.Row.GAP);
            rows.addAll(afterCauses);
        }
        rows.addAll(RecentEventsText.of(seen, hasFault));
        seen.exam().runs().stream()
                .filter(run -> !run.isUnderWay()
                        && !advice.commands().contains(BotCommand.explain(run).typed()))
                .forEach(run -> rows.addAll(List.of(
                        Report.Row.GAP,
                        Report.Row.text("Plan " + run.plan() + ", \"" + run.title() + "\", waits for approval. "
                                + BotCommand.explain(run) + " says what it does."))));
        advice.findings().stream()
                .filter(SlowBotDetector::isSlownessNote)
                .forEach(note -> rows.addAll(
                        List.of(Report.Row.GAP, Report.Row.text(note.summary() + " " + SlowBotDetector.CURE))));
        if (advice.first().isPresent()) {
            rows.add(Report.Row.GAP);
            rows.addAll(advice.closingRows());
        } else if (findings.stream()
                .anyMatch(finding -> Findings.affectsHealth(finding) && !Findings.isAboutOpenRun(finding))) {
            seen.exam()
                    .underWay()
                    .filter(run -> run.state() == OpenRun.State.RUNNING)
                    .ifPresent(run -> rows.addAll(List.of(
                            Report.Row.GAP,
                            Report.Row.text("I cannot plan a repair while plan " + run.plan()
                                    + " is running. It halts by itself if it cannot go on, and"
                                    + " `stop` halts it sooner. Then ask `diagnose` for the"
                                    + " next step."))));
        }
        return rows;
    }

    /// Each cause has a paragraph, and the notes share the last one.
    private static List<Report.Row> explainFaults(List<Finding> findings) {
        var byCause = findings.stream()
                .filter(Finding::matters)
                .collect(Collectors.groupingBy(Finding::code, LinkedHashMap::new, Collectors.toList()));
        var causes = List.copyOf(byCause.values());
        var rows = new ArrayList<Report.Row>();
        causes.stream().limit(MAX_CAUSES_EXPLAINED).forEach(alike -> rows.addAll(explainCause(alike)));
        var unexplained = causes.stream().skip(MAX_CAUSES_EXPLAINED).flatMap(List::stream);
        rows.addAll(FindingText.listSummaries("Other problems:", unexplained.toList()));
        // A missing test of the backups is never why etcd has a fault, and beside one it would be read as that.
        rows.addAll(FindingText.listNotes(findings.stream()
                .filter(note -> !(note.code().isHousekeeping() && Findings.isSnapshotWarning(note)))
                .toList()));
        return rows;
    }

    /// The same cause on several hosts is explained once. What it means is repeated only where that differs.
    private static List<Report.Row> explainCause(List<Finding> alike) {
        var first = alike.getFirst();
        var rows = new ArrayList<>(List.of(Report.Row.GAP));
        rows.addAll(FindingText.cause(first));
        var others = alike.subList(1, alike.size());
        var same = others.stream()
                .filter(other -> other.meaning().equals(first.meaning()))
                .map(Finding::summary)
                .toList();
        if (!same.isEmpty()) {
            var seeFirst = first.subject() instanceof Subject.Host(var host)
                            && !first.meaning().isEmpty()
                    ? " What I said about " + host + " applies to "
                            + Amounts.plural(same.size(), "this host", "these hosts") + " too."
                    : "";
            rows.add(Report.Row.GAP);
            same.subList(0, same.size() - 1).forEach(summary -> rows.add(Report.Row.text(summary)));
            rows.add(Report.Row.text(same.getLast() + seeFirst));
        }
        for (var other : others) {
            if (!other.meaning().equals(first.meaning())) {
                rows.addAll(
                        List.of(Report.Row.GAP, Report.Row.text((other.summary() + " " + other.meaning()).strip())));
            }
        }
        return rows;
    }

    /// While etcd is healthy, there is room for the cure of each note.
    private static List<Report.Row> explainWithoutFault(List<Finding> findings, Advice advice) {
        var rows = new ArrayList<Report.Row>();
        var told = new HashSet<Code>();
        for (var finding : findings) {
            var isNew = told.add(finding.code());
            rows.add(Report.Row.GAP);
            if (advice.first().equals(Optional.of(finding))) {
                rows.addAll(FindingText.cause(finding));
            } else {
                rows.addAll(isNew ? FindingText.whole(finding) : List.of(Report.Row.text(finding.summary())));
            }
        }
        return rows;
    }

    /// Of the notes, only the end of a certificate turns into an outage by waiting. Its cure is shown beside no fault.
    private static Stream<String> renewalCommands(List<Finding> shown) {
        return shown.stream()
                .filter(finding -> CertificateExpiry.isExpiryFinding(finding)
                        && shown.stream().noneMatch(Findings::affectsHealth))
                .flatMap(finding -> finding.commands().stream());
    }

    private static Report buildReport(List<Report.Row> rows, ClusterState seen, List<Finding> all, Advice advice) {
        var shown = advice.findings();
        var report = Report.of(rows)
                .judging(Findings.areHealthy(seen, all))
                .about(all)
                .offering(Stream.concat(advice.commands().stream(), renewalCommands(shown))
                        .distinct()
                        .toList());
        var leavesOut = shown.stream()
                        .filter(Finding::matters)
                        .map(Finding::code)
                        .distinct()
                        .count()
                > MAX_CAUSES_EXPLAINED;
        return leavesOut || shown.stream().anyMatch(finding -> finding.matters() && finding.layer() == Layer.UNKNOWN)
                ? report.attaching(new DiagnosisFile(seen, all).toAttachment())
                : report;
    }
}
