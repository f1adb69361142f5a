package dev.quorate.core.detect.load;

import static dev.quorate.core.plan.HostShell.command;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Optional;

/// etcd has nearly as many files and connections open as it may.
public final class OpenFilesDetector implements Detector {
    static final Code TOO_MANY_FILES = new Code("too-many-open-files", Layer.LOAD, Severity.WARNING);

    public static final LogPattern FILE_LIMIT_LINE = LogPattern.of("too many open files")
            .orFrom("etcd v3.4.23 etcdserver/metrics.go", "of (?:the )?file descriptors? (?:are|limit is) used");

    @Override
    public List<Finding> in(ClusterState seen) {
        return ObservedMember.all(seen).stream()
                .flatMap(member -> detectOnMember(member).stream())
                .toList();
    }

    /// A member at its limit serves no metrics, so the host's figures come first.
    private static Optional<Finding> detectOnMember(ObservedMember member) {
        var process = member.process().filter(one -> one.mostOpenFiles() > 0);
        long open = process.map(HostExam.EtcdProcess::openFiles)
                .or(() -> member.latestValue(Metric.OPEN_FILES))
                .orElse(0L);
        long most = process.map(HostExam.EtcdProcess::mostOpenFiles)
                .or(() -> member.latestValue(Metric.MOST_FILES))
                .orElse(0L);
        if (!isNearLimit(open, most)) {
            return Optional.empty();
        }
        var host = member.host();
        return Optional.of(TOO_MANY_FILES
                .on(host, "etcd on " + host + " is running out of file descriptors.")
                .as(member.isAnswering() ? Severity.WARNING : Severity.CRITICAL)
                .shownBy(Clue.read(
                        member.seen().at(),
                        Amounts.groupThousands(open) + " of " + Amounts.groupThousands(most) + " are open."))
                .shownBy(member.logEvidence(FILE_LIMIT_LINE))
                .meaning("etcd keeps the last " + HostExam.EtcdProcess.RESERVED_FILES
                        + " for itself, so new clients hang before the limit is reached. Clients that are already"
                        + " connected keep working.")
                .curedBy(cures(member)));
    }

    public static boolean isNearLimit(long open, long most) {
        return most > 0 && (open >= most - HostExam.EtcdProcess.RESERVED_FILES || open >= 0.8 * most);
    }

    public static List<Cure> cures(ObservedMember member) {
        var host = member.host();
        var limit = member.unit()
                .filter(unit -> unit.container().isEmpty())
                .map(unit -> "LimitNOFILE of " + unit.name())
                .orElse("etcd's limit of open files");
        var port = member.view().endpoint().port();
        return List.of(
                new Cure.ByHand(
                        "On " + host + ", count the connections of each client, and restart one that leaks them.",
                        command("ss -Htn state established", "( sport = :" + port + " )")
                                + " | awk '{ sub(/:[0-9]+$/, \"\", $4); print $4 }' | sort | uniq -c | sort"
                                + " -rn | head"),
                new Cure.ByHand("If they are all needed, raise " + limit + ", and restart one member at a time."));
    }
}
