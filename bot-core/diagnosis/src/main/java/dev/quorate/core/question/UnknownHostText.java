package dev.quorate.core.question;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.facts.HostFinder;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.finding.Report;
import dev.quorate.core.plan.Target;
import dev.quorate.core.text.Amounts;
import java.util.stream.Collectors;

/// Says that a word means nobody, and who there is.
final class UnknownHostText {
    private UnknownHostText() {}

    static Report.Row of(ClusterState seen, Target target) {
        var pods = ObservedPod.all(seen)
                .map(pod -> pod.name() + pod.node().map(" on "::concat).orElse(""))
                .toList();
        if (!pods.isEmpty()) {
            return Report.Row.text("No pod of etcd is called `" + target.word()
                    + "`, and none is on a node of that name. The pods are " + Amounts.list(pods) + ".");
        }
        var hosts = HostFinder.knownHosts(seen).map(Address::value).distinct().sorted();
        return Report.Row.text("No member is called `" + target.word() + "`. The hosts that I know are "
                + hosts.collect(Collectors.joining(", ")) + ".");
    }
}
