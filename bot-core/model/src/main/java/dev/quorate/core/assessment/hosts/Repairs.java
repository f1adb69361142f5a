package dev.quorate.core.assessment.hosts;

import dev.quorate.core.cluster.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The names of the temporary drop-ins and settings files of a repair. They are meant for one start, so any that are
/// found later are leftovers, ours or somebody else's.
public final class Repairs {
    /// The prefix of our drop-ins and settings files. `zz` sorts after every other drop-in.
    public static final String PREFIX = "zz-quorate-";

    /// Where our settings files go on a host. Only root writes there, and a boot empties it.
    public static final String SETTINGS = "/run/quorate-settings";

    /// Where stored plans may have them. A bot that runs on the host owns that directory, so no new plan names it.
    public static final String FORMER_SETTINGS = "/run/quorate";

    /// The file names that the manuals use.
    private static final Set<String> MANUAL_DROP_INS = Set.of("99-restore.conf", "98-force-new-cluster.conf");

    private Repairs() {}

    public static boolean isOne(String fileName) {
        return MANUAL_DROP_INS.contains(fileName) || fileName.startsWith(PREFIX);
    }

    /// Lists the drop-ins left by a repair, whether ours or somebody else's, and the settings in them.
    public static List<String> leftIn(ClusterState seen) {
        var found = new ArrayList<String>();
        for (var host : seen.hosts()) {
            host.unit().ifPresent(unit -> {
                unit.dropIns().stream()
                        .filter(file -> isOne(file.fileName()))
                        .forEach(file -> found.add(host.address() + ": " + file.path()));
                unit.settingsFiles().forEach(file -> found.add(host.address() + ": " + file.path()));
                if (unit.forcesNewCluster()) {
                    found.add(host.address()
                            + ": force-new-cluster is set; the next restart of etcd there would remove all"
                            + " other members");
                }
            });
        }
        return found;
    }
}
