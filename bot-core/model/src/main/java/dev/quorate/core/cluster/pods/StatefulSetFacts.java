package dev.quorate.core.cluster.pods;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.settings.ShellWords;
import java.util.Optional;

/// What Kubernetes says about the StatefulSet of a cluster.
///
/// - `context`: the context of kubectl that the asker has named, for the commands that are printed
/// - `owner`: the object that controls it, such as `EtcdCluster main`; empty if people, Helm or Argo CD made it
/// - `isOrdered`: whether its policy is `OrderedReady`, which makes no pod while an earlier one is not ready
/// - `partition`: the lowest ordinal that a rolling update replaces; empty if the strategy is `OnDelete`
/// - `currentRevision`, `updateRevision`: of the template before a rollout, and of the newest
/// - `service`: the headless Service that gives the pods their DNS names
/// - `publishesUnready`: whether that Service has names for pods that are not ready; empty if it was not read
@Copyable
public record StatefulSetFacts(
        StatefulSetName name,
        Optional<String> context,
        int firstOrdinal,
        int replicas,
        Optional<String> owner,
        boolean isOrdered,
        Optional<Integer> partition,
        String currentRevision,
        String updateRevision,
        String service,
        Optional<Boolean> publishesUnready)
        implements StatefulSetFactsBuilder.With {

    /// Returns the lowest ordinal that gets no pod.
    public int endOrdinal() {
        return firstOrdinal + replicas;
    }

    /// Returns the command that runs kubectl in its namespace.
    public String kubectl(String arguments) {
        var quoted = context.map(ShellWords::quote);
        return "kubectl " + quoted.map(one -> "--context " + one + " ").orElse("") + "-n " + name.namespace() + " "
                + arguments;
    }
}
