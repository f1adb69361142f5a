package dev.quorate.core.advice;

import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The findings of one observation, and the next step.
///
/// - `findings`: in the order in which to act on them, with only the cures that work now
/// - `first`: the finding whose cures are the next step; empty if nothing needs doing, or nothing can be done
/// - `holds`: what stops the damage, and comes before the cures of `first`
public record Advice(List<Finding> findings, Optional<Finding> first, Optional<Cure> holds) {
    public Advice {
        findings = List.copyOf(findings);
    }

    /// Returns the same next step beside other findings.
    public Advice withFindings(List<Finding> others) {
        return new Advice(others, first, holds);
    }

    /// The next step, in the order to follow it. It ends with what to type next.
    public List<Cure> nextStep() {
        return endWithCommand(Stream.concat(holds.stream(), first.stream().flatMap(finding -> finding.cures().stream()))
                .toList());
    }

    /// Returns `first` with the whole next step as its cures.
    public Optional<Finding> firstWithNextStep() {
        return first.map(finding -> finding.withCures(nextStep()));
    }

    /// After work by hand, only a new diagnosis can tell how to go on. It gets no button, since the work comes first.
    private static List<Cure> endWithCommand(List<Cure> cures) {
        var all = new ArrayList<>(cures);
        if (!all.isEmpty()) {
            switch (all.getLast()) {
                case Cure.Command _ -> {}
                case Cure.ByHand _ ->
                    all.add(new Cure.Command(
                            "Afterwards, let me check again.", BotCommand.DIAGNOSE, Cure.Turn.AFTERWARDS));
                case Cure.Choice(var words, var yes, var no) ->
                    all.set(all.size() - 1, new Cure.Choice(words, endWithCommand(yes), endWithCommand(no)));
            }
        }
        return all;
    }

    /// The commands of the chat in the next step.
    public List<String> commands() {
        return first.map(Finding::commands).orElse(List.of());
    }

    /// The next step in words. Where several things are wrong, it begins with the host that it is about.
    public List<Report.Row> rows() {
        var rows = new ArrayList<Report.Row>();
        describeFirstHost().map(Report.Row::text).ifPresent(rows::add);
        firstWithNextStep().map(FindingText::cures).ifPresent(rows::addAll);
        return rows;
    }

    /// What a report says right below its headline, because it cannot wait until the rest is read.
    public List<Report.Row> openingRows() {
        return holds.map(cure -> Stream.concat(FindingText.cures(List.of(cure)).stream(), Stream.of(Report.Row.GAP))
                        .toList())
                .orElse(List.of());
    }

    /// The rest of the next step, for a report that has the `openingRows`.
    public List<Report.Row> closingRows() {
        if (holds.isEmpty()) {
            return rows();
        }
        var rest = nextStep().stream()
                .skip(1)
                .flatMap(cure -> cure.spelledOut().stream())
                .toList();
        return Stream.concat(
                        Stream.of(Report.Row.text("First run the commands at the top of this message.")),
                        FindingText.cures(rest).stream())
                .toList();
    }

    /// Names the host to begin with, where several things are wrong.
    Optional<String> describeFirstHost() {
        return holds.isPresent() ? Optional.empty() : first.flatMap(this::describeFirstHost);
    }

    private Optional<String> describeFirstHost(Finding finding) {
        var ending = nextStep().equals(finding.cures()) ? " When they are done, ask `diagnose` for the next step." : "";
        var others = findings.stream()
                .filter(other -> other.matters()
                        && !Findings.isAboutSnapshots(other)
                        && (other.subject() instanceof Subject.Host
                                || !other.cures().isEmpty())
                        && !other.subject().equals(finding.subject()));
        return finding.subject() instanceof Subject.Host(var host)
                        && others.anyMatch(other -> !other.cures().equals(finding.cures()))
                ? FindingText.alsoNeededOn(finding, findings)
                        .or(() -> Optional.of("There is more than one problem. The steps below deal with " + host
                                + " first." + ending))
                : Optional.empty();
    }
}
