package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.logs.FatalLine;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.List;

/// A member that serves between its stops.
public final class RepeatedStopDetector implements Detector {

    private static final Code CODE = new Code("stops-repeatedly", Layer.PROCESS, Severity.WARNING);

    /// A plan restarts members, and its thread says so.
    @Override
    public List<Finding> in(ClusterState seen) {
        if (seen.exam().underWay().isPresent()) {
            return List.of();
        }
        return ObservedMember.all(seen).stream()
                .filter(ObservedMember::isServing)
                .flatMap(member -> RecentStops.find(member).map(stops -> toFinding(member, stops)).stream())
                .toList();
    }

    /// Whether its finding already tells of the limit that this host's etcd has reached.
    static boolean explainsLimit(ObservedHost host) {
        return new RepeatedStopDetector()
                .in(host.seen()).stream().anyMatch(finding -> finding.isOn(host.address()) && finding.matters());
    }

    private static Finding toFinding(ObservedMember member, RecentStops stops) {
        var at = member.host();
        var finding = CODE.on(
                        at,
                        "etcd on " + at + " is up for now, but it has stopped " + stops.count() + " times recently.")
                .shownBy(stops.last().map(Clue::logged).stream().toList());
        return switch (stops.kind()) {
            case UNKNOWN ->
                finding.as(Severity.NOTE)
                        .meaning("If nobody meant these stops, it will probably stop again.")
                        .curedBy(readLog(at));
            case BY_TIMER ->
                finding.meaning("systemd is told to stop it at regular intervals, so expect it to stop again. Its data"
                                + " is not the cause.")
                        .curedBy(new Cure.ByHand(
                                "On " + at + ", find the timer, cron job or configuration management that restarts it.",
                                "systemctl list-timers",
                                "journalctl --since -30min | grep -B 3 'Stopping.*[Ee]tcd' | tail -n 20"));
            case BY_ITSELF ->
                addCause(
                        finding.meaning("Unless you have removed the cause, expect it to stop again."),
                        ObservedHost.at(at, member.seen()).orElseThrow());
        };
    }

    /// The causes read the end of the run before the present one.
    private static Finding addCause(Finding finding, ObservedHost host) {
        var started = host.inspection()
                .flatMap(HostExam::process)
                .map(HostExam.EtcdProcess::started)
                .orElse(host.hostTime());
        var before = new StartLog(host.logLines()).filter(line -> line.at().isBefore(started));
        var lastRun = before.find(StartLog.READY_LINE)
                .map(ready ->
                        before.filter(line -> line.at().isAfter(ready.line().at())))
                .orElse(before);
        var cause = RecurringLimitDetector.detectOnHost(host)
                .or(() ->
                        TerminatedPodCause.explain(new ObservedHost(host.seen(), host.health(), host.view(), lastRun)));
        if (cause.isEmpty()) {
            return finding.shownBy(
                            FatalLine.in(lastRun.lines())
                                    .map(Clue::logged)
                                    .filter(clue -> !finding.evidence().contains(clue))
                                    .stream()
                                    .toList())
                    .curedBy(readLog(host.address()));
        }
        return finding.shownBy(cause.get().evidence())
                .meaning(finding.meaning() + " " + cause.get().summary() + " "
                        + cause.get().meaning())
                .curedBy(cause.get().cures());
    }

    private static Cure readLog(Address host) {
        return new Cure.Command("See how it ended:", BotCommand.logs(host));
    }
}
