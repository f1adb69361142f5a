package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.Version;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The installed etcd refuses the data: it is older than the cluster, or an upgrade came too early.
public final class WrongVersionCause implements HostCause {
    static final Pattern DOWNGRADE_LINE = Pattern.compile(
            "cluster cannot be downgraded|lower than determined cluster version|cannot downgrade storage"
                    + "|version \\W{0,2}3\\.\\d+\\.\\d+\\W{0,2} is not supported");
    private static final Pattern UPGRADE_BLOCKER_LINE =
            Pattern.compile("detected disallowed (v2 WAL|custom content)|too many learner members");
    private static final Pattern FATAL_BLOCKER_LINE =
            Pattern.compile("\"level\":\"(fatal|panic)\".*(" + UPGRADE_BLOCKER_LINE.pattern() + ")");
    private static final Code DOWNGRADED = new Code(
            "data-from-newer-etcd",
            Layer.HOST,
            Severity.WARNING,
            "etcd exits with \"cluster cannot be downgraded\" or \"invalid downgrade\".",
            "The installed etcd is older than the one that wrote the data.",
            "Install the version that the cluster runs.");
    private static final Code UPGRADED_TOO_EARLY = new Code(
            "upgraded-too-early",
            Layer.HOST,
            Severity.WARNING,
            "etcd 3.6 exits with \"detected disallowed v2 WAL\" or \"too many learner members\".",
            "The data still has content from 3.5 that 3.6 refuses.",
            "Go back to the latest 3.5, and prepare the upgrade.");

    @Override
    public List<Code> codes() {
        return List.of(DOWNGRADED, UPGRADED_TOO_EARLY);
    }

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var errors = new StartErrorMatcher(host);
        var installed = host.etcdVersion().map(version -> "etcd " + version).orElse("the installed etcd");
        var needed = host.seen().answered().stream()
                .map(view -> view.status().version())
                .max(Version::compareTo)
                .map(version -> "etcd " + version + ", which the other members run")
                .orElse("the version of etcd that ran there before");
        var why = "its data is from a newer version than " + installed;
        return errors.findHostFault(DOWNGRADE_LINE, DOWNGRADED, why, "install " + needed)
                .or(() -> errors.findHostFault(
                        FATAL_BLOCKER_LINE,
                        UPGRADED_TOO_EARLY,
                        installed + " refuses something that 3.5 left in the data",
                        "go back to the latest etcd 3.5. Run quorate check-upgrade before you try again"));
    }
}
