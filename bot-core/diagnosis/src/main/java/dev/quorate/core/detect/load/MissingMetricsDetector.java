package dev.quorate.core.detect.load;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.MetricsUrls;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import java.util.List;

/// Says what could not be checked, so that silence is not taken for health.
public final class MissingMetricsDetector implements Detector {
    static final Code METRICS_NOT_READ = new Code("metrics-not-read", Layer.LOAD, Severity.NOTE);

    @Override
    public List<Finding> in(ClusterState seen) {
        var unread = ObservedMember.all(seen).stream()
                .filter(member -> member.isAnswering()
                        && member.vitals().resampled()
                        && member.vitals().samples().isEmpty())
                .toList();
        if (unread.isEmpty()) {
            return List.of();
        }
        var first = unread.getFirst();
        var local = first.unit()
                .flatMap(unit -> MetricsUrls.of(unit).urls().stream().findFirst());
        return List.of(METRICS_NOT_READ
                .inCluster("I could not check the load of " + ObservedMember.listHosts(unread)
                        + ": I get no metrics there.")
                .meaning("I may miss a slow disk or network, and do not know the quota.")
                .curedBy(local.map(url ->
                                new Cure.ByHand("Read them on " + first.host() + ".", "curl -s " + url + "/metrics"))
                        .orElseGet(() ->
                                new Cure.ByHand("Check that there is no proxy between me and the client port."))));
    }
}
