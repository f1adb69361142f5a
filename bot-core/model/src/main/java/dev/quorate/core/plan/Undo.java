package dev.quorate.core.plan;

import dev.quorate.core.cluster.members.Address;
import java.util.List;

/// How to undo a step.
public sealed interface Undo {
    String words();

    /// These actions, in this order, undo the step; the check `undone` proves it.
    record By(String words, List<Action> actions, Check undone) implements Undo {
        public By {
            actions = List.copyOf(actions);
        }
    }

    /// Returns the hosts on which this undo is meant to start etcd again. A kubelet that is started after its manifest
    /// was taken away runs only the node's other pods.
    default List<Address> restarts() {
        return this instanceof By(_, var actions, _)
                        && actions.stream()
                                .noneMatch(action -> action.effects().etcd() instanceof Effects.Lifecycle.LeftToKubelet)
                ? actions.stream()
                        .filter(action -> action.effects().mayStartEtcd())
                        .flatMap(action -> action.effects().host().stream())
                        .toList()
                : List.of();
    }

    /// There is no way back: this step is a point of no return.
    record Impossible(String why) implements Undo {
        @Override
        public String words() {
            return "not possible, because " + why;
        }
    }

    /// Nothing was changed that would have to be taken back.
    record NotNeeded() implements Undo {
        @Override
        public String words() {
            return "nothing to undo";
        }
    }
}
