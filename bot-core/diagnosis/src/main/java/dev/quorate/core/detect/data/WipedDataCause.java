package dev.quorate.core.detect.data;

import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartSafety;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView.DataDirectory;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.util.Optional;
import java.util.regex.Pattern;

/// A member that has run before has lost its data, or has an older copy of it. It cannot come back under its id,
/// because it has forgotten what it acknowledged.

public final class WipedDataCause implements HostCause {
    public static final LogPattern BOOTSTRAPPED_LINE = LogPattern.of("has already been bootstrapped")
            .orFrom("etcd v3.4.23 etcdmain/etcd.go", "previously registered with discovery")
            .orFrom(
                    "etcd v3.4.23 etcdserver/api/v2discovery/discovery.go",
                    "discovery: (?:cluster is full|found duplicate)");
    private static final LogPattern TOCOMMIT_LINE =
            LogPattern.of("tocommit\\(\\d+\\) is out of range \\[lastIndex\\((\\d{1,18})\\)\\]");

    private static final Pattern DATA_PATH_FLAG = Pattern.compile("(data|wal)-dir|(DATA|WAL)_DIR|config-file|^/");

    /// A log that was just bootstrapped has one entry for each member.
    private static final int MAX_BOOTSTRAP_ENTRIES = 9;

    public static final Code DATA_WIPED = new Code("data-wiped", Layer.DATA, Severity.WARNING);
    public static final Code DATA_ROLLED_BACK = new Code("data-rolled-back", Layer.DATA, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        if (!host.isMember()
                || host.findUnstartedMember()
                        .filter(member -> !RebootstrappedCluster.isUnstartedFounder(member, host.seen()))
                        .isPresent()) {
            return Optional.empty();
        }
        return detectEmptyDirectory(host)
                .or(() -> detectLostRaftEntries(host))
                .or(() -> detectDataDefect(host))
                .map(new DataLossCures(host)::addCures);
    }

    private static String describeEmpty(DataDirectory data) {
        var setAside = data.entries().stream()
                .filter(name -> name.matches("member[._-][\\w.-]{1,100}"))
                .reduce((_, later) -> later)
                .map(name -> " It has a directory " + name + " that was moved aside earlier.");
        return data.path() + (data.exists() ? " holds no write-ahead log." : " does not exist.") + setAside.orElse("");
    }

    /// A log whose first bytes are damaged or cannot be read tells no identity either, but its files are there.
    private static Optional<Finding> detectEmptyDirectory(ObservedHost host) {
        var hasLogFiles = host.files().stream().anyMatch(file -> file.path().endsWith(".wal"));
        return host.data()
                .filter(data -> !data.tellsWhoItIs()
                        && !hasLogFiles
                        && !hasUnlistedFiles(data, host)
                        && !host.isMaskedByRun()
                        && !mayUseOtherFiles(host))
                .map(data -> DATA_WIPED
                        .on(
                                host.address(),
                                mayNeverHaveRun(host)
                                        ? host.address()
                                                + " has no data, and its log has no line of etcd, so etcd may never"
                                                + " have started there."
                                        : "etcd is down on " + host.address() + " because its data is gone.")
                        .shownBy(host.evidence(describeEmpty(data)))
                        .shownBy(host.lastStart().findEvidence(BOOTSTRAPPED_LINE)));
    }

    /// Only a member that answers tells one that was added and never started from one that has lost its data.
    public static boolean mayNeverHaveRun(ObservedHost host) {
        return host.seen().answered().isEmpty()
                && host.data().filter(data -> data.entries().isEmpty()).isPresent()
                && host.inspection()
                        .filter(exam -> !exam.unread().contains(HostExam.Part.LOG))
                        .isPresent()
                && host.logLines().stream().noneMatch(line -> line.source() == LogLine.Source.ETCD);
    }

    /// `member` has files, and I could not list them, as on a disk that hangs.
    private static boolean hasUnlistedFiles(DataDirectory data, ObservedHost host) {
        return data.entries().contains("member")
                && data.times().isPresent()
                && host.files().isEmpty();
    }

    /// A script may name another directory than the settings do. And an etcd that has come up has its data open, even
    /// if the files were deleted: stopping it would lose them.
    private static boolean mayUseOtherFiles(ObservedHost host) {
        return host.symptoms().scriptFlags().stream().anyMatch(DATA_PATH_FLAG.asPredicate())
                || host.endpoints().anyMatch(EndpointView.Answered.class::isInstance)
                || (host.hasUnit(UnitFacts::running) && host.lastStart().lines().isEmpty());
    }

    private static Optional<Finding> detectLostRaftEntries(ObservedHost host) {
        var at = host.address();
        var down = "etcd is down " + host.place() + " because its data is ";
        return host.lastStart()
                .find(TOCOMMIT_LINE)
                .filter(line -> DamagedDataCause.isAboutPresentFiles(line, host))
                .map(line -> (Long.parseLong(line.group(1)) <= MAX_BOOTSTRAP_ENTRIES
                                ? DATA_WIPED.on(at, down + "gone: it started with an empty data directory.")
                                : DATA_ROLLED_BACK.on(
                                        at,
                                        down + "outdated: it was probably restored from an older disk or VM image."))
                        .shownBy(line.toEvidence()));
    }

    /// etcd need not have complained: it may be stopped, or wait for a quorum. Data that the cluster lacks is no
    /// such case, however it got there.
    private static Optional<Finding> detectDataDefect(ObservedHost host) {
        var at = host.address();
        var data = new StartSafety(host.seen(), StartRequest.toRejoin(at, host.seen()))
                        .describeCopy()
                        .or(() -> Copy.on(at, host.seen())
                                .map(copy -> "The highest revision that I found in its data is "
                                        + copy.extent().revision() + "."))
                        .map(host::evidence)
                        .stream()
                        .toList();
        var empty = "The data of " + at + " is gone: etcd was started there with an empty data directory.";
        var copied = "The data of " + at
                + " was copied or restored from elsewhere, so it may lack writes that this member had"
                + " already acknowledged.";
        return host.findDataDefect()
                .filter(_ -> host.compareDataToQuorum().filter(Copies::isUnique).isEmpty())
                .flatMap(defect -> switch (defect) {
                    case EMPTY -> Optional.of(DATA_WIPED.on(at, empty)).filter(_ -> !hasMoreExactCause(host));
                    case COPIED -> Optional.of(DATA_ROLLED_BACK.on(at, copied));
                    case REMOVED -> Optional.empty();
                })
                .map(finding ->
                        finding.shownBy(data).shownBy(host.lastStart().findEvidence(ForeignDataCause.REMOVED_LINE)));
    }

    /// A new database beside the old log has no keys either, and neither has the data of a cluster that never served.
    private static boolean hasMoreExactCause(ObservedHost host) {
        return DamagedDataCause.isDamaged(host) || ForeignDataCause.hasDataOfAnotherCluster(host);
    }
}
