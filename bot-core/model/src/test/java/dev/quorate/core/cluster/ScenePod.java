package dev.quorate.core.cluster;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.pods.PodStorage;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.cluster.pods.StatefulSetFacts;
import dev.quorate.core.cluster.pods.StatefulSetName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/// The pod etcd-1 as the owner of a host in a [Scene]. The pod and its claim have the same UID.
public final class ScenePod {
    public static final PodRepairFacts NO_REPAIR =
            PodRepairFacts.of(Optional.empty(), Optional.empty(), false, List.of());

    private ScenePod() {}

    public static Optional<HostView.Owner> of(String uid, String image, PodFacts.State state, PodRepairFacts repair) {
        return of(uid, image, state, repair, Optional.empty());
    }

    public static Optional<HostView.Owner> of(
            String uid, String image, PodFacts.State state, PodRepairFacts repair, Optional<Instant> claimCreated) {
        var set = new StatefulSetFacts(
                new StatefulSetName("store", "etcd"),
                Optional.empty(),
                0,
                3,
                Optional.empty(),
                false,
                Optional.of(0),
                "a",
                "a",
                "etcd",
                Optional.of(true));
        var template = new PodTemplate(
                        "etcd",
                        image,
                        List.of(),
                        new TreeMap<>(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        PodStorage.UNKNOWN_PLACE)
                .withStorage(PodStorage.CLAIM);
        var isReady = state instanceof PodFacts.Running;
        var status = new PodFacts.Status(
                uid,
                Optional.of("node2"),
                "a",
                Scene.AT,
                Optional.empty(),
                Optional.empty(),
                isReady,
                isReady,
                state,
                Optional.empty(),
                0);
        var claim = new PodFacts.Claim("data-etcd-1", uid, "Bound", Optional.of("disk-2"), false, claimCreated);
        var pod = new PodFacts(
                "etcd-1",
                1,
                set,
                template,
                Optional.of(status),
                Optional.of(claim),
                List.of(),
                List.of(),
                repair,
                Optional.empty(),
                List.of());
        return Optional.of(new HostView.Pod(pod));
    }
}
