package dev.quorate.core.detect.host;

import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.OldHistory;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.Optional;

/// systemd ends etcd before it has loaded its data. Without a quorum a start never completes, however long systemd
/// waits, and neither does one whose peers refuse it.
public final class StartTimeoutCause implements HostCause {
    static final LogPattern TIMEOUT_LINE = LogPattern.of("start(-pre)? operation timed out");
    private static final LogPattern UNIT_RESULT_LINE = LogPattern.of("Failed with result '([\\w-]+)'");
    private static final LogPattern PEER_REFUSAL_LINE = LogPattern.of("tls: ", "x509: ", "cluster ID mismatch");
    private static final Code CODE = new Code("start-timeout", Layer.HOST, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var seconds = host.symptoms().startSeconds();
        if (host.quorum().isEmpty() || !host.hasWal() || seconds == 0 || host.isStopped() || cannotJoin(host)) {
            return Optional.empty();
        }
        // Each attempt takes long, so the end of the one before is all there is to see for most of the time.
        var ends = StartLog.sinceReady(host.view(), host.seen());
        var timedOut = ends.find(UNIT_RESULT_LINE)
                .map(end -> end.group(1).equals("timeout")
                        && ends.find(TIMEOUT_LINE).isPresent())
                .orElse(ends.find(TIMEOUT_LINE).isPresent());
        var timeout = Amounts.duration(Duration.ofSeconds(seconds));
        var past = "systemd killed etcd on " + host.address() + " before it had come up. TimeoutStartSec is " + timeout
                + " now.";
        var summary = "systemd kills etcd on " + host.address() + " when it has not come up after " + timeout
                + " (TimeoutStartSec).";
        return host.unit()
                .filter(unit -> !unit.activeState().equals("active")
                        && host.lastStart().find(PEER_REFUSAL_LINE).isEmpty())
                .filter(_ -> timedOut || host.symptoms().result().equals("timeout"))
                .map(unit -> CODE.on(host.address(), summary)
                        .shownBy(ends.findEvidence(TIMEOUT_LINE))
                        .meaning("Its data is still on disk. A replacement would not help, because a new member would"
                                + " hit the same timeout.")
                        .curedBy(new HostCures(host)
                                .overrideUnit(unit, "let systemd wait for etcd", "TimeoutStartSec=infinity")))
                .map(finding -> OldHistory.addTo(finding, host.seen()))
                .flatMap(finding -> ends.find(TIMEOUT_LINE)
                        .map(line -> new LoggedFaultCheck(host).confirmFinding(line.line(), finding, past))
                        .orElse(Optional.of(finding)));
    }

    /// A member whose data the cluster lacks waits in vain, however long systemd lets it.
    private static boolean cannotJoin(ObservedHost host) {
        return host.quorum()
                .filter(health -> new Copies(host.seen(), health).unique().contains(host.address()))
                .isPresent();
    }
}
