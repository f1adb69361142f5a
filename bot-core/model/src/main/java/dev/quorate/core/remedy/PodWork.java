package dev.quorate.core.remedy;

import java.util.List;
import java.util.Optional;

/// The work by hand that the bot advises for a StatefulSet, apart from edits of etcd's settings. No guard checks such
/// work, so each piece needs a story on the lab. `WorkForecast` says for which pieces the next state can be foreseen.
public enum PodWork {
    /// Reads, waits or makes a copy, and changes nothing that etcd uses.
    LOOK,
    /// Repairs a node, a volume, a registry or a Secret.
    REPAIR_OUTSIDE,
    /// Gives the bot a right, or corrects its configuration.
    CONFIGURE_BOT,
    /// Stops etcd with an invalid image. The pod and its data stay.
    HOLD,
    /// Notes the image that a hold has replaced.
    NAME_IMAGE,
    DELETE_POD,
    RESTART_PODS,
    /// Deletes the pod of a node that is off.
    FORCE_DELETE,
    /// Changes the template for the pod that is down, and for the others once that is ready.
    CHANGE_TEMPLATE,
    /// Changes a value of the chart, after a snapshot.
    EDIT_CHART,
    UNDO_ROLLOUT,
    /// Leaves the old template to the pods that it names.
    PAUSE_ROLLOUT,
    /// Returns to as many replicas as there are members.
    SCALE_BACK,
    /// Creates the StatefulSet again around its pods, with the policy `Parallel`.
    MAKE_PARALLEL,
    /// Gives DNS names to the pods that are not ready.
    PUBLISH_UNREADY,
    /// Ties a lone pod on a `hostPath` to a node.
    PIN_POD,
    /// Ties a PersistentVolume to a node, for good.
    PIN_VOLUME,
    /// Keeps a PersistentVolume beyond its claim.
    KEEP_VOLUME,
    /// Gives a pod its earlier PersistentVolume back.
    REBIND_VOLUME,
    /// Removes a member, and gives its pod an empty volume. The old one is kept.
    GIVE_UP_CLAIM,
    REMOVE_MEMBER,
    FIX_PEER_URL,
    /// Renames files on the volume of a held pod.
    MOVE_DATA,
    /// Runs the steps of a plan that the bot has no Role for.
    RUN_PLAN,
    /// Restores the data into a new StatefulSet, and leaves the old one as it is.
    MOVE_TO_NEW_SET;

    /// A piece of work, and the names of the pods to which it applies. They are none if it is about no single pod.
    public record Effect(PodWork work, List<String> pods) {
        public Effect {
            pods = List.copyOf(pods);
        }

        public Cure advise(String words, List<String> lines) {
            return new Cure.ByHand(words, lines, Optional.of(this));
        }
    }

    public Effect on(List<String> pods) {
        return new Effect(this, pods);
    }

    /// For work that is about no single pod.
    public Cure advise(String words, String... lines) {
        return on(List.of()).advise(words, List.of(lines));
    }

    /// Whether the cure is this work.
    public boolean isIn(Cure cure) {
        return cure.podEffect().filter(effect -> effect.work() == this).isPresent();
    }
}
