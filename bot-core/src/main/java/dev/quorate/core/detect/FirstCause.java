package dev.quorate.core.detect;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Severity;
import java.util.List;
/// Reports one cause for each host whose etcd is down, the first in the list. The later ones often follow from it: an
/// unmounted disk also looks like lost data, and every crash loop may end at the start limit.

record FirstCause(List<HostCause> causes) implements Detector {

    FirstCause {
        causes = List.copyOf(causes);
    }

    @Override
    public List<Code> codes() {
        return causes.stream().flatMap(cause -> cause.codes().stream()).toList();
    }

    @Override
    public List<Finding> in(ClusterState seen) {
        return ExaminedHost.all(seen)
                .filter(host -> !host.isUp())
                .flatMap(host -> causes.stream()
                        .flatMap(cause -> cause.on(host).stream())
                        .limit(1)
                        .map(finding -> WhatChanged.beforeStart(finding, host))

                        // A fault on a spare host harms nobody yet.
                        .map(finding -> host.isMember() ? finding : finding.as(Severity.NOTE)))
                .toList();
    }
}
