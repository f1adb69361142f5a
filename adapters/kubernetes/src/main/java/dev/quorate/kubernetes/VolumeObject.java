package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.cluster.pods.PodStorage;
import dev.quorate.kubernetes.api.KubernetesException;
import java.util.Optional;

/// A PersistentVolume as the API server has sent it.
record VolumeObject(String name, JsonNode json) {
    static VolumeObject read(String name, Requests requests) throws KubernetesException {
        return new VolumeObject(name, requests.readVolume(name));
    }

    boolean isBoundTo(String claimUid) {
        return claimUid.equals(Fields.text(json.at("/spec/claimRef/uid")));
    }

    /// A `hostPath` is another folder on each node that may take its pod. An affinity cannot be changed once it is set,
    /// so one that allows several nodes has no cure.
    PodStorage classify() {
        var affinity = json.at("/spec/nodeAffinity/required");
        if (!json.path("spec").has("hostPath") || NodePins.tiesVolume(affinity)) {
            return PodStorage.CLAIM;
        }
        return affinity.isMissingNode() ? PodStorage.CLAIM_ON_HOST_PATH : PodStorage.UNKNOWN_KIND;
    }

    /// Says in a clause why the volume would not outlive its claim.
    Optional<String> findLoss() {
        return "Retain".equals(Fields.text(json.at("/spec/persistentVolumeReclaimPolicy")))
                ? Optional.empty()
                : Optional.of("the volume " + name
                        + " would be deleted with its claim, because its reclaim policy is not Retain");
    }
}
