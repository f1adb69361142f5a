package dev.quorate.core.cluster.pods;

/// Where a pod has etcd's data, as far as that decides whether the next pod of its name finds the data.
public enum PodStorage {
    CLAIM("is on a claim"),
    UNCHECKED_CLAIM("is on a claim whose PersistentVolume I may not read"),
    NETWORK_VOLUME("is on a network volume"),
    PINNED_HOST_PATH("is on a hostPath, and the pod is tied to its node"),
    HOST_PATH("is on a hostPath, and the next pod may start empty on another node"),
    CLAIM_ON_HOST_PATH("is on a claim whose volume is a hostPath tied to no node, so the next pod may start empty"),
    DELETED_CLAIM("is on a claim that was deleted, so the next pod gets an empty volume"),
    UNREAD_CLAIM("is on a claim or volume that I could not read, so I cannot tell whether it outlives the pod"),
    EMPTY_DIR("is on an emptyDir, and ends with the pod"),
    EPHEMERAL_VOLUME("is on an ephemeral volume, and ends with the pod"),
    NO_VOLUME("is on no volume, and ends with etcd's container"),
    UNKNOWN_KIND("is on a kind of volume that may not outlive the pod"),
    UNKNOWN_PLACE("may end with the pod, because I cannot tell on which volume it is"),
    WAL_LEFT_BEHIND("includes a wal-dir that the next pod may not get"),
    ELSEWHERE_IN_NEXT_POD("may be left behind, because the template gives the next pod another volume or folder");

    private final String predicate;

    PodStorage(String predicate) {
        this.predicate = predicate;
    }

    /// Whether the next pod is known to find the data. No other pod is deleted, neither by a plan nor on advice.
    public boolean followsPod() {
        return isOnClaim() || this == NETWORK_VOLUME || this == PINNED_HOST_PATH;
    }

    /// Whether the data is on a claim in which no fault was seen.
    public boolean isOnClaim() {
        return this == CLAIM || this == UNCHECKED_CLAIM;
    }

    /// Whether each node has a folder of its own for the data.
    public boolean isOnHostPath() {
        return this == HOST_PATH || this == PINNED_HOST_PATH || this == CLAIM_ON_HOST_PATH;
    }

    /// Returns what follows "the data of etcd-0" in a sentence.
    public String describe() {
        return predicate;
    }
}
