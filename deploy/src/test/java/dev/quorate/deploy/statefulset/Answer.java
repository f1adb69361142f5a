package dev.quorate.deploy.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Report;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.remedy.Cure;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a person gets for a question or a request.
///
/// - `shell`: the lines to paste, also those of findings whose turn has not come
record Answer(String text, List<Finding> findings, List<String> shell) {
    private static final Pattern CHANGE = Pattern.compile(
            "kubectl.* (delete|scale|set image|annotate|rollout (restart|undo)|patch statefulset) |nodeAffinity");

    static Answer of(Report report) {
        var cures = report.findings().stream().flatMap(finding -> finding.plainCures().stream());
        return new Answer(report.text(), report.findings(), listShellLines(cures));
    }

    static Answer of(Refusal refusal) {
        var cures = refusal.remedy().cures().stream().flatMap(cure -> cure.spelledOut().stream());
        return new Answer(refusal.text(), List.of(), listShellLines(cures));
    }

    private static List<String> listShellLines(Stream<Cure> cures) {
        var byHand = cures.filter(Cure.ByHand.class::isInstance).toList();
        assertThat(byHand)
                .as("commands that PodWork does not list")
                .noneMatch(cure -> cure.podEffect().isEmpty()
                        && String.join(" ", cure.lines()).contains("kubectl"));
        assertThat(byHand)
                .as("changes that would also reach a later pod")
                .noneMatch(
                        cure -> CHANGE.matcher(String.join("\n", cure.lines())).find()
                                && cure.lines().stream().noneMatch(line -> line.contains("{.metadata.uid}")));
        return byHand.stream().flatMap(cure -> cure.lines().stream()).toList();
    }

    Answer followedBy(Answer next) {
        return new Answer(
                text + "\n" + next.text,
                findings,
                Stream.concat(shell.stream(), next.shell.stream()).toList());
    }

    /// The codes of all findings, notes included.
    List<String> codes() {
        return findings.stream().map(finding -> finding.code().id()).toList();
    }

    /// The codes of what is wrong in this pod now.
    List<String> causesIn(String pod) {
        return findings.stream()
                .filter(finding -> finding.matters() && finding.isOn(RecordedKubernetes.addressOf(pod)))
                .map(finding -> finding.code().id())
                .toList();
    }

    Finding finding(String code) {
        assertThat(codes()).as(text).contains(code);
        return findings.get(codes().indexOf(code));
    }

    String script() {
        return String.join("\n", shell);
    }
}
