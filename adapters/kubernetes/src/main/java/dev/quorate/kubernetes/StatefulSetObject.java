package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.cluster.pods.StatefulSetFacts;
import dev.quorate.core.cluster.pods.StatefulSetName;
import java.util.List;
import java.util.Optional;

/// A StatefulSet as the API server has sent it.
record StatefulSetObject(StatefulSetName name, JsonNode json) {
    int replicas() {
        return json.at("/spec/replicas").asInt(1);
    }

    int firstOrdinal() {
        return json.at("/spec/ordinals/start").asInt();
    }

    String service() {
        return Fields.name(json.at("/spec/serviceName"));
    }

    StatefulSetFacts toFacts(Optional<String> context, Optional<Boolean> publishesUnready) {
        var strategy = json.at("/spec/updateStrategy");
        // Kubernetes counts the partition from the first ordinal.
        var partition = firstOrdinal() + strategy.at("/rollingUpdate/partition").asInt();
        return new StatefulSetFacts(
                name,
                context,
                firstOrdinal(),
                replicas(),
                findOwner(),
                !"Parallel".equals(json.at("/spec/podManagementPolicy").asText()),
                "OnDelete".equals(strategy.path("type").asText()) ? Optional.empty() : Optional.of(partition),
                Fields.name(json.at("/status/currentRevision")),
                Fields.name(json.at("/status/updateRevision")),
                service(),
                publishesUnready);
    }

    /// Returns the pod that Kubernetes would make from the template.
    JsonNode makePod(String podName) {
        var pod = JsonNodeFactory.instance.objectNode();
        if (json.at("/spec/template") instanceof ObjectNode template) {
            pod.setAll(template.deepCopy());
        }
        pod.withObjectProperty("metadata").put("name", podName).put("namespace", name.namespace());
        pod.withObject("/metadata/labels")
                .put("statefulset.kubernetes.io/pod-name", podName)
                .put("apps.kubernetes.io/pod-index", podName.substring(podName.lastIndexOf('-') + 1));
        var volumes = pod.withObjectProperty("spec").withArrayProperty("volumes");
        for (var claim : json.at("/spec/volumeClaimTemplates")) {
            var volume = Fields.text(claim.at("/metadata/name"));
            // It comes first, because it overrides a volume of the same name.
            volumes.insertObject(0)
                    .put("name", volume)
                    .putObject("persistentVolumeClaim")
                    .put("claimName", volume + "-" + podName);
        }
        return pod;
    }

    /// Returns the pod that would follow this one. Below the partition of a rollout, it comes from the earlier
    /// template,
    /// which the bot may not read. A pod of that template shows it, but a newer one proves no tie to a node.
    JsonNode makeSuccessor(JsonNode pod, int ordinal) {
        var facts = toFacts(Optional.empty(), Optional.empty());
        var next = makePod(name.podName(ordinal));
        if (ordinal >= facts.partition().orElse(0) || facts.currentRevision().equals(facts.updateRevision())) {
            return next;
        }
        var spec = next.withObjectProperty("spec");
        if (facts.currentRevision().equals(Fields.text(pod.at("/metadata/labels/controller-revision-hash")))) {
            spec.removeAll().setAll(pod.withObjectProperty("spec"));
            spec.remove("nodeName");
        } else {
            spec.remove(List.of("nodeName", "nodeSelector", "affinity"));
        }
        return next;
    }

    private Optional<String> findOwner() {
        return Fields.items(json.at("/metadata/ownerReferences"))
                .filter(owner -> owner.path("controller").asBoolean())
                .findFirst()
                .map(owner ->
                        Fields.text(owner.path("kind")).replaceAll("\\W", "") + " " + Fields.name(owner.path("name")))
                .map(String::strip);
    }
}
