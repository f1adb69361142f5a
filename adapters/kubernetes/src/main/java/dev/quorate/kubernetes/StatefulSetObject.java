package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.cluster.StatefulSetFacts;
import dev.quorate.core.cluster.StatefulSetName;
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

    private Optional<String> findOwner() {
        return Fields.items(json.at("/metadata/ownerReferences"))
                .filter(owner -> owner.path("controller").asBoolean())
                .findFirst()
                .map(owner ->
                        Fields.text(owner.path("kind")).replaceAll("\\W", "") + " " + Fields.name(owner.path("name")))
                .map(String::strip);
    }
}
