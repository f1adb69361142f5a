package dev.quorate.runbooks.guards;

import dev.quorate.core.cluster.Container;
import dev.quorate.runbooks.steps.BootstrapSettings;
import java.util.SortedMap;
import java.util.stream.Collectors;

/// The shell text of [ManualProcedure]. Without a login nobody knows how etcd is installed, so a person first defines
/// `DATA`, `down`, `up` and `tool` for kubeadm or for a unit. Each command that moves data begins with `down &&`:
/// without those definitions, or where they do not fit, it does nothing.
final class ManualShellCommands {
    /// Without data, a start could found an empty cluster.
    static final String START_IF_HAS_DATA = "ls $DATA/member/snap/db && up";

    static final String STOP_AND_SHOW_REVISION = "down && if test -e $DATA/member; then tool etcdutl snapshot status"
            + " $DATA/member/snap/db -w table; else echo no data; fi";
    static final String PARK_MANIFEST = "mv -b $POD " + Container.PARKED + " && up";
    static final String UNPARK_MANIFEST =
            "{ test -e " + Container.MANIFEST + " || mv $POD " + Container.MANIFEST + "; }";

    /// Undoes `editForOneStart`.
    static final String UNDO_MANIFEST_EDIT = "sed -i -e '/ #once$/d' -e 's/^#was//' $POD";

    private ManualShellCommands() {}

    /// Such hosts have etcdctl and etcdutl only in the pod's image.
    static String kubeadmPreamble(boolean tls) {
        return "DATA=/var/lib/etcd POD=$(ls " + Container.PARKED + " " + Container.MANIFEST + " 2>/dev/null | tail -1);"
                + " down() { grep -qE \"path: $DATA(,|$)\" \"$POD\""
                + " || ! echo \"no pod has its data in $DATA\" || return;"
                + " systemctl stop kubelet && while " + Container.END_POD + "; do sleep 1; done; };"
                + " up() { systemctl start kubelet; };"
                + " tool() { ctr -n k8s.io run --rm --net-host --cpu-shares 0"
                + " --mount type=bind,src=$DATA,dst=$DATA,options=rbind:rw"
                + (tls
                        ? " --mount type=bind,src=/etc/kubernetes/pki/etcd,dst=/pki,options=rbind:ro"
                                + " --env ETCDCTL_CACERT=/pki/ca.crt --env ETCDCTL_CERT=/pki/peer.crt"
                                + " --env ETCDCTL_KEY=/pki/peer.key"
                        : "")
                + " $(sed -n 's/^ *image: //p' \"$POD\") tool$$ \"$@\" </dev/null; }";
    }

    static String unitPreamble(boolean tls) {
        return "DATA=/var/lib/etcd UNIT=etcd; down() { ls -d $DATA && systemctl stop $UNIT; };"
                + " up() { systemctl daemon-reload && systemctl start --no-block $UNIT; };"
                + " tool() { ETCDCTL_API=3 "
                + (tls ? "ETCDCTL_CACERT=FILE ETCDCTL_CERT=FILE ETCDCTL_KEY=FILE " : "") + "\"$@\"; }";
    }

    static String moveDataAside(String suffix) {
        return "down && { test ! -e $DATA/member || mv -T $DATA/member $DATA/member." + suffix + "; }";
    }

    static String editManifest(SortedMap<String, String> settings) {
        return "sed -i -E -e '/^ +- --(discovery.*|" + keyPattern(settings) + ")=/d' " + sedInsertFlags(settings, "");
    }

    /// Keeps the old lines as comments. Typed twice, it does the same as once.
    static String editForOneStart(SortedMap<String, String> settings) {
        return "sed -i -E -e '/ #once$/d' -e 's/^ +- --(" + keyPattern(settings) + ")=/#was&/' "
                + sedInsertFlags(settings, " #once");
    }

    private static String keyPattern(SortedMap<String, String> settings) {
        return settings.keySet().stream().map(BootstrapSettings::toKey).collect(Collectors.joining("|"));
    }

    private static String sedInsertFlags(SortedMap<String, String> settings, String ending) {
        return settings.entrySet().stream()
                .map(one -> "\\n\\1--" + BootstrapSettings.toKey(one.getKey()) + "=" + one.getValue() + ending)
                .collect(Collectors.joining("", "-e 's|^( +- )etcd$|&", "|' $POD"));
    }
}
