package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodStorage;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.port.Clock;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Compares where a pod has its data with where its successor would look for it. Thread-safe.
final class StorageReader {
    private static final Duration VOLUME_SHARE_TIME = Duration.ofSeconds(10);

    private final SharedRequests<JsonNode> volumes;
    private final Map<String, PodStorage> lastRead = new ConcurrentHashMap<>();

    /// The places of a pod's data directory and write-ahead log. Each is empty if it is not known.
    record Places(JsonNode pod, Optional<DataPlace> data, Optional<DataPlace> wal) {
        static Places of(EtcdContainer etcd, PodTemplate template, ContainerVariables variables) {
            var mounts = new ContainerMounts(etcd);
            return new Places(
                    etcd.pod(), mounts.locateData(template, variables), mounts.locateWal(template, variables));
        }
    }

    StorageReader(Clock clock) {
        this.volumes = new SharedRequests<>(clock, VOLUME_SHARE_TIME);
    }

    PodStorage read(Places now, Places next, Optional<PodFacts.Claim> claim, Requests requests) {
        var keepsNode = NodePins.keepsNode(now.pod(), next.pod());
        var data = classify(now.data(), keepsNode);
        var volume = claim.flatMap(PodFacts.Claim::volume);
        if (data == PodStorage.CLAIM && volume.isPresent() && !keepsNode) {
            data = readVolume(volume.get(), requests.withHalfTheTime());
        }
        if (!data.followsPod()) {
            return data;
        }
        if (!classify(now.wal(), keepsNode).followsPod()) {
            return PodStorage.WAL_LEFT_BEHIND;
        }
        return isSame(now.data(), next.data()) && isSame(now.wal(), next.wal())
                ? data
                : PodStorage.ELSEWHERE_IN_NEXT_POD;
    }

    private static PodStorage classify(Optional<DataPlace> place, boolean keepsNode) {
        return place.map(known -> known.classify(keepsNode)).orElse(PodStorage.UNKNOWN_PLACE);
    }

    private static boolean isSame(Optional<DataPlace> now, Optional<DataPlace> next) {
        return now.isPresent() && next.isPresent() && now.get().isSameAs(next.get());
    }

    /// Reading a PersistentVolume needs an optional, cluster-wide right. Without it, a claim counts as what it is meant
    /// to be. Without an answer, the last one stands, so that a slow API server does not halt a repair.
    private PodStorage readVolume(String name, Requests requests) {
        try {
            var json = requests.await(volumes.share(name, () -> requests.startCall(_ -> requests.readVolume(name))));
            var storage = new VolumeObject(name, json).classify();
            lastRead.put(name, storage);
            if (storage == PodStorage.CLAIM_ON_HOST_PATH) {
                // Such a volume is read anew each time, because people ask again right after the advised patch.
                volumes.forget(name);
            }
        } catch (KubernetesException e) {
            if (e.kind() == Kind.FORBIDDEN) {
                lastRead.putIfAbsent(name, PodStorage.UNCHECKED_CLAIM);
            } else if (e.kind() == Kind.NOT_FOUND) {
                // A volume that is gone has no data to leave behind.
                lastRead.putIfAbsent(name, PodStorage.CLAIM);
            }
        }
        return lastRead.getOrDefault(name, PodStorage.UNREAD_CLAIM);
    }
}
