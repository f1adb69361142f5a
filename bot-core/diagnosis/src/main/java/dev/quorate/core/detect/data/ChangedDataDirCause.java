package dev.quorate.core.detect.data;

import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.detect.facts.AdvisedSetting;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The settings name another data directory than the one from which etcd last served, and the data was left behind.
public final class ChangedDataDirCause implements HostCause {
    /// The host lists the directory of a write-ahead log only if it is the former one.
    private static final Pattern FORMER_WAL_PATH = Pattern.compile(StartLog.PATH_REGEX + "/member/wal");

    private static final Code CODE = new Code("data-dir-changed", Layer.PROCESS, Severity.WARNING);

    /// Only data that would otherwise count as gone is looked for. A member that never started has none.
    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var looksWiped = new WipedDataCause()
                .detect(host)
                .filter(found -> found.code().id().equals("data-wiped"));
        var isNew = TrustedMemberList.of(host.seen()).members().stream()
                .anyMatch(member -> member.isAt(host.address()) && !member.started());
        return looksWiped
                .filter(_ -> !isNew)
                .flatMap(_ -> host.data())
                .flatMap(data -> findFormerDirectory(host).map(former -> toFinding(host, data.path(), former)));
    }

    private static Optional<String> findFormerDirectory(ObservedHost host) {
        return host.files().stream()
                .map(file -> FORMER_WAL_PATH.matcher(file.path()))
                .filter(path -> path.matches())
                .map(path -> path.group(1))
                .findFirst();
    }

    private static Finding toFinding(ObservedHost host, String present, String former) {
        var cures = new HostCures(host);
        var byHand = cures.editSettings(settings -> settings.set(AdvisedSetting.DATA_DIR, former)).stream()
                .filter(cure -> cure instanceof Cure.ByHand || cure.isStop());
        var start = cures.startMember("Then let me check the data and start etcd.");
        var summary = "etcd is down on " + host.address() + " because its data-dir was changed to " + present
                + ", but its data was not moved.";
        return CODE.on(host.address(), summary)
                .shownBy(host.evidence("etcd last served from " + former + ", which still holds a write-ahead log."))
                .meaning("The member does not need to be replaced. To move the data later, stop etcd and move the"
                        + " directory `member`.")
                .curedBy(Stream.concat(byHand, Stream.of(start)).toList());
    }
}
