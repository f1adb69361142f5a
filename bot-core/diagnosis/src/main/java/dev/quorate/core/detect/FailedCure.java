package dev.quorate.core.detect;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.UnitCommands;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Notices that a finding has outlasted the cure that was advised for it. The finding then says so, and leads with
/// another step. The old cure stays at the end, because it may have been followed only in part.
///
/// - A command was followed if its plan has been done since.
/// - Work by hand was followed if a file that it names has changed since, or if etcd was restarted as advised.
///
/// `titles` gives the title of a command's plan.
public record FailedCure(ClusterState seen, Function<BotCommand, String> titles) {
    /// The members need this long to connect again.
    private static final Duration TIME_TO_WORK = Duration.ofSeconds(5);

    public static boolean isRepeatedBy(Past.GivenAdvice advice, Finding finding) {
        return advice.code().equals(finding.code().id())
                && advice.subject().equals(finding.subject().word())
                && finding.cures().contains(advice.cure());
    }

    /// Returns the finding as it is, unless its first cure was followed in vain.
    public Finding correct(Finding finding) {
        var advice = seen.exam().past().advice().orElse(null);
        if (advice == null
                || !isRepeatedBy(advice, finding)
                || !finding.cures().getFirst().equals(advice.cure())) {
            return finding;
        }
        var attempt = advice.cure() instanceof Cure.Command command
                ? findRun(command, advice)
                : findWorkByHand(finding, advice);
        return attempt.map(clue -> finding.shownBy(clue).withCures(adviseOtherwise(finding, advice, clue)))
                .orElse(finding);
    }

    /// A run is done only when its members are up, so a member that is down now has a new fault.
    private Optional<Clue> findRun(Cure.Command command, Past.GivenAdvice advice) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear)
                || !clear.downVoters().isEmpty()) {
            return Optional.empty();
        }
        return Optional.ofNullable(advice.doneSince().get(titles.apply(command.request())))
                .map(at -> Clue.read(at, "The plan \"" + command.command() + "\" was done."));
    }

    /// A cure for the whole cluster has been followed only when that shows on every member.
    private Optional<Clue> findWorkByHand(Finding finding, Past.GivenAdvice advice) {
        var attempts = ObservedMember.all(seen).stream()
                .filter(member -> finding.isOn(member.host()) || finding.subject() instanceof Subject.Cluster)
                .map(member -> {
                    var since = advice.at().plus(member.skew());
                    return findChangedFile(member, finding, since)
                            .or(() -> findRestart(member, advice, since))
                            .filter(clue -> clue.at().plus(TIME_TO_WORK).isBefore(member.hostTime()));
                })
                .toList();
        return attempts.isEmpty() || attempts.contains(Optional.<Clue>empty()) ? Optional.empty() : attempts.getLast();
    }

    /// Where etcd must be started for a change to work, the change alone is only half of the cure.
    private static Optional<Clue> findChangedFile(ObservedMember member, Finding finding, Instant since) {
        var advised = FindingText.firstCure(finding);
        var needsStart = member.process().isEmpty() || !finding.commands().isEmpty() || !finding.isOn(member.host());
        return member.inspection().stream()
                .flatMap(exam -> exam.timeline().files().entrySet().stream())
                .filter(file -> advised.contains(file.getKey()))
                .map(file -> Map.entry(file.getKey(), file.getValue().changed()))
                .max(Map.Entry.comparingByValue())
                .filter(file -> file.getValue().isAfter(since))
                .filter(file -> !needsStart || listStarts(member).anyMatch(file.getValue()::isBefore))
                .map(file -> Clue.read(file.getValue(), file.getKey() + " on " + member.host() + " was changed."));
    }

    private static Optional<Clue> findRestart(ObservedMember member, Past.GivenAdvice advice, Instant since) {
        var wasAdvised = member.hasUnit(unit -> advice.cure().lines().contains(UnitCommands.restart(unit.name())));
        return member.process()
                .map(HostExam.EtcdProcess::started)
                .filter(started -> wasAdvised && member.isAnswering() && started.isAfter(since))
                .map(started -> Clue.read(started, "etcd on " + member.host() + " was restarted."));
    }

    private static Stream<Instant> listStarts(ObservedMember member) {
        var logged = member.seen().exam().log(member.host()).stream()
                .filter(StartLog.UNIT_STARTING_LINE
                        .or(StartLog.UNIT_STARTED_LINE)
                        .or(StartLog.LAUNCH_LINE)::matches)
                .map(LogLine::at);
        return Stream.concat(member.process().map(HostExam.EtcdProcess::started).stream(), logged);
    }

    /// After a plan comes the finding's next cure. What follows work by hand may be a harsher plan, which an edit of
    /// a file is too little evidence for, so the log comes first then.
    private List<Cure> adviseOtherwise(Finding finding, Past.GivenAdvice advice, Clue attempt) {
        var cures = new ArrayList<Cure>();
        var old = finding.cures();
        if (advice.cure() instanceof Cure.Command) {
            old.stream()
                    .skip(1)
                    .dropWhile(cure -> cure instanceof Cure.Command next && next.turn() != Cure.Turn.INSTEAD)
                    .forEach(cures::add);
            old = old.subList(0, old.size() - cures.size());
        }
        if (cures.isEmpty()) {
            var host = finding.subject() instanceof Subject.Host(var own)
                    ? own
                    : seen.nameOf(seen.endpoints().getFirst());
            cures.add(new Cure.Command(
                    "The cause may be another one. Read the log of " + host + ".", BotCommand.logs(host)));
        }
        cures.set(
                0,
                cures.getFirst()
                        .withPrefix("My advice of " + Utc.clock(advice.at()) + " has not solved this. " + attempt.text()
                                + " That was at " + Utc.clock(attempt.at()) + ". "));
        cures.add(new Cure.ByHand("Follow my earlier advice again only if something was missing the first time:"));
        cures.addAll(old);
        return cures;
    }
}
