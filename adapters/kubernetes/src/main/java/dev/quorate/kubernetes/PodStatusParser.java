package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.redaction.Redactor;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads what kubelet, the scheduler and the controllers report about a pod.
record PodStatusParser(String container, Redactor redaction) {
    private static final int MAX_EVENTS = 20;
    private static final int MAX_READINESS_EVENTS = 3;

    /// Kubernetes tells in ordinary events why a claim is pending.
    private static final Set<String> CLAIM_REASONS = Set.of(
            "FailedBinding", "WaitForFirstConsumer", "WaitForPodScheduled", "ExternalProvisioning", "Provisioning");

    PodFacts.Status parseStatus(JsonNode pod) {
        var created = Fields.findTime(pod.at("/metadata/creationTimestamp")).orElse(Instant.EPOCH);
        var own = Fields.findItem(pod.at("/status/containerStatuses"), "name", container);
        var scheduled = findCondition(pod, "PodScheduled");
        var ready = findCondition(pod, "Ready");
        return new PodFacts.Status(
                Fields.name(pod.at("/metadata/uid")),
                Fields.findName(pod.at("/spec/nodeName")),
                Fields.name(pod.at("/metadata/labels/controller-revision-hash")),
                created,
                Fields.findTime(pod.at("/metadata/deletionTimestamp")),
                Optional.of(scheduled).filter(one -> hasStatus(one, "False")).map(one -> clean(one, "message")),
                hasStatus(ready, "True"),
                hasStatus(findCondition(pod, "ContainersReady"), "True"),
                parseState(pod, own.path("state"), created),
                parseExit(own.at("/lastState/terminated"), created),
                own.path("restartCount").asInt());
    }

    /// One that kubelet has not reported yet is waiting. The statuses are sorted by name, so the order is the spec's.
    List<PodRepairFacts.Ephemeral> parseEphemerals(JsonNode pod) {
        return Fields.items(pod.at("/spec/ephemeralContainers"))
                .flatMap(one -> Fields.findName(one.path("name")).stream())
                .map(name -> new PodRepairFacts.Ephemeral(
                        name,
                        parseState(
                                pod,
                                Fields.findItem(pod.at("/status/ephemeralContainerStatuses"), "name", name)
                                        .path("state"),
                                Instant.EPOCH)))
                .toList();
    }

    /// Whether kubelet has acted on the hold of this pod. Before Kubernetes 1.34, only its complaint about the image
    /// shows that. The reason for waiting alternates, so the events count too.
    boolean isHoldSeen(JsonNode pod, List<PodFacts.Event> events) {
        var observed = pod.at("/status/observedGeneration");
        if (observed.isNumber()) {
            return observed.asLong() == pod.at("/metadata/generation").asLong(-1);
        }
        var own = Fields.findItem(pod.at("/status/containerStatuses"), "name", container);
        return Stream.concat(
                        Stream.of(Fields.text(own.at("/state/waiting/message"))),
                        events.stream().map(PodFacts.Event::message))
                .anyMatch(message -> message.contains(PodTemplate.HELD_IMAGE));
    }

    PodFacts.Claim parseClaim(String name, Optional<JsonNode> claim) {
        return claim.map(found -> new PodFacts.Claim(
                        name,
                        Fields.name(found.at("/metadata/uid")),
                        clean(found.path("status"), "phase"),
                        Fields.findName(found.at("/spec/volumeName")),
                        found.path("metadata").hasNonNull("deletionTimestamp"),
                        Fields.findTime(found.at("/metadata/creationTimestamp")).filter(_ -> !takesOverData(found))))
                .orElseGet(() -> new PodFacts.Claim(name, "", "Missing", Optional.empty(), false, Optional.empty()));
    }

    /// Whether the claim is filled from a snapshot or a clone, or has a volume that its author has named or that was
    /// made for another claim. Kubernetes sets the annotation if it has chosen the volume itself, and a provisioner
    /// names a volume after the UID of its claim.
    private static boolean takesOverData(JsonNode claim) {
        var spec = claim.path("spec");
        var annotations = claim.at("/metadata/annotations");
        var volume = Fields.text(spec.path("volumeName"));
        return spec.hasNonNull("dataSource")
                || (volume.matches("pvc-[0-9a-f-]{36}") && !volume.endsWith(Fields.text(claim.at("/metadata/uid"))))
                || spec.hasNonNull("dataSourceRef")
                || (spec.hasNonNull("volumeName") && !annotations.has("pv.kubernetes.io/bound-by-controller"));
    }

