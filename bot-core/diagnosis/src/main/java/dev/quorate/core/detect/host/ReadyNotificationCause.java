package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.hosts.SystemdUnit;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// etcd comes up, but its message that it is ready never reaches systemd, which ends the start at its timeout. A
/// longer timeout would only hide that. The member serves for most of each attempt, so it is found both up and down.
public final class ReadyNotificationCause implements HostCause {
    /// systemd hears the message at once. Within this time a start may have been only just too slow.
    private static final Duration NOTIFY_GRACE = Duration.ofSeconds(3);

    private static final LogPattern TIMEOUT_LINE = LogPattern.of("start operation timed out");
    private static final LogPattern UNIT_EVENT_LINE = TIMEOUT_LINE
            .or(StartLog.UNIT_STARTING_LINE)
            .or(StartLog.UNIT_STARTED_LINE)
            .or(StartLog.EXIT_LINE);
    private static final Pattern WRAPPER_COMMAND = Pattern.compile("\\b(sudo|su|runuser|env)\\b");
    private static final Code READY_NOT_HEARD = new Code("ready-not-heard", Layer.HOST, Severity.WARNING);
    private static final Code STAYS_ACTIVATING = new Code("unit-stays-activating", Layer.HOST, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var fates = findSystemdLines(host);
        // A later start that has ended without coming up has a cause of its own.
        var endedAgain = fates.stream()
                .dropWhile(line -> !StartLog.UNIT_STARTING_LINE.matches(line))
                .anyMatch(line -> !StartLog.UNIT_STARTING_LINE.matches(line));
        if (host.isStopped() || endedAgain || fates.isEmpty() || !TIMEOUT_LINE.matches(fates.getFirst())) {
            return Optional.empty();
        }
        var timeout = fates.getFirst();
        var unit = host.unit().orElse(null);
        if (unit == null) {
            return Optional.empty();
        }
        var summary = "etcd comes up on " + host.address()
                + ", but systemd does not receive its readiness notification, and stops it.";
        return findReadyLine(host, timeout.at())
                .map(ready -> READY_NOT_HEARD
                        .on(host.address(), summary)
                        .shownBy(Clue.logged(ready), Clue.logged(timeout))
                        .meaning("The member does not need to be replaced. A longer timeout would only hide the fault.")
                        .curedBy(new HostCures(host).overrideUnit(unit, describeFix(unit), fixingSetting(unit))));
    }

    /// Finds the same fault while the member serves.
    public static final class WhileUpDetector implements Detector {
        @Override
        public List<Finding> in(ClusterState seen) {
            return ObservedHost.all(seen)
                    .filter(host -> host.isUp()
                            && host.symptoms().startSeconds() > 0
                            && findSystemdLines(host).isEmpty())
                    .flatMap(host -> detectStuckActivating(host).stream())
                    .toList();
        }
    }

    private static Optional<Finding> detectStuckActivating(ObservedHost host) {

        var unit = host.unit().flatMap(SystemdUnit::of).map(SystemdUnit::unit).orElse(null);
        if (unit == null || !unit.subState().equals("start")) {
            return Optional.empty();
        }
        var at = host.address();
        var summary = "etcd serves on " + at + ", but systemd has not received its readiness notification.";
        var seconds = host.symptoms().startSeconds();
        return findReadyLine(host, host.hostTime())
                .map(ready -> STAYS_ACTIVATING
                        .on(at, summary)
                        .shownBy(Clue.logged(ready), host.evidence(unit.name() + " is still activating."))
                        .meaning("systemd stops it " + Amounts.duration(Duration.ofSeconds(seconds))
                                + " after each start (TimeoutStartSec).")
                        .curedBy(new Cure.ByHand(
                                "On " + at + ", " + describeFix(unit) + ". That takes effect at the next start.",
                                HostCures.dropInCommands(unit, fixingSetting(unit)))));
    }

    /// What systemd has said about the unit since etcd last became ready.
    private static List<LogLine> findSystemdLines(ObservedHost host) {
        return StartLog.sinceReady(host.view(), host.seen()).lines().stream()
                .filter(UNIT_EVENT_LINE::matches)
                .toList();
    }

    private static Optional<LogLine> findReadyLine(ObservedHost host, Instant time) {
        return new StartLog(host.logLines())
                .find(StartLog.READY_LINE)
                .map(StartLog.Match::line)
                .filter(ready -> ready.at().plus(NOTIFY_GRACE).isBefore(time));
    }

    /// A shell hands systemd's socket on to etcd. A container, sudo or a script may not.
    private static boolean canNotify(UnitFacts unit) {
        return unit.container().isEmpty()
                && unit.shellText()
                        .filter(WRAPPER_COMMAND.asPredicate().negate())
                        .isPresent();
    }

    private static String describeFix(UnitFacts unit) {
        return canNotify(unit)
                ? "let systemd accept the notification from a child of the shell that starts etcd"
                : "tell systemd not to wait for that notification";
    }

    private static String fixingSetting(UnitFacts unit) {
        return canNotify(unit) ? "NotifyAccess=all" : "Type=simple";
    }
}
