package dev.quorate.core.detect;

import dev.quorate.core.cluster.FatalLine;
import dev.quorate.core.cluster.HostExam;
import dev.quorate.core.cluster.HostTimes;
import dev.quorate.core.cluster.Utc;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The answer of last resort: how a member differs from its own past, and from the members that work.
record WhatChanged(Patient member) {
    /// How far back a change counts if the log does not tell when etcd was last ready.
    private static final Duration WITHOUT_LOG = Duration.ofDays(7);
    private static final int MOST_FILES = 4;

    /// A finding that only asks for a start is not the whole truth if etcd has failed since its files were changed.
    static Finding beforeStart(Finding finding, ExaminedHost host) {
        if (finding.layer() != Layer.PROCESS || host.isStopped()) {
            return finding;
        }
        return FatalLine.in(host.lastStart().lines())
                .flatMap(fatal -> Patient.all(host.seen()).stream()
                        .filter(member -> member.host().equals(host.address()))
                        .map(WhatChanged::new)
                        .filter(changes -> changes.ready().isPresent()
                                && changes.changedFiles().stream()
                                        .limit(1)
                                        .anyMatch(file -> !file.getValue().isAfter(fatal.at())))
                        .findFirst())
                .map(changes -> changes.addedTo(finding.keeping(_ -> false)).curedBy(finding.cures()))
                .orElse(finding);
    }

    /// Adds what was found as evidence, and what to check as a cure.
    Finding addedTo(Finding finding) {
        var now = member.seen().at();
        var differences = Differences.of(member);
        var unlike = "Unlike on " + differences.modelNames() + ", ";
        var differing = Stream.of(differences.ofHost(), differences.ofSettings())
                .filter(clauses -> !clauses.isEmpty())
                .map(clauses -> new Clue(now, unlike + String.join("; ", clauses) + ".", true))
                .toList();
        var files = changedFiles();
        var found = finding.shownBy(past(files).stream().toList()).shownBy(differing);
        if (!files.isEmpty()) {
            return found.curedBy(new Cure.ByHand("On " + member.host() + ", check the last change to "
                    + Figures.foreign(files.getFirst().getKey()) + ", and take it back if it was a mistake."));
        }
        if (!differing.isEmpty()) {
            return found.curedBy(new Cure.ByHand("On " + member.host() + ", correct what differs from "
                    + differences.modelNames() + ", unless it is meant to."));
        }
        return differences.models().isEmpty()
                ? found
                : found.shownBy(
                        Clue.read(now, "I see no difference from the setup of " + differences.modelNames() + "."));
    }

    private Optional<Clue> past(List<Map.Entry<String, Instant>> files) {
        var booted = timeline().booted().filter(since()::isBefore).map(at -> "the host booted at " + Utc.day(at));
        var clauses = Stream.concat(
                        files.stream()
                                .limit(MOST_FILES)
                                .map(file ->
                                        Figures.foreign(file.getKey()) + " changed at " + Utc.day(file.getValue())),
                        booted.stream())
                .toList();
        var period = ready().map(at -> "Since etcd was last ready, at " + Utc.day(at))
                .orElse("In the last " + WITHOUT_LOG.toDays() + " days");
        return Optional.of(period)
                .filter(_ -> !timeline().files().isEmpty())
                .map(words -> Clue.read(
                        member.seen().at(),
                        words + ": " + (clauses.isEmpty() ? "no file of its setup changed" : String.join("; ", clauses))
                                + "."));
    }

    /// The newest first.
    private List<Map.Entry<String, Instant>> changedFiles() {
        return timeline().files().entrySet().stream()
                .map(file -> Map.entry(file.getKey(), file.getValue().changed()))
                .filter(file -> file.getValue().isAfter(since()))
                .sorted(Map.Entry.<String, Instant>comparingByValue().reversed().thenComparing(Map.Entry::getKey))
                .toList();
    }

    private Instant since() {
        return ready().orElse(member.hostTime().minus(WITHOUT_LOG));
    }

    private Optional<Instant> ready() {
        return new LastStart(member.seen().exam().log(member.host()))
                .find(LastStart.READY)
                .map(found -> found.line().at())
                .or(timeline()::ready);
    }

    private HostTimes timeline() {
        return member.exam().map(HostExam::timeline).orElse(HostTimes.UNKNOWN);
    }
}
