package dev.quorate.core.question;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;

/// Whose disks, network and load an observation has measured. That takes two samples of one process's metrics.
record LoadMeasurement(List<Address> measured, List<Address> unmeasured) {
    static LoadMeasurement of(ClusterState seen) {
        var measured = new ArrayList<Address>();
        var unmeasured = new ArrayList<Address>();
        for (var view : seen.answered()) {
            if (seen.exam().of(view.endpoint()).flatMap(Vitals::gained).isPresent()) {
                measured.add(seen.nameOf(view));
            } else {
                unmeasured.add(seen.nameOf(view));
            }
        }
        return new LoadMeasurement(measured, unmeasured);
    }

    /// Words a measurement that has brought no new finding.
    String describe(String cluster) {
        if (measured.isEmpty()) {
            return "I could not measure the disks, network and load of " + cluster + ".";
        }
        return "I measured the disks, network and load of " + cluster
                + (unmeasured.isEmpty() ? "" : ", except on " + Amounts.list(unmeasured))
                + ", and found no new problem.";
    }
}
