package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.cluster.hosts.StatefulSetPod;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.plan.Action;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A pod at one moment. `json` is a missing node if there is no pod. It has secrets, so it goes only into requests.
record PodObject(PodFacts facts, JsonNode json) {
    String name() {
        return facts.name();
    }

    String namespace() {
        return facts.set().name().namespace();
    }

    String path() {
        return Requests.pathOf(namespace(), "pods/" + name());
    }

    /// Empty if there is no pod.
    String uid() {
        return facts.status().map(PodFacts.Status::uid).orElse("");
    }

    boolean hasContainer(String ephemeral) {
        return facts.repair().find(ephemeral).isPresent();
    }

    StatefulSetPod supervisor() {
        return new StatefulSetPod(facts);
    }

    /// Returns the helper of this name if it runs, or else the newest one that does.
    Optional<String> findHelper(Optional<String> wanted) {
        var running = facts.repair().containers().stream()
                .filter(one -> one.isRunning() && one.name().startsWith(PodRepairFacts.HELPER_PREFIX))
                .map(PodRepairFacts.Ephemeral::name)
                .toList();
        return wanted.filter(running::contains)
                .or(() -> running.reversed().stream().findFirst());
    }

    /// Kubernetes never restarts an ephemeral container, so each further attempt has a number appended.
    String nameNextAttempt(String container) {
        var earlier = listAttempts(container).size();
        return container + (earlier == 0 ? "" : "-" + (earlier + 1));
    }

    /// Returns the containers that one action has added so far.
    List<PodRepairFacts.Ephemeral> listAttempts(String container) {
        return facts.repair().containers().stream()
                .filter(one -> one.name().matches(Pattern.quote(container) + "(-\\d+)?"))
                .toList();
    }

    /// Returns the newest container that RunRestoreTool has added for this restore.
    Optional<PodRepairFacts.Ephemeral> findTool(Action.RestoreData restore) {
        return Fields.items(json.at("/spec/ephemeralContainers"))
                .filter(one -> Fields.items(one.path("command"))
                        .anyMatch(word -> word.asText().equals(restore.stagingDirectory())))
                .reduce((_, later) -> later)
                .flatMap(one -> facts.repair().find(one.path("name").asText()));
    }

    /// Returns the data volume, if an ephemeral container can mount it.
    Optional<PodTemplate.Volume> findMountableVolume() {
        return facts.template().dataVolume().filter(volume -> !volume.hasSubPath());
    }
}
