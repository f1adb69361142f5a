package dev.quorate.core.question;

import dev.quorate.core.advice.Advisor;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.bot.SlowBotDetector;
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
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// `health`: the state, then cause and next step, then one line per member.
public record HealthQuestion() implements Question {
    private static final int MAX_FINDINGS = 6;

    @Override
    public Phrase phrase() {
        return Phrase.of("health");
    }

    @Override
    public String summary() {
        return "the state of the cluster and its members";
    }

    @Override
    public Set<Detail> details() {
        return Set.of(Detail.ALL_STORED_DATA, Detail.VITALS, Detail.HASHES);
    }

    @Override
    public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
        var advice = new Advisor(planner, seen).adviseOn(Findings.detectWithSnapshots(seen));
        var findings = advice.findings();
        var rows = new ArrayList<Report.Row>(List.of(Report.Row.headline(StatusHeadline.of(seen, findings))));
        rows.addAll(advice.openingRows());
        rows.addAll(new UrgencyText(seen, findings).rows());
        var ofCluster = findings.stream()
                .filter(finding -> !SlowBotDetector.isSlownessNote(finding))
                .toList();
        var shown = ofCluster.stream().limit(MAX_FINDINGS).toList();
        for (var finding : shown.stream().filter(Finding::matters).toList()) {
            var isNext = advice.first().equals(Optional.of(finding));
            rows.add(Report.Row.GAP);
            rows.addAll(isNext ? FindingText.cause(finding) : summarize(finding));
        }
        rows.addAll(FindingText.listNotes(shown));
        if (ofCluster.size() > MAX_FINDINGS) {
            rows.add(Report.Row.text(
                    "`diagnose` shows " + Amounts.count(ofCluster.size() - MAX_FINDINGS, "more finding") + "."));
        }
        if (advice.first().isPresent()) {
            rows.add(Report.Row.GAP);
            rows.addAll(advice.closingRows());
        }
        if (!shown.isEmpty()) {
            rows.add(Report.Row.GAP);
        }
        seen.exam().runs().stream()
                .filter(run -> !run.isUnderWay())
                .forEach(run -> rows.add(
                        Report.Row.text("Plan " + run.plan() + ", \"" + run.title() + "\", waits for approval.")));
        rows.add(Report.Row.text("Seen at " + Utc.clock(seen.at()) + describeData(seen) + "."));
        rows.addAll(new MemberTable(seen).rows());
        findings.stream().filter(SlowBotDetector::isSlownessNote).forEach(note -> rows.addAll(summarize(note)));
        var buttons = Stream.concat(
                advice.commands().stream().limit(1),
                findings.stream().anyMatch(Finding::matters) ? Stream.of("diagnose") : Stream.empty());
        return Report.of(rows)
                .judging(Findings.areHealthy(
                        seen,
                        findings.stream().filter(HealthQuestion::affectsVerdict).toList()))
                .about(findings)
                .offering(buttons.toList());
    }

    /// Scripts use `health` as a probe, and a cluster that is only slow passes it.
    private static boolean affectsVerdict(Finding finding) {
        return finding.layer() != Layer.LOAD || finding.severity() == Severity.CRITICAL;
    }

    /// What concerns the whole cluster keeps its evidence, such as how far each copy of the data goes.
    private static List<Report.Row> summarize(Finding finding) {
        return finding.matters() && finding.subject() instanceof Subject.Cluster
                ? FindingText.cause(finding.meaning(""))
                : List.of(Report.Row.text(finding.summary()));
    }

    private static String describeData(ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear)) {
            return "";
        }
        var compared = switch (DataComparison.of(seen, clear)) {
            case DataComparison.Equal equal when clear.healthyVoters().size() > 1 -> ": " + equal.words();
            case DataComparison.Open(var why) ->
                ", revision " + clear.revision() + ". The data was not compared: " + why;
            case DataComparison.Equal _, DataComparison.Different _ -> ", revision " + clear.revision();
        };
        return compared
                + (clear.isAll(Generation.V2)
                        ? ". Over the v2 API, a member counts as up if a quorum read through it succeeds"
                        : "");
    }
}
