package dev.quorate.core.detect.data;

import dev.quorate.core.cluster.hosts.HostView.DataDirectory;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.logs.ParsedLine;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// etcd cannot read its database or its write-ahead log, usually after a power failure or a full disk.

public final class DamagedDataCause implements HostCause {
    private static final LogPattern DAMAGED_DB_LINE = LogPattern.of(
                    "(?:open (?:database|backend)|open backend at).{0,400}(?:invalid database|checksum error|version"
                            + " mismatch|file size too small)",
                    "assertion failed: (?:Page expected|page \\d|unexpected type)",
                    "freepages: failed to get all reachable pages")
            .orFrom(
                    "bbolt v1.3.12 freelist.go",
                    "invalid freelist page",
                    "page \\d+ already freed",
                    "invalid page allocation")
            .orFrom("bbolt v1.3.12 cursor.go", "invalid page type")
            .orFrom("bbolt v1.3.12 page.go", "unexpected type/flags")
            .orFrom("etcd v3.4.23 mvcc/kvstore.go", "failed to unmarshal mvccpb", "cannot unmarshal event")
            .orFrom("etcd v3.5.0 server/lease/lessor.go", "failed to unmarshal lease")
            .orFrom(
                    "etcd v3.4.23 mvcc/key_index.go",
                    "store\\.keyindex: .{0,60}unexpected",
                    "unexpected smaller revision");
    private static final LogPattern BBOLT_STACK_FRAME =
            LogPattern.of("^(go\\.etcd\\.io|github\\.com/\\w+)/\\S*b?bolt[./]\\S*\\(.*\\)$");
    private static final LogPattern MISSING_DB_LINE = LogPattern.of(
                    "failed to find database snapshot file",
                    "recovering backend from snapshot error",
                    "failed to recover v3 backend from snapshot")
            .orFrom("etcd v3.3.27 etcdserver/backend.go", "database snapshot file path error")
            .orFrom("etcd v3.4.23 etcdserver/server.go", "database file .{0,300} (?:is missing|does not match)");
    private static final LogPattern DAMAGED_WAL_LINE = LogPattern.of(
                    "wal(?:pb)?: (?:crc mismatch|max entry size limit exceeded|file not found|snapshot (?:not"
                            + " found|mismatch)|slice bounds out of range|conflicting metadata)",
                    "(?:read|open) wal error",
                    "failed to (?:read|repair|open) WAL",
                    "cannot use none as id")
            .or(LogPattern.from(
                            "etcd v3.4.23 wal/decoder.go", "^(?:discovery failed: .{0,20})?(?:unexpected EOF|proto: )")
                    .atLeast(ParsedLine.Level.FATAL))
            .orFrom("etcd v3.4.23 etcdserver/storage.go", "WAL error .{0,80} cannot be repaired")
            .orFrom("etcd v3.4.23 raft/raft.go", "state\\.commit \\d+ is out of range");

    private static final LogPattern INCONSISTENCY_LINE =
            LogPattern.from("etcd v3.4.23 etcdserver/corrupt.go", "found data inconsistency with peers");
    private static final LogPattern HOST_FAULT_LINE = LogPattern.of(
                    ": permission denied",
                    "read-only file system",
                    "no space left on device",
                    "cannot allocate memory",
                    "too many open files")
            .orFrom("Go v1.26.8 runtime/mem_linux.go", "out of memory")
            .orFrom("etcd v3.4.23 pkg/fileutil/lock.go", "file already locked");
    private static final LogPattern CRASH_LINE =
            LogPattern.of("^panic: ").orFrom("Go v1.26.8 runtime/signal_unix.go", "^unexpected fault address");

    /// A failed start may itself touch the files.
    private static final Duration SAME_START_MARGIN = Duration.ofSeconds(10);