    /// Returns the newest of the events that may explain a fault, the oldest first.
    List<PodFacts.Event> parseEvents(Stream<JsonNode> lists) {
        var events = lists.flatMap(list -> Fields.items(list.path("items")))
                .filter(this::isTelling)
                .map(this::parseEvent)
                .sorted(Comparator.comparing(PodFacts.Event::at))
                .collect(Collectors.toCollection(ArrayList::new));
        // The output of a command differs each time, so each of its failures is an event, and would push out the kill.
        var unready = events.stream().filter(PodStatusParser::isFailedReadiness).toList();
        events.removeAll(unready.subList(0, Math.max(0, unready.size() - MAX_READINESS_EVENTS)));
        return events.subList(Math.max(0, events.size() - MAX_EVENTS), events.size());
    }

    private static boolean isFailedReadiness(PodFacts.Event event) {
        return event.reason().equals("Unhealthy") && event.message().contains("Readiness probe");
    }

    /// The failed probe of a sidecar is left out, because it would read like one of etcd.
    private boolean isTelling(JsonNode event) {
        var reason = Fields.text(event.path("reason"));
        var part = Fields.text(event.at("/involvedObject/fieldPath"));
        var isOwn = part.isEmpty() || part.endsWith("{" + container + "}");
        return switch (reason) {
            case "Unhealthy" -> isOwn;
            case "Killing" -> isOwn && Fields.text(event.path("message")).contains(" probe");
            default -> "Warning".equals(event.path("type").asText()) || CLAIM_REASONS.contains(reason);
        };
    }

    private PodFacts.Event parseEvent(JsonNode event) {
        var at = Stream.of("/series/lastObservedTime", "/lastTimestamp", "/eventTime", "/metadata/creationTimestamp")
                .flatMap(field -> Fields.findTime(event.at(field)).stream())
                .findFirst();
        var count =
                Math.max(event.at("/series/count").asInt(1), event.path("count").asInt());
        return new PodFacts.Event(at.orElse(Instant.EPOCH), clean(event, "reason"), clean(event, "message"), count);
    }

    private PodFacts.State parseState(JsonNode pod, JsonNode state, Instant created) {
        if (state.has("running")) {
            return new PodFacts.Running(
                    Fields.findTime(state.at("/running/startedAt")).orElse(created));
        }
        var exit = parseExit(state.path("terminated"), created);
        if (exit.isPresent()) {
            return exit.get();
        }
        var own = new PodFacts.Waiting(clean(state.path("waiting"), "reason"), clean(state.path("waiting"), "message"));
        return Fields.items(pod.at("/status/initContainerStatuses"))
                .filter(_ -> !hasStatus(findCondition(pod, "Initialized"), "True"))
                .flatMap(init -> findInitFailure(init).stream())
                .findFirst()
                .orElse(own);
    }

    private Optional<PodFacts.Waiting> findInitFailure(JsonNode init) {
        var code = init.at("/state/terminated/exitCode").asInt();
        var state = init.path("state").path(code == 0 ? "waiting" : "terminated");
        var reason = clean(state, "reason");
        var message = (code == 0 ? "" : "exit code " + code + " ") + clean(state, "message");
        return state.isMissingNode() || "PodInitializing".equals(reason)
                ? Optional.empty()
                : Optional.of(new PodFacts.Waiting(
                        reason, "init container " + Fields.name(init.path("name")) + ": " + message.strip()));
    }

    /// A container that never ran, or that kubelet has lost, has no times.
    private Optional<PodFacts.Exited> parseExit(JsonNode exit, Instant created) {
        var ended = Fields.findTime(exit.path("finishedAt")).orElse(created);
        var started = Fields.findTime(exit.path("startedAt"))
                .filter(Instant.EPOCH::isBefore)
                .orElse(ended);
        return exit.isObject()
                ? Optional.of(new PodFacts.Exited(exit.path("exitCode").asInt(), clean(exit, "reason"), started, ended))
                : Optional.empty();
    }

    private static JsonNode findCondition(JsonNode pod, String type) {
        return Fields.findItem(pod.at("/status/conditions"), "type", type);
    }

    private static boolean hasStatus(JsonNode condition, String status) {
        return status.equals(condition.path("status").asText());
    }

    private String clean(JsonNode parent, String field) {
        return redaction
                .redactLines(Fields.text(parent.path(field)).lines())
                .collect(Collectors.joining(" "))
                .strip();
    }
}
