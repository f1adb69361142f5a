package dev.quorate.core.detect;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.members.JoinAdvice;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.util.List;

/// Reports one cause for each host whose etcd is down, the first in the list. The later ones often follow from it: an
/// unmounted disk also looks like lost data, and every crash loop may end at the start limit.

public record DownMemberDetector(List<HostCause> causes) implements Detector {

    public DownMemberDetector {
        causes = List.copyOf(causes);
    }

    @Override
    public List<Finding> in(ClusterState seen) {
        // The unit that was read on a shared host may be that of any member there.
        var shared = seen.sharedHosts();
        return ObservedHost.all(seen)
                .filter(host -> !shared.contains(host.address()))
                .filter(host -> !host.isUp() && host.view().pod().isEmpty())
                .flatMap(host -> causes.stream()
                        .flatMap(cause -> cause.detect(host).stream())
                        .filter(finding -> !isCuredByJoin(finding, host))
                        .limit(1)
                        .map(finding -> SetupChanges.addCheckBeforeStart(finding, host))

                        // A fault on a spare host harms nobody yet.
                        .map(finding -> host.isMember() ? finding : finding.as(Severity.NOTE)))
                .toList();
    }

    /// A member that has never joined has no data to lose or to start from. Its own finding says what is there.
    private static boolean isCuredByJoin(Finding finding, ObservedHost host) {
        return (finding.layer() == Layer.DATA || finding.layer() == Layer.PROCESS)
                && JoinAdvice.at(host.address(), host.seen()).isPresent();
    }
}
