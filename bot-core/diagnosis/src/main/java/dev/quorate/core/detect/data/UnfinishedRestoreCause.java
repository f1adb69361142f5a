package dev.quorate.core.detect.data;

import dev.quorate.core.assessment.health.RestoredData;
import dev.quorate.core.assessment.safety.StartSafety;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.util.Optional;

/// Somebody has restored a snapshot on the host, and the restored cluster has never served.
public final class UnfinishedRestoreCause implements HostCause {
    private static final Code CODE = new Code("restore-not-finished", Layer.DATA, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var at = host.address();
        var isForeign = new RestoredData(host.seen()).holdsForeignRestore(at);
        var cannotVote = host.findDataDefect().equals(Optional.of(StartSafety.Defect.EMPTY))
                && !ForeignDataCause.hasDataOfAnotherCluster(host);
        if (!host.isMember() || !new RestoredData(host.seen()).holdsUnusedRestore(at) || !(isForeign || cannotVote)) {
            return Optional.empty();
        }
        var revision = host.seen().database(at).orElseThrow().revision();
        var finding = CODE.on(at, at + " holds a restored snapshot, and that restore was not finished.")
                .shownBy(host.evidence("Its data has revision " + revision + (isForeign ? " and a new cluster id" : "")
                        + ", and has never had a leader."));
        return Optional.of(new DataLossCures(host).addCures(finding));
    }

    public static boolean isHalfRestored(Code code) {
        return code.equals(CODE) || code.equals(MisplacedWalCause.OLD_WAL);
    }
}
