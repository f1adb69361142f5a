package dev.quorate.core.cluster.hosts;

import java.util.ArrayList;
import java.util.List;

/// The shell commands that stop and restart etcd. Plans show them and advice prints them, so both say the same.
public final class UnitCommands {
    public static final String RELOAD = "systemctl daemon-reload";

    /// Keeps a start or a stop from reaching the units that require etcd, such as Patroni.
    public static final String ONLY_THIS_UNIT = "--job-mode=ignore-requirements";

    /// Leaves alone the directory with which a [StartLock] has replaced the manifest.
    public static final String PARK_MANIFEST = "find " + Container.MANIFEST
            + " -prune -xtype f -exec mv -T --backup=numbered {} " + Container.PARKED + " ';'";

    /// Prints the path of a pod's manifest, wherever it is at that moment.
    public static final String FIND_MANIFEST =
            "find " + Container.MANIFEST + " " + Container.PARKED + " -prune -xtype f -print -quit 2>/dev/null";

    private UnitCommands() {}

    /// A pod outlives its kubelet.
    public static List<String> stop(String unit) {
        var stop = "systemctl stop " + ONLY_THIS_UNIT + " " + unit;
        return Container.isKubelet(unit) ? List.of(stop, Container.END_POD) : List.of(stop);
    }

    /// Like `stop`, for a script. The command that ends a pod does not wait, and fails once the pod has ended.
    public static List<String> stopAndWait(String unit) {
        return stop(unit).stream()
                .map(command -> command.equals(Container.END_POD) ? "while " + command + "; do sleep 1; done" : command)
                .toList();
    }

    /// Stops etcd and keeps it stopped. A node gets its kubelet back.
    public static List<String> stopAndLock(StartLock lock) {
        var commands = new ArrayList<>(stop(lock.unit()));
        commands.addAll(lock.commands());
        if (Container.isKubelet(lock.unit())) {
            commands.add("systemctl start " + lock.unit());
        }
        return commands;
    }

    public static String restart(String unit) {
        return Container.isKubelet(unit)
                ? Container.END_POD
                : "systemctl restart --no-block " + ONLY_THIS_UNIT + " " + unit;
    }
}
