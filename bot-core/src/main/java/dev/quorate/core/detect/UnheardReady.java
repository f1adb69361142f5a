package dev.quorate.core.detect;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.HostView.UnitFacts;
import dev.quorate.core.cluster.LogLine;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// etcd comes up, but its message that it is ready never reaches systemd, which ends the start at its timeout. A longer
/// timeout would only hide that. The member serves for most of each attempt, so it is found both up and down.
final class UnheardReady implements HostCause {
    /// systemd hears the message at once. Within this time a start may have been only just too slow.
    private static final Duration HEARD = Duration.ofSeconds(3);

    private static final Pattern FATE =
            Pattern.compile("start operation timed out|^Start(ing|ed) |[Mm]ain process exited|Failed with result");
    private static final String CAUSE =
            "The unit has Type=notify, and a shell or a container stands between systemd and etcd.";
    private static final String CURE = "Set NotifyAccess=all, or Type=simple.";
    private static final Code ENDED = new Code(
            "ready-not-heard",
            Layer.HOST,
            Severity.WARNING,
            "etcd logs \"ready to serve client requests\", then systemd logs \"start operation timed out\".",
            CAUSE,
            CURE);
    private static final Code PENDING = new Code(
            "unit-stays-activating",
            Layer.HOST,
            Severity.WARNING,
            "etcd serves, but `systemctl start` hangs.",
            CAUSE,
            CURE);

    @Override
    public List<Code> codes() {
        return List.of(ENDED);
    }

    @Override
    public Optional<Finding> on(ExaminedHost host) {
        var fates = fates(host);
        // A later start that has ended without coming up has a cause of its own.
        var endedAgain = fates.stream()
                .dropWhile(line -> !line.text().startsWith("Starting "))
                .anyMatch(line -> !line.text().startsWith("Starting "));
        if (host.isStopped()
                || endedAgain
                || fates.isEmpty()
                || !fates.getFirst().text().contains("timed out")) {
            return Optional.empty();
        }
        var timeout = fates.getFirst();
        return host.unit()
                .flatMap(unit -> readyBefore(host, timeout.at())
                        .map(ready -> ENDED.on(
                                        host.address(),
                                        "etcd comes up on " + host.address()
                                                + ", but systemd does not hear that it is ready, and stops it.")
                                .shownBy(Clue.logged(ready), Clue.logged(timeout))
                                .meaning("Its data needs no replacement. A longer timeout would only hide the fault.")
                                .curedBy(new HostCures(host).override(unit, remedy(unit), setting(unit)))));
    }

    /// Finds the same fault while the member serves.
    static final class WhileUp implements Detector {
        @Override
        public List<Code> codes() {
            return List.of(PENDING);
        }

        @Override
        public List<Finding> in(ClusterState seen) {
            return ExaminedHost.all(seen)
                    .filter(host -> host.isUp()
                            && host.symptoms().startSeconds() > 0
                            && fates(host).isEmpty())
                    .flatMap(host -> pending(host).stream())
                    .toList();
        }
    }

    private static Optional<Finding> pending(ExaminedHost host) {

        return host.unit()
                .filter(unit -> !unit.isPod() && unit.subState().equals("start"))
                .flatMap(unit -> readyBefore(host, host.hostTime())
                        .map(ready -> PENDING.on(
                                        host.address(),
                                        "etcd serves on " + host.address()
                                                + ", but systemd has not heard that it is ready.")
                                .shownBy(Clue.logged(ready), host.read(unit.name() + " is still activating."))
                                .meaning("systemd stops it " + host.symptoms().startSeconds()
                                        + " s after each start (TimeoutStartSec).")
                                .curedBy(new Cure.ByHand(
                                        "On " + host.address() + ", " + remedy(unit)
                                                + ". That takes effect at the next start.",
                                        HostCures.dropIn(unit, setting(unit))))));
    }

    /// What systemd has said about the unit since etcd last became ready.
    private static List<LogLine> fates(ExaminedHost host) {
        return LastStart.sinceReady(host.view(), host.seen()).lines().stream()
                .filter(line -> FATE.matcher(line.text()).find())
                .toList();
    }

    private static Optional<LogLine> readyBefore(ExaminedHost host, Instant time) {
        return new LastStart(host.log())
                .find(LastStart.READY)
                .map(LastStart.Match::line)
                .filter(ready -> ready.at().plus(HEARD).isBefore(time));
    }

    /// A shell hands systemd's socket on to etcd. A container, sudo or a script may not.
    private static boolean canNotify(UnitFacts unit) {
        return unit.container().isEmpty()
                && unit.shellText()
                        .filter(text -> !Pattern.compile("\\b(sudo|su|runuser|env)\\b")
                                .matcher(text)
                                .find())
                        .isPresent();
    }

    private static String remedy(UnitFacts unit) {
        return canNotify(unit)
                ? "let systemd hear etcd through the shell that starts it"
                : "tell systemd not to wait for that message";
    }

    private static String setting(UnitFacts unit) {
        return canNotify(unit) ? "NotifyAccess=all" : "Type=simple";
    }
}