    public static final Code DAMAGED_DATABASE = new Code("database-damaged", Layer.DATA, Severity.WARNING);
    public static final Code MISSING_DATABASE = new Code("database-missing", Layer.DATA, Severity.WARNING);
    private static final Code DAMAGED_WAL = new Code("wal-damaged", Layer.DATA, Severity.WARNING);
    private static final Code INCONSISTENT = new Code("data-inconsistent", Layer.DATA, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        return detectDamage(host).filter(_ -> host.isMember()).map(new DataLossCures(host)::addCures);
    }

    public static boolean isDamaged(ObservedHost host) {
        return detectDamage(host).isPresent();
    }

    /// Whether the finding is about data from which etcd cannot start, not even by force.
    public static boolean barsRecovery(Finding finding) {
        return List.of(DAMAGED_DATABASE, MISSING_DATABASE, DAMAGED_WAL, MisplacedWalCause.OLD_WAL)
                .contains(finding.code());
    }

    /// Also for a host that is no member of the cluster that serves now.
    public static boolean barsRecovery(ObservedHost host) {
        return MisplacedWalCause.hasOldWal(host)
                || detectDamage(host).filter(DamagedDataCause::barsRecovery).isPresent();
    }

    /// A database that is older than the log may be whole too.
    public static boolean mayHaveWholeDatabase(ObservedHost host) {
        return !MisplacedWalCause.hasOldWal(host)
                && detectDamage(host)
                        .filter(found -> List.of(DAMAGED_WAL, MISSING_DATABASE).contains(found.code()))
                        .isPresent();
    }

    /// A line says nothing about files that were written after it, as by a restore.
    static boolean isAboutPresentFiles(StartLog.Match line, ObservedHost host) {
        return !DataMove.isReplacedDuringHold(host)
                && host.data()
                        .flatMap(DataDirectory::times)
                        .filter(times -> Stream.concat(Stream.of(times.written()), times.born().stream())
                                .anyMatch(line.line().at().plus(SAME_START_MARGIN)::isBefore))
                        .isEmpty();
    }

    private static Optional<Finding> detectDamage(ObservedHost host) {
        return detectInStartLog(
                        host,
                        MISSING_DB_LINE,
                        MISSING_DATABASE,
                        "its database is missing, or older than its write-ahead log")
                .or(() -> detectInStartLog(host, DAMAGED_WAL_LINE, DAMAGED_WAL, "its write-ahead log is damaged"))
                .or(() -> detectInStartLog(
                        host, INCONSISTENCY_LINE, INCONSISTENT, "its data differs from that of the others"))
                .or(() -> detectInStartLog(host, DAMAGED_DB_LINE, DAMAGED_DATABASE, "its database is damaged"))
                .or(() -> detectInStartLog(
                                host, BBOLT_STACK_FRAME, DAMAGED_DATABASE, "it crashes while it reads its database")
                        .map(found -> found.shownBy(host.lastStart().findEvidence(CRASH_LINE))))
                .or(() -> host.data()
                        .filter(data -> data.damaged() && !host.hasUnit(UnitFacts::running))
                        .map(data -> downFinding(host, DAMAGED_WAL, "its write-ahead log is damaged")
                                .shownBy(host.evidence("I read the write-ahead log in " + data.path()
                                        + ". etcd cannot start from it."))));
    }

    private static Optional<Finding> detectInStartLog(ObservedHost host, LogPattern pattern, Code code, String why) {
        return host.lastStart()
                .find(pattern)
                .filter(line -> isAboutPresentFiles(line, host) && !isHostsFault(host))
                .map(line -> downFinding(host, code, why).shownBy(line.toEvidence()));
    }

    /// etcd reports a file that it may not open, or has no memory for, with the same words as a damaged one.
    private static boolean isHostsFault(ObservedHost host) {
        return host.lastStart().find(HOST_FAULT_LINE).isPresent();
    }

    private static Finding downFinding(ObservedHost host, Code code, String why) {
        return code.on(host.address(), "etcd is down " + host.place() + " because " + why + ".");
    }
}
