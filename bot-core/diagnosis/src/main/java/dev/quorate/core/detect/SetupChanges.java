package dev.quorate.core.detect;

import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostTimes;
import dev.quorate.core.cluster.logs.FatalLine;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.detect.host.LoggedFaultCheck;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Where no cause is known, says how a member differs from its own past, and from the members that work.
record SetupChanges(ObservedMember member) {
    /// How far back a change counts if the log does not tell when etcd was last ready.
    private static final Duration DEFAULT_LOOKBACK = Duration.ofDays(7);
    private static final int MAX_FILES = 4;

    /// etcd may say that it is ready, and fail over a setting of its client port a moment later.
    private static final Duration SAME_START_MARGIN = Duration.ofSeconds(2);

    /// A finding that only asks for a start is not the whole truth if etcd has ended with an error, and nothing shows
    /// that its cause is gone.
    static Finding addCheckBeforeStart(Finding finding, ObservedHost host) {
        var onlyStarts = finding.layer() == Layer.PROCESS
                && !finding.cures().isEmpty()
                && finding.cures().getFirst() instanceof Cure.Command command
                && !command.isStop();
        if (!onlyStarts || host.isStopped() || new LoggedFaultCheck(host).isFixed()) {
            return finding;
        }
        return FatalLine.in(host.lastStart().lines())
                .flatMap(fatal -> ObservedMember.at(host.address(), host.seen())
                        .flatMap(member ->
                                new SetupChanges(member).addCheckAfterError(fatal, finding.keeping(_ -> false))))
                .map(checked -> checked.curedBy(finding.cures()))
                .orElse(finding);
    }

    /// Returns the finding with what to check. A file that was changed after the error may be its cure.
    private Optional<Finding> addCheckAfterError(LogLine fatal, Finding finding) {
        var newest = changedFiles().stream().findFirst().map(Map.Entry::getValue);
        if (newest.filter(fatal.at()::isBefore).isPresent()) {
            return Optional.empty();
        }
        if (newest.isPresent() && lastReadyAt().isPresent()) {
            return Optional.of(addDifferences(finding));
        }
        if (!FatalLine.LOGGED_AS_FATAL.matches(fatal)) {
            return Optional.empty();
        }
        return Optional.of(addDifferences(finding.curedBy(new Cure.ByHand("On " + member.host()
                + ", fix the error that etcd has logged. Skip this if you have already done so."))));
    }

    /// Adds what was found as evidence, and what to check as a cure.
    Finding addDifferences(Finding finding) {
        var now = member.seen().at();
        var differences = SetupDifferences.of(member);
        var unlike = "Unlike on " + differences.listReferenceHosts() + ", ";
        var differing = Stream.of(differences.compareHosts(), differences.compareSettings())
                .filter(clauses -> !clauses.isEmpty())
                .map(clauses -> new Clue(now, unlike + String.join("; ", clauses) + ".", true))
                .toList();
        var files = changedFiles();
        var found = finding.shownBy(describeChanges(files).stream().toList()).shownBy(differing);
        if (!files.isEmpty()) {
            return found.curedBy(new Cure.ByHand("On " + member.host() + ", check the last change to "
                    + TextEscaper.sanitizeName(files.getFirst().getKey()) + ", and revert it if it was a mistake."));
        }
        if (!differing.isEmpty()) {
            return found.curedBy(new Cure.ByHand("On " + member.host() + ", correct what differs from "
                    + differences.listReferenceHosts() + ", unless the difference is intended."));
        }
        return differences.models().isEmpty()
                ? found
                : found.shownBy(Clue.read(
                        now, "I see no difference from the setup of " + differences.listReferenceHosts() + "."));
    }

    private Optional<Clue> describeChanges(List<Map.Entry<String, Instant>> files) {
        var booted =
                hostTimes().booted().filter(lookbackStart()::isBefore).map(at -> "the host booted at " + Utc.day(at));
        var changed = files.stream()
                .limit(MAX_FILES)
                .map(file -> TextEscaper.sanitizeName(file.getKey()) + " changed at " + Utc.day(file.getValue()));
        var clauses = Stream.concat(changed, booted.stream()).toList();
        var period = lastReadyAt()
                .map(at -> "Since etcd was last ready, at " + Utc.day(at))
                .orElse("In the last " + DEFAULT_LOOKBACK.toDays() + " days");
        var changes = clauses.isEmpty() ? "none of its configuration files changed" : String.join("; ", clauses);
        return hostTimes().files().isEmpty()
                ? Optional.empty()
                : Optional.of(Clue.read(member.seen().at(), period + ": " + changes + "."));
    }

    /// The newest first.
    private List<Map.Entry<String, Instant>> changedFiles() {
        return hostTimes().files().entrySet().stream()
                .map(file -> Map.entry(file.getKey(), file.getValue().changed()))
                .filter(file -> file.getValue().isAfter(lookbackStart()))
                .sorted(Map.Entry.<String, Instant>comparingByValue().reversed().thenComparing(Map.Entry::getKey))
                .toList();
    }

    private Instant lookbackStart() {
        return lastReadyAt().orElse(member.hostTime().minus(DEFAULT_LOOKBACK));
    }

    private Optional<Instant> lastReadyAt() {
        var log = member.seen().exam().log(member.host());
        var failures = log.stream()
                .filter(FatalLine.LOGGED_AS_FATAL::matches)
                .map(LogLine::at)
                .toList();
        return log.reversed().stream()
                .filter(StartLog.READY_LINE::matches)
                .map(LogLine::at)
                .filter(at -> failures.stream()
                        .noneMatch(end -> !end.isBefore(at) && end.isBefore(at.plus(SAME_START_MARGIN))))
                .findFirst()
                .or(hostTimes()::ready);
    }

    private HostTimes hostTimes() {
        return member.inspection().map(HostExam::timeline).orElse(HostTimes.UNKNOWN);
    }
}
