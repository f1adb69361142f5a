package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.logs.ParsedLine;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.util.Comparator;
import java.util.Optional;

/// The installed etcd refuses the data: it is older than the cluster, or an upgrade came too early.
public final class WrongVersionCause implements HostCause {
    static final LogPattern DOWNGRADE_LINE = LogPattern.of(
                    "cluster cannot be downgraded",
                    "lower than determined cluster version",
                    "version \\W{0,2}3\\.\\d+\\.\\d+\\W{0,2} is not supported")
            .orFrom("etcd v3.6.14 server/storage/schema/schema.go", "cannot downgrade storage");
    private static final LogPattern FATAL_BLOCKER_LINE = LogPattern.of("detected disallowed (?:v2 WAL|custom content)")
            .orFrom("etcd v3.6.14 server/etcdserver/api/membership/errors.go", "too many learner members")
            .atLeast(ParsedLine.Level.FATAL);
    private static final LogPattern DATA_VERSION_LINE = LogPattern.of(
                    "determined.cluster.version[:=] ?(3\\.\\d{1,3})",
                    "version \\W{0,2}(3\\.\\d{1,3})\\.\\d+\\W{0,2} is not supported")
            .reading("determined-cluster-version");
    private static final String NEEDS_OTHER_VERSION = "The member needs another version of etcd, not a replacement.";

    private static final Code DOWNGRADED = new Code("data-from-newer-etcd", Layer.HOST, Severity.WARNING);
    private static final Code UPGRADED_TOO_EARLY = new Code("upgraded-too-early", Layer.HOST, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var errors = new StartErrorMatcher(host);
        var installed = host.etcdVersion().map(version -> "etcd " + version).orElse("the installed etcd");
        var written = host.lastStart().find(DATA_VERSION_LINE).map(line -> "etcd " + line.group(1));
        var needed = host.seen().answered().stream()
                .max(Comparator.comparing(view -> view.status().version()))
                .filter(view -> host.etcdVersion()
                        .filter(own -> own.compareTo(view.status().version()) >= 0)
                        .isEmpty())
                .map(view -> "etcd " + view.status().version() + ", which "
                        + host.seen().nameOf(view) + " runs")
                .or(() -> written)
                .orElse("the version of etcd that ran there before");
        var why = "its data is from " + written.map(version -> version + ", ").orElse("") + "a newer version than "
                + installed;
        var cures = new HostCures(host);
        return errors.find(
                        DOWNGRADE_LINE,
                        DOWNGRADED,
                        _ -> why,
                        NEEDS_OTHER_VERSION,
                        _ -> cures.repairByHand("install " + needed))
                .or(() -> errors.find(
                        FATAL_BLOCKER_LINE,
                        UPGRADED_TOO_EARLY,
                        _ -> installed + " refuses something that 3.5 left in the data",
                        NEEDS_OTHER_VERSION,
                        _ -> cures.repairByHand(
                                "go back to the latest etcd 3.5. Run quorate check-upgrade before you try again")));
    }
}
