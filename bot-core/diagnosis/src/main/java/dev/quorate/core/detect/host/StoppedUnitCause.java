package dev.quorate.core.detect.host;

import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.cluster.logs.FatalLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.logs.ParsedLine;
import dev.quorate.core.detect.data.DataLossCures;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.detect.start.StartGate;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.plan.Mask;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Utc;
import java.util.List;
import java.util.Optional;

/// Nothing starts etcd, and nothing else is known to be wrong: it was stopped, masked or killed, or systemd gave up.
public final class StoppedUnitCause implements HostCause {
    private static final LogPattern STOP_LINE = LogPattern.of("^Stopp(ed|ing) ");
    static final LogPattern START_LIMIT_LINE = LogPattern.of("[Ss]tart request repeated too quickly");
    private static final LogPattern KILL_LINE = LogPattern.of("code=killed, status=(9/KILL|15/TERM)");
    private static final LogPattern DEPENDENCY_LINE = LogPattern.of("^Dependency failed for ");
    private static final LogPattern PANIC_LINE =
            LogPattern.of("^").atLeast(ParsedLine.Level.PANIC).or(LogPattern.of("panic"));

    private static final Code STOPPED_BY_HAND = new Code("stopped", Layer.PROCESS, Severity.WARNING);
    private static final Code MASKED = new Code("masked", Layer.PROCESS, Severity.WARNING);
    public static final Code START_LOCKED = new Code("start-locked", Layer.PROCESS, Severity.WARNING);
    private static final Code START_LIMIT = new Code("start-limit-hit", Layer.PROCESS, Severity.WARNING);
    private static final Code NOT_RESTARTED = new Code("not-restarted", Layer.PROCESS, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        return host.unit()
                .filter(unit -> (unit.stopped() || (unit.crashLoops() && new LoggedFaultCheck(host).isFixed()))
                        && host.isMember()
                        && !host.isMaskedByRun())
                .flatMap(unit ->
                        unit.masked() ? Optional.of(maskedFinding(host, unit)) : detectIfSafeToStart(host, unit));
    }

    private static Finding maskedFinding(ObservedHost host, UnitFacts unit) {

        var at = host.address();
        var unmask = new Cure.ByHand(
                "Find out why it was masked. If that reason no longer applies, unmask it on " + at + ".",
                Mask.lift(unit));
        return MASKED.on(at, unit.name() + " is masked on " + at + ", so nothing can start etcd.")
                .shownBy(findStopLines(host))
                .meaning("Somebody masked it on purpose. While it is masked, I cannot see its settings or its"
                        + " data.")
                .curedBy(unmask, new HostCures(host).startMember("Then start etcd."));
    }

    private static Optional<Finding> detectIfSafeToStart(ObservedHost host, UnitFacts unit) {
        var log = host.lastStart();
        var isFixed = new LoggedFaultCheck(host).isFixed();
        if (!DataLossCures.isSafeToStart(host) || (log.find(PANIC_LINE).isPresent() && !isFixed)) {
            return Optional.empty();
        }
        var race = BootRace.find(host).filter(found -> log.lines().contains(found.failure()));
        return explainStop(host, unit, isFixed)
                .map(finding -> race.map(found -> finding.code()
                                .on(host.address(), found.describe())
                                .shownBy(Clue.logged(found.failure())))
                        .orElseGet(
                                () -> isFixed ? finding : finding.shownBy(log.findEvidence(FatalLine.LOGGED_AS_FATAL))))
                .map(finding -> addCure(finding, host))
                .map(finding -> race.map(found -> finding.meaning(finding.meaning() + " " + found.describePrevention()))
                        .orElse(finding));
    }

