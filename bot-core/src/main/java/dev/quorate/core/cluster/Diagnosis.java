package dev.quorate.core.cluster;

import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.finding.FindingText;
import java.util.Optional;

/// Why etcd does not work on a host, and what to do about it.
///
/// @deprecated Use [BlockingFindings#findHostBlocker], whose finding also has a code and evidence.
@Deprecated
public record Diagnosis(String why, String cure) {

    public static Optional<Diagnosis> of(ClusterState seen, HostView.Reached host) {
        return BlockingFindings.findHostBlocker(host.address(), seen)
                .map(found -> new Diagnosis(found.summary(), FindingText.advice(found)));
    }

    public static Optional<Diagnosis> betweenMembers(ClusterState seen, HostView.Reached host) {
        return of(seen, host)
                .filter(_ -> host.unit().filter(HostView.UnitFacts::running).isPresent());
    }

    public String instead(ClusterState seen, HostView.Reached host, String ask) {
        return cure + "\nIf it is still down then, ask " + ask + ".";
    }
}
