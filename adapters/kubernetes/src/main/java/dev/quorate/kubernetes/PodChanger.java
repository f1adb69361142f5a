package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.cluster.pods.PodStorage;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.plan.PodAction;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import dev.quorate.kubernetes.api.KubernetesWriter;

/// Sends the requests of an action, for real or as a dry run. Whether the action fits the pod is for the caller to
/// judge.
final class PodChanger {
    private final KubernetesWriter writer;
    private final PodObject pod;
    private final Requests requests;
    private final boolean isDryRun;

    private PodChanger(KubernetesWriter writer, PodObject pod, Requests requests, boolean isDryRun) {
        this.writer = writer;
        this.pod = pod;
        this.requests = requests;
        this.isDryRun = isDryRun;
    }

    static void change(KubernetesWriter writer, PodAction action, PodObject pod, Requests requests)
            throws KubernetesException {
        new PodChanger(writer, pod, requests, false).send(action);
    }

    static void dryRun(KubernetesWriter writer, PodAction action, PodObject pod, Requests requests)
            throws KubernetesException {
        new PodChanger(writer, pod, requests, true).send(action);
    }

    private void send(PodAction action) throws KubernetesException {
        // AbandonVolume leaves the data behind on purpose, on a volume that is kept.
        if (action.endsPod() && !(action instanceof PodAction.AbandonVolume)) {
            requireDataFollows();
        }
        var patches = new PodPatches(pod);
        switch (action) {
            case PodAction.AddShellContainer add -> patch(patches.addHelper(add, requireVolume()));
            case PodAction.HoldPod _, PodAction.HoldLostPod _ -> hold(patches);
            case PodAction.RunRestoreTool run -> patch(patches.runTool(run, requireVolume()));
            case PodAction.DiscardSnapshot _, PodAction.LockVolume _ ->
                throw new IllegalArgumentException("a script does that");
            case PodAction.StartInPod start -> {
                // Without its volume, etcd would join with data that ends with the container.
                requireVolume();
                patch(patches.start(start));
            }
            case PodAction.RecreatePod _, PodAction.ReleasePod _ -> delete(pod.path(), pod.uid(), false);
            case PodAction.AbandonVolume abandon -> abandon(abandon);
        }
    }

    /// A dry run cannot judge a deleted claim, because its plan may give the pod a new one first.
    private void requireDataFollows() throws KubernetesException {
        var storage = pod.facts().storage();
        if (storage.followsPod() || (isDryRun && storage == PodStorage.DELETED_CLAIM)) {
            return;
        }
        throw new KubernetesException(
                storage == PodStorage.UNREAD_CLAIM ? Kind.UNAVAILABLE : Kind.INVALID,
                "the data of " + pod.name() + " " + storage.describe(),
                "Do not delete the pod. Ask `diagnose`.");
    }

    private PodTemplate.Volume requireVolume() throws KubernetesException {
        return pod.findMountableVolume()
                .orElseThrow(() -> new KubernetesException(
                        Kind.INVALID,
                        "etcd's data is on no volume that an ephemeral container can mount",
                        "Mount the data's volume without a subPath."));
    }

    private void hold(PodPatches patches) throws KubernetesException {
        var changed = patches.findChangedHold(patch(patches.hold()));
        if (changed.isPresent()) {
            throw new KubernetesException(
                    Kind.NOT_ADMITTED,
                    "an admission webhook changes the image " + PodTemplate.HELD_IMAGE + " to " + changed.get(),
                    "Exempt etcd's pods from that webhook.",
                    !isDryRun);
        }
    }

    /// The claim goes first, or the next pod would get it again.
    private void abandon(PodAction.AbandonVolume action) throws KubernetesException {
        delete(Requests.pathOf(pod.namespace(), "persistentvolumeclaims/" + action.claim()), action.claimUid(), false);
        try {
            delete(pod.path(), action.podUid(), true);
        } catch (KubernetesException e) {
            if (isDryRun || e.kind() == Kind.THROTTLED) {
                throw e;
            }
            var partly = new KubernetesException(
                    e.kind(), "the claim " + action.claim() + " is deleted, but " + e.why(), e.instead(), true);
            partly.initCause(e);
            throw partly;
        }
    }

    private JsonNode patch(PodPatches.Patch patch) throws KubernetesException {
        return writer.patch(pod.path() + patch.subresource(), patch.body(), isDryRun, requests.timeLeft());
    }

    /// A conflict means that another object has the name by now, so this one is gone too.
    private void delete(String path, String uid, boolean force) throws KubernetesException {
        try {
            writer.delete(path, uid, force, isDryRun, requests.timeLeft());
        } catch (KubernetesException e) {
            if (e.kind() != Kind.NOT_FOUND && e.kind() != Kind.CONFLICT) {
                throw e;
            }
        }
    }
}
