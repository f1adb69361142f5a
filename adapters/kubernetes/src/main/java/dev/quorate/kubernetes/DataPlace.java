package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.cluster.pods.PodStorage;
import java.util.List;

/// Where a directory of etcd is stored, whatever its volume is called and wherever that is mounted.
///
/// - `volume`: an item of the pod's `volumes`; a missing node for the container's own file system
/// - `folder`: the path within that volume, as far as it is known
record DataPlace(JsonNode volume, String folder) {
    /// Each of these names one disk or share, which is the same from every node.
    private static final List<String> NETWORK_KINDS = List.of(
            "nfs",
            "iscsi",
            "fc",
            "rbd",
            "cephfs",
            "glusterfs",
            "cinder",
            "awsElasticBlockStore",
            "gcePersistentDisk",
            "azureDisk",
            "azureFile",
            "vsphereVolume",
            "portworxVolume");

    PodStorage classify(boolean keepsNode) {
        if (volume.has("persistentVolumeClaim")) {
            return PodStorage.CLAIM;
        }
        if (NETWORK_KINDS.stream().anyMatch(volume::has)) {
            return PodStorage.NETWORK_VOLUME;
        }
        if (volume.has("hostPath")) {
            return keepsNode ? PodStorage.PINNED_HOST_PATH : PodStorage.HOST_PATH;
        }
        if (volume.has("emptyDir")) {
            return PodStorage.EMPTY_DIR;
        }
        if (volume.has("ephemeral")) {
            return PodStorage.EPHEMERAL_VOLUME;
        }
        return volume.isMissingNode() ? PodStorage.NO_VOLUME : PodStorage.UNKNOWN_KIND;
    }

    /// A variable that is left in a folder has no known value, and may have another in each pod.
    boolean isSameAs(DataPlace other) {
        return source().equals(other.source()) && folder.equals(other.folder) && !folder.contains("$(");
    }

    private List<JsonNode> source() {
        return volume.has("hostPath")
                ? List.of(volume.at("/hostPath/path"))
                : volume.valueStream().filter(JsonNode::isObject).toList();
    }
}