    private static Finding addCure(Finding finding, ObservedHost host) {
        var intact = "Its data is still on disk, so the member does not need to be replaced.";
        var cures = new HostCures(host);
        var opening = finding.code().equals(START_LOCKED) ? "If the reason for the lock has passed, start" : "Start";
        var start = cures.startMember(opening + " etcd on " + host.address() + " with its existing data.");
        return switch (StartGate.judgeForPlanning(StartRequest.toRejoin(host.address(), host.seen()), host.seen())) {
            case StartVerdict.Safe _, StartVerdict.Unknown _ ->
                finding.meaning(intact).curedBy(start);
            case StartVerdict.Final last ->
                finding.meaning(intact + " " + last.why())
                        .curedBy(cures.startMember("WARNING: This start makes the upgrade final. " + last.instead()
                                + "\nIf you have done that, or if you want the upgrade, start etcd on " + host.address()
                                + " with its existing data."));
            case StartVerdict.Unsafe(var reason, var why, var remedy) ->
                switch (reason) {
                    case DATA ->
                        finding.meaning(why + " Keep etcd stopped on " + host.address() + ".")
                                .keepingStopped(List.of(host.address()));
                    case SETTINGS ->
                        finding.meaning(intact + " " + why)
                                .curedBy(remedy.cures())
                                .curedBy(cures.startMember("Then start etcd."));
                };
        };
    }

    private static Optional<Finding> explainStop(ObservedHost host, UnitFacts unit, boolean isFixed) {
        var log = host.lastStart();
        var at = host.address();
        if (unit.isStartLocked()) {
            return Optional.of(lockedFinding(host));
        }
        if (host.isStopped()) {
            var stop = findStopLines(host);
            var failed = log.findEvidence(DEPENDENCY_LINE);
            var how = !failed.isEmpty()
                    ? " was not started because a unit that it needs failed."
                    : stop.isEmpty() && !unit.startsAtBoot() ? " is stopped, and not enabled at boot." : " is stopped.";
            return Optional.of(
                    STOPPED_BY_HAND.on(at, unit.name() + " on " + at + how).shownBy(failed.isEmpty() ? stop : failed));
        }
        if (host.symptoms().result().equals("start-limit-hit")
                || log.find(START_LIMIT_LINE).isPresent()) {
            return Optional.of(START_LIMIT
                    .on(
                            at,
                            "systemd gave up on " + unit.name() + " on " + at
                                    + " after too many start attempts in a row.")
                    .shownBy(log.findEvidence(START_LIMIT_LINE)));
        }
        if (log.find(KILL_LINE).isPresent()) {
            return Optional.of(NOT_RESTARTED
                    .on(at, "etcd on " + at + " was killed, and systemd does not restart it.")
                    .shownBy(log.findEvidence(KILL_LINE)));
        }

        var summary = "etcd on " + at + " exited because of a problem that has since been fixed, and systemd "
                + (unit.stopped() ? "does not restart it." : "has not restarted it yet.");
        return isFixed ? Optional.of(NOT_RESTARTED.on(at, summary)) : Optional.empty();
    }

    private static Finding lockedFinding(ObservedHost host) {
        var at = host.address();
        var stop = host.seen().lineage().stops().get(at);
        if (stop == null) {
            return START_LOCKED.on(at, "etcd on " + at + " is stopped, and a plan has locked its start.");
        }
        var summary = "etcd on " + at + " is stopped and locked, because " + stop.asker() + " asked for that. It was"
                + " stopped at " + Utc.day(stop.at()) + ".";
        // As evidence, the reason is shown without markup. It must stay one line, and inside its quotation marks.
        var reason = stop.reason()
                .map(typed -> typed.replaceAll("\\s+", " ").replaceAll("[`\"]", "'"))
                .map(words -> Clue.read(stop.at(), stop.asker() + ": \"" + words + "\""));
        return START_LOCKED.on(at, summary).shownBy(reason.stream().toList());
    }

    /// Of a pod, these are the lines about kubelet.
    private static List<Clue> findStopLines(ObservedHost host) {
        return (host.unit().flatMap(StaticPod::of).isPresent() ? new StartLog(host.logLines()) : host.lastStart())
                .findEvidence(STOP_LINE);
    }
}
