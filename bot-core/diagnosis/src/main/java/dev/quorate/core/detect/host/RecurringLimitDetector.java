package dev.quorate.core.detect.host;

import dev.quorate.core.assessment.hosts.MemberQuota;
import dev.quorate.core.assessment.members.MemberDatabase;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.detect.data.CompactionAdvice;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.OldHistory;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.detect.load.OpenFilesDetector;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A member that is up again after it has run into a limit, while nothing has raised that limit.
public final class RecurringLimitDetector implements Detector {
    private static final Code CODE = new Code("limit-reached-earlier", Layer.HOST, Severity.NOTE);

    private static final Duration LOOKBACK = Duration.ofDays(7);

    /// `happened` is a clause. `meaning` and `cures` are of the present.
    private record Limit(Clue evidence, String happened, String meaning, List<Cure> cures, boolean isSlowStart) {
        Limit(Clue evidence, String happened, String meaning, List<Cure> cures) {
            this(evidence, happened, meaning, cures, false);
        }

        Limit(LogLine line, String happened, String meaning, List<Cure> cures) {
            this(Clue.logged(line), happened, meaning, cures);
        }
    }

    @Override
    public List<Finding> in(ClusterState seen) {
        return ObservedHost.all(seen)
                .filter(host -> host.isMember() && host.isUp())
                .flatMap(host -> detectOnHost(host).filter(_ -> !RepeatedStopDetector.explainsLimit(host)).stream())
                .toList();
    }

    /// Reports the newest limit of a host. A change of the settings since then may have been the cure.
    static Optional<Finding> detectOnHost(ObservedHost host) {
        var log = new StartLog(Stream.concat(host.bootFacts().failures().stream(), host.logLines().stream())
                .filter(line -> line.at().isAfter(host.hostTime().minus(LOOKBACK)))
                .sorted(Comparator.comparing(LogLine::at))
                .toList());
        return host.unit().stream()
                .flatMap(unit -> Stream.of(
                        findMemory(host, unit, log),
                        findStartTimeout(host, unit, log),
                        findOpenFiles(host, log),
                        findQuota(host)))
                .flatMap(Optional::stream)
                .filter(limit -> !host.hasNewSettingsSince(limit.evidence().at()))
                .max(Comparator.comparing(limit -> limit.evidence().at()))
                .map(limit -> toFinding(host, limit));
    }

    private static Finding toFinding(ObservedHost host, Limit limit) {
        var finding = CODE.on(
                        host.address(),
                        "etcd on " + host.address() + " " + limit.happened() + " at "
                                + Utc.day(limit.evidence().at()) + ", and its settings have not changed since.")
                .shownBy(limit.evidence())
                .meaning("It works now, but that can happen again. " + limit.meaning())
                .curedBy(limit.cures());
        return limit.isSlowStart() ? OldHistory.addTo(finding, host.seen()) : finding;
    }

    /// A host that has booted since may have more memory now. The kernel does not say whose etcd it has killed, so
    /// one that has run since before the kill was not the victim.
    private static Optional<Limit> findMemory(ObservedHost host, UnitFacts unit, StartLog log) {
        var memory = host.inspection().flatMap(HostExam::memory).orElse(null);
        if (memory == null) {
            return Optional.empty();
        }
        var limit = OutOfMemoryCause.findTightestLimit(memory);
        var cure = limit.flatMap(OutOfMemoryCause::findHigherLimit)
                .map(setting -> new Cure.ByHand(
                        "On " + host.address() + ", raise the unit's memory limit.",
                        HostCures.dropInCommands(unit, setting)))
                .orElse(new Cure.ByHand(
                        "On " + host.address()
                                + ", raise the memory limit of the container if it has one. Otherwise, check"
                                + " what else uses the memory, or add memory to the host.",
                        "ps -eo rss,comm --sort=-rss | head"));
        return log.find(OutOfMemoryCause.OOM_KILL_LINE)
                .map(StartLog.Match::line)
                .filter(line -> hasStartedSince(host, line)
                        && (limit.isPresent()
                                || host.bootTime().filter(line.at()::isBefore).isEmpty()))
                .map(line -> new Limit(
                        line, "was OOM-killed", OutOfMemoryCause.describeMemory(host, memory, limit), List.of(cure)));
    }

    private static boolean hasStartedSince(ObservedHost host, LogLine line) {
        return host.inspection()
                .flatMap(HostExam::process)
                .filter(process -> process.started().plusSeconds(2).isAfter(line.at()))
                .isPresent();
    }

    /// A start without a quorum times out too, and a unit that tries again gets over that by itself.
    private static Optional<Limit> findStartTimeout(ObservedHost host, UnitFacts unit, StartLog log) {
        var seconds = host.symptoms().startSeconds();
        var cure = new Cure.ByHand(
                "On " + host.address() + ", let systemd wait for etcd. This restarts nothing.",
                HostCures.dropInCommands(unit, "TimeoutStartSec=infinity"));
        return log.find(StartTimeoutCause.TIMEOUT_LINE)
                .filter(_ -> seconds > 0 && unit.restart().equals("no"))
                .map(line -> new Limit(
                        Clue.logged(line.line()),
                        "was ended by systemd during a slow start",
                        "TimeoutStartSec is " + Amounts.duration(Duration.ofSeconds(seconds))
                                + ", and systemd does not try again.",
                        List.of(cure),
                        true));
    }

    private static Optional<Limit> findOpenFiles(ObservedHost host, StartLog log) {
        var member = ObservedMember.at(host.address(), host.seen()).orElse(null);
        var process = host.inspection().flatMap(HostExam::process).orElse(null);
        if (member == null
                || process == null
                || OpenFilesDetector.isNearLimit(process.openFiles(), process.mostOpenFiles())) {
            return Optional.empty();
        }
        return log.find(OpenFilesDetector.FILE_LIMIT_LINE)
                .map(line -> new Limit(
                        line.line(),
                        "ran short of file descriptors",
                        "It may open " + Amounts.groupThousands(process.mostOpenFiles()) + ", and has "
                                + Amounts.groupThousands(process.openFiles()) + " open.",
                        OpenFilesDetector.cures(member)));
    }

    /// etcd 3.6 does not log its alarms, so this takes the watch's history. Where the history is compacted regularly,
    /// it was not what filled the database.
    private static Optional<Limit> findQuota(ObservedHost host) {
        var seen = host.seen();
        var isCompacted = CompactionAdvice.findRetention(seen).isPresent()
                || MemberDatabase.servesKubernetes(seen).orElse(false);
        // The alarm is the cluster's, so one member tells of it.
        var leader = ObservedMember.at(host.address(), seen).filter(ObservedMember::isLeader);
        var quota = leader.flatMap(member -> member.vitals().quota()).orElse(null);
        var size = leader.flatMap(ObservedMember::status)
                .map(EndpointView.Status::dbBytes)
                .orElse(null);
        var course = seen.exam().past().members().get(host.address());
        if (isCompacted || quota == null || size == null || course == null || 2 * size > quota) {
            return Optional.empty();
        }
        return Stream.concat(course.sizes().stream(), course.recent().stream())
                .filter(point -> MemberQuota.isNearlyFull(point.dbBytes(), quota))
                .max(Comparator.comparing(Past.Point::at))
                .map(point -> new Limit(
                        Clue.read(
                                point.at(),
                                "The database had " + Amounts.bytes(point.dbBytes()) + ", and its quota is "
                                        + Amounts.bytes(quota) + "."),
                        "reached its quota",
                        "etcd does not compact its history by itself.",
                        List.of(new Cure.ByHand(CompactionAdvice.describe(seen)))));
    }
}
