package dev.quorate.runbooks.guards;

import dev.quorate.core.cluster.endpoints.Launch;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.hosts.UnitCommands;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.settings.ManifestEdits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/// The shell text of [ManualProcedure]. A person first defines `DATA`, `down`, `up` and `tool` for kubeadm or for a
/// unit. Each block that moves data begins with `down`: without those definitions, or where they do not fit, it does
/// nothing. No text has an at sign, which Discord would not show as it is.
final class ManualShellCommands {
    static final String DOWN = "down";
    static final String UP = "up";

    /// etcd rejects these values, so a restore cannot store them by mistake.
    static final List<String> PEER_PLACEHOLDERS = List.of("PEER_SCHEME=http-or-https", "PEER_PORT=NUMBER");

    /// Without data, a start could found an empty cluster.
    static final List<String> START_IF_HAS_DATA = List.of("ls $DATA/member/snap/db", UP);

    static final List<String> RESTART = concat(List.of(DOWN), START_IF_HAS_DATA);

    static final List<String> STOP_AND_SHOW_REVISION = List.of(
            DOWN,
            "if test -e $DATA/member; then tool etcdutl snapshot status $DATA/member/snap/db -w table;"
                    + " else echo no data; fi");

    private static final String REQUIRE_DATA_AND_UNIT =
            "{ test -n \"$DATA\" && test -n \"${UNIT%.service}\" || ! echo 'fill in DATA and UNIT in step 1'; }";

    /// The manifest, wherever it is at that moment: a lock moves it, and `up` moves it back.
    private static final String POD = "\"$(pod)\"";

    /// Undoes `editForOneStart`.
    static final String UNDO_MANIFEST_EDIT = "sed -i " + ManifestEdits.UNDO + " " + POD;

    private ManualShellCommands() {}

    /// Returns a line for each command. A command runs only if all before it have succeeded.
    static List<String> chain(List<String> commands) {
        var lines = new ArrayList<String>();
        commands.subList(0, commands.size() - 1).forEach(command -> lines.add(command + " &&"));
        lines.add(commands.getLast());
        return lines;
    }

    static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /// Returns the definitions that the `later` lines need, and a command that lists the dependent units. None of
    /// these lines changes the host. Without `data`, the person has to fill in the directory and the unit.
    static List<String> define(Launch.Kind kind, Optional<String> data, boolean tls, List<String> later) {
        var guard = data.isPresent() ? List.<String>of() : List.of(REQUIRE_DATA_AND_UNIT);
        var unit = unitOf(kind);
        var needsTool = later.stream().anyMatch(line -> line.contains("tool etcd"));
        var lines = new ArrayList<>(List.of("DATA=" + data.orElse("")));
        if (later.stream().anyMatch(line -> line.contains("$PEER_SCHEME"))) {
            lines.addAll(PEER_PLACEHOLDERS);
        }
        lines.addAll(
                switch (kind) {
                    case KUBEADM -> List.of("pod() { " + UnitCommands.FIND_MANIFEST + "; }");
                    case UNIT ->
                        concat(
                                tls && needsTool ? List.of("CACERT=FILE", "CERT=FILE", "KEY=FILE") : List.of(),
                                // systemd reads a drop-in only under the unit's full name.
                                List.of(data.isPresent() ? "UNIT=etcd" : "UNIT=", "UNIT=${UNIT%.service}.service"));
                });
        var stop = concat(List.of(checkDataDirectory(kind)), UnitCommands.stopAndWait(unit));
        lines.addAll(defineFunction(DOWN, concat(guard, stop)));
        if (later.contains(UP)) {
            var start = concat(StartLock.liftCommandsIfLocked(unit), List.of("systemctl start --no-block " + unit));
            lines.addAll(defineFunction(UP, concat(guard, start)));
        }
        if (needsTool) {
            lines.add("tool() { " + runTool(kind, tls) + "; }");
        }
        lines.add("systemctl show -p RequiredBy -p BoundBy " + unit);
        return lines;
    }

    private static List<String> defineFunction(String name, List<String> commands) {
        var lines = new ArrayList<>(List.of(name + "() {"));
        chain(commands).forEach(line -> lines.add("  " + line));
        lines.add("}");
        return lines;
    }

    private static String unitOf(Launch.Kind kind) {
        return switch (kind) {
            case KUBEADM -> Container.KUBELET;
            case UNIT -> "$UNIT";
        };
    }

    private static String checkDataDirectory(Launch.Kind kind) {
        return switch (kind) {
            case KUBEADM -> "{ grep -qE \"path: $DATA(,|$)\" " + POD + " || ! echo \"no pod has its data in $DATA\"; }";
            case UNIT -> "ls -d $DATA";
        };
    }

    /// kubeadm's hosts have etcdctl and etcdutl only in the pod's image.
    private static String runTool(Launch.Kind kind, boolean tls) {
        return switch (kind) {
            case KUBEADM ->
                "ctr -n k8s.io run --rm --net-host --cpu-shares 0"
                        + " --mount type=bind,src=$DATA,dst=$DATA,options=rbind:rw"
                        + (tls
                                ? " --mount type=bind,src=/etc/kubernetes/pki/etcd,dst=/pki,options=rbind:ro"
                                        + " --env ETCDCTL_CACERT=/pki/ca.crt --env ETCDCTL_CERT=/pki/peer.crt"
                                        + " --env ETCDCTL_KEY=/pki/peer.key"
                                : "")
                        + " $(sed -n 's/^ *image: //p' " + POD + ") tool$$ $* </dev/null";
            case UNIT ->
                "ETCDCTL_API=3 " + (tls ? "ETCDCTL_CACERT=$CACERT ETCDCTL_CERT=$CERT ETCDCTL_KEY=$KEY " : "") + "$*";
        };
    }

    /// Returns what follows `down` to keep etcd stopped.
    static List<String> lock(Launch.Kind kind, Address host, StartLock.Reason reason) {
        var unit = unitOf(kind);
        var all = UnitCommands.stopAndLock(new StartLock(host, unit, reason));
        return all.subList(UnitCommands.stop(unit).size(), all.size());
    }

    static List<String> moveDataAside(String suffix) {
        return List.of(DOWN, "{ test ! -e $DATA/member || mv -T $DATA/member $DATA/member." + suffix + "; }");
    }

    static String editManifest(SortedMap<String, String> settings) {
        return "sed -i -E " + ManifestEdits.replace(settings) + " " + POD;
    }

    static String editForOneStart(SortedMap<String, String> settings) {
        return "sed -i -E " + ManifestEdits.replaceForOneStart(settings) + " " + POD;
    }
}
