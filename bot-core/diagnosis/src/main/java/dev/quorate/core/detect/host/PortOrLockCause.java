package dev.quorate.core.detect.host;

import static dev.quorate.core.plan.HostShell.command;

import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.TextEscaper;
import java.util.List;
import java.util.Optional;

/// etcd cannot open its ports, or another etcd holds its data.
public final class PortOrLockCause implements HostCause {
    /// An address as etcd prints it, also IPv6, and its port.
    static final String BIND_ERROR_PREFIX = "listen tcp[46]? \\[?([\\w.:-]{0,80}?)\\]?:(\\d{1,5}): bind: ";

    static final LogPattern PORT_TAKEN_LINE = LogPattern.of(BIND_ERROR_PREFIX + "address already in use");

    static final LogPattern BAD_ADDRESS_LINE = LogPattern.of(BIND_ERROR_PREFIX + "cannot assign requested address");
    private static final LogPattern FILE_LOCKED_LINE = LogPattern.of(
                    "is flocked by another process", "another etcd process is (?:using|running)")
            .orFrom("etcd v3.4.23 pkg/fileutil/lock.go", "file already locked");
    static final Code PORT_TAKEN = new Code("port-taken", Layer.HOST, Severity.WARNING);
    private static final Code DATA_LOCKED = new Code("data-locked", Layer.HOST, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        return detectTakenPort(host).or(() -> detectLockedData(host));
    }

    private static Optional<Finding> detectTakenPort(ObservedHost host) {
        var errors = new StartErrorMatcher(host);
        return errors.find(
                PORT_TAKEN_LINE,
                PORT_TAKEN,
                line -> describeHolder(host, line.group(2)),
                line -> adviseStop(host, line.group(2)));
    }

    private static String describeHolder(ObservedHost host, String port) {
        var process = findPortHolder(host, port)
                .map(found -> "process " + found.pid() + " (" + TextEscaper.sanitizeName(found.program()) + ")");
        return process.orElse("another process") + " listens on port " + port;
    }

    private static List<Cure> adviseStop(ObservedHost host, String port) {
        var show = findPortHolder(host, port)
                .map(found -> "systemctl status " + found.pid())
                .orElse(command("ss -ltnp", "sport = :" + port));
        return new HostCures(host).repairByHand("see what that process is, and stop it if you do not need it", show);
    }

    /// The unit's own etcd is not in its way.
    static Optional<HostExam.Listener> findPortHolder(ObservedHost host, String port) {
        return host.inspection().stream()
                .flatMap(inspection -> inspection.listeners().stream())
                .filter(listener -> listener.port() == Integer.parseInt(port))
                .filter(listener -> !host.hasUnit(unit -> unit.mainPid() == listener.pid()))
                .findFirst();
    }

    private static Optional<Finding> detectLockedData(ObservedHost host) {
        var why = "another process has its data open";
        var repair = "see which process that is, and stop it if you do not need it";
        return new StartErrorMatcher(host).findHostFault(FILE_LOCKED_LINE, DATA_LOCKED, why, repair, "lslocks");
    }
}
