package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The layouts of a pod's data that the helper container of a repair cannot work on.
record VolumeMisfits(ObservedPod pod) {
    /// Says in clauses why an ephemeral container cannot work on the pod's data.
    List<String> list() {
        var volume = pod.template().dataVolume().orElse(null);
        if (lacksConfigMap()) {
            return List.of("I may not read the ConfigMap "
                    + Amounts.list(pod.facts().unreadConfigMaps()) + " with etcd's settings");
        }
        if (volume == null || !pod.dataDirectory().startsWith("/")) {
            return List.of("I cannot tell on which volume its data is");
        }
        var misfits = new ArrayList<String>();
        if (volume.hasSubPath()) {
            misfits.add("its data, or a file that etcd needs, is mounted with a subPath, which an ephemeral container"
                    + " cannot do");
        }
        if (hasConfigurationFile()) {
            misfits.add("etcd uses a configuration file");
        }
        if (isSet("ETCD_WAL_DIR") && !canMoveWal(volume)) {
            misfits.add("its wal-dir is not a folder of its own on the volume of its data");
        }
        return misfits;
    }

    /// Whether the data directory is unknown, and a ConfigMap that was not read may name it.
    boolean lacksConfigMap() {
        return pod.dataDirectory().isEmpty() && !pod.facts().unreadConfigMaps().isEmpty();
    }

    /// Bitnami's scripts pass on a file that is mounted in its place, and write one for variables with that prefix.
    /// Their chart mounts an emptyDir there if it has no such file.
    private boolean hasConfigurationFile() {
        var isForScripts = pod.template().mounts().stream()
                        .anyMatch(mount -> mount.path().startsWith("/opt/bitnami/etcd/conf") && !mount.isEmptyDir())
                || pod.template().environment().keySet().stream().anyMatch(name -> name.startsWith("ETCD_CFG_"));
        return isSet("ETCD_CONFIG_FILE") || (pod.template().isBitnami() && isForScripts);
    }

    /// Also if the value is not known.
    private boolean isSet(String variable) {
        return pod.template().flag(variable).filter(value -> !value.isEmpty()).isPresent()
                || !pod.template().environment().getOrDefault(variable, "").isEmpty();
    }

    /// The helper mounts only the volume of the data, and renames the log beside itself.
    private boolean canMoveWal(PodTemplate.Volume volume) {
        var wal = pod.template().walDirectory();
        if (wal.isEmpty()) {
            return pod.template().setting("ETCD_WAL_DIR").isPresent();
        }
        return wal.matches("(/\\w[\\w.-]*){2,}")
                && pod.template().findMountPath(wal).equals(Optional.of(volume.mountPath()))
                && !(volume.mountPath() + "/").startsWith(wal + "/")
                && !(pod.dataDirectory() + "/").startsWith(wal + "/")
                && !(wal + "/").startsWith(pod.dataDirectory() + "/member/");
    }
}
