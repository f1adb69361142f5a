package dev.quorate.core.detect.data;

import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.logs.FatalLine;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.settings.ShellWords;
import java.util.List;
import java.util.Optional;

/// etcd has a wal-dir, but the log that belongs to its database is in the data directory. A restore without
/// `--wal-dir` leaves that, and so does a wal-dir that is set without moving the log.
public final class MisplacedWalCause implements HostCause {
    public static final Code OLD_WAL = new Code("restore-left-old-wal", Layer.DATA, Severity.WARNING);
    private static final Code EMPTY_WAL_DIR = new Code("wal-not-in-wal-dir", Layer.PROCESS, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        if (!host.isMember() || !hasMisplacedWal(host)) {
            return Optional.empty();
        }
        var used = host.unit().flatMap(HostView.UnitFacts::walDirectory).orElseThrow();
        return Optional.of(hasFilesIn(used, host) ? oldWalFinding(host, used) : emptyWalDirFinding(host, used));
    }

    /// Whether the database on this host is a restored one, and the log that etcd reads is from before.
    public static boolean hasOldWal(ObservedHost host) {
        return hasMisplacedWal(host)
                && host.unit()
                        .flatMap(HostView.UnitFacts::walDirectory)
                        .filter(used -> hasFilesIn(used, host))
                        .isPresent();
    }

    /// Beside a wal-dir, the host lists the log in the data directory only if that is the newer one.
    private static boolean hasMisplacedWal(ObservedHost host) {
        return host.unit().flatMap(HostView.UnitFacts::walDirectory).isPresent()
                && host.data().isPresent()
                && hasFilesIn(defaultWal(host), host)
                && host.seen().findAnswerAt(host.address()).isEmpty();
    }

    private static String defaultWal(ObservedHost host) {
        return host.data().orElseThrow().path() + "/member/wal";
    }

    private static boolean hasFilesIn(String directory, ObservedHost host) {
        return host.files().stream()
                .anyMatch(file ->
                        file.path().startsWith(directory + "/") && file.path().endsWith(".wal"));
    }

    private static Finding oldWalFinding(ObservedHost host, String used) {
        var finding = OLD_WAL.on(
                        host.address(),
                        "etcd is down on " + host.address() + " because a snapshot was restored without --wal-dir.")
                .shownBy(host.evidence("The restored log is in " + defaultWal(host)
                        + ", but etcd reads the older one in " + used + "."))
                .shownBy(FatalLine.in(host.lastStart().lines()).map(Clue::logged).stream()
                        .toList());
        return new DataLossCures(host).addCures(finding);
    }

    private static Finding emptyWalDirFinding(ObservedHost host, String used) {
        var at = host.address();
        var move = List.of("mv -T " + ShellWords.quote(defaultWal(host)) + " " + ShellWords.quote(used));
        return EMPTY_WAL_DIR
                .on(at, "etcd is down on " + at + " because its write-ahead log is not in its wal-dir.")
                .shownBy(host.evidence(used + " has no log, and " + defaultWal(host) + " has one."))
                .meaning("Its data is still on disk, so the member does not need to be replaced.")
                .curedBy(new StopAdvice(at, host.seen()).before("", "move the log to its wal-dir.", move))
                .curedBy(new HostCures(host).startMember("Then let me check the data and start etcd."));
    }
}
