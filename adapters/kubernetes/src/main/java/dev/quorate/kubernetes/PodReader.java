package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.core.port.Clock;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Collects the facts of one pod. Thread-safe.
final class PodReader {
    /// The pods of one observation share the requests for their StatefulSet, its Service and its ConfigMaps.
    private static final Duration SHARE_TIME = Duration.ofSeconds(1);

    private final StatefulSetName name;
    private final Optional<String> container;
    private final Optional<String> context;
    private final Redactor redaction;
    private final SharedRequests<JsonNode> shared;
    private final ConfigMapReader configMaps;
    private final StorageReader storage;

    PodReader(
            StatefulSetName name,
            Optional<String> container,
            Optional<String> context,
            Clock clock,
            Redactor redaction) {
        this.name = name;
        this.container = container;
        this.context = context;
        this.shared = new SharedRequests<>(clock, SHARE_TIME);
        this.configMaps = new ConfigMapReader(shared);
        this.storage = new StorageReader(clock);
        this.redaction = redaction;
    }

    /// The facts have no `helperImage`, and nothing about the volume.
    PodObject read(String podName, Requests requests) throws KubernetesException {
        var ordinal = parseOrdinal(podName);
        var podRequest = requests.start("pods/" + podName);
        var set = new StatefulSetObject(name, requests.await(shared.share("statefulset", () -> requests.start(name))));
        var service = Optional.of(set.service())
                .filter(one -> !one.isEmpty())
                .map(one -> shared.share("services/" + one, () -> requests.start("services/" + one)));
        var pod = requests.find(podRequest);
        var etcd = EtcdContainer.find(name, pod.orElseGet(() -> set.makePod(podName)), container);
        var variables = readVariables(etcd, requests);
        var template = etcd.toTemplate(variables, new SettingRedactor(redaction));
        var parser = new PodStatusParser(template.container(), redaction);
        var status = pod.map(parser::parseStatus);

        var isTroubled = status.map(one -> !one.isReady() || one.restarts() > 0).orElse(true);
        var eventRequests = new ArrayList<Future<JsonNode>>();
        if (isTroubled) {
            var uid = Fields.name(pod.orElse(set.json()).at("/metadata/uid"));
            startEvents(uid, requests).ifPresent(eventRequests::add);
        }
        var unread = new ArrayList<String>();
        var claim = template.dataVolume()
                .flatMap(PodTemplate.Volume::claim)
                .flatMap(one -> readPart(
                        unread,
                        () -> parser.parseClaim(one, requests.find(requests.start("persistentvolumeclaims/" + one)))));
        if (isTroubled && pod.isPresent()) {
            claim.flatMap(one -> startEvents(one.uid(), requests)).ifPresent(eventRequests::add);
        }
        var events = parser.parseEvents(eventRequests.stream()
                .flatMap(request -> readPart(unread, () -> requests.await(request)).stream()));
        var publishesUnready = service.flatMap(request -> readPart(unread, () -> requests.await(request)))
                .map(one -> one.at("/spec/publishNotReadyAddresses").asBoolean());
        var setFacts = set.toFacts(context, publishesUnready);
        var json = pod.orElse(MissingNode.getInstance());
        var repair = PodRepairFacts.of(
                Optional.empty(),
                findUsualImage(json, template, set),
                template.isHeld() && parser.isHoldSeen(json, events),
                parser.parseEphemerals(json));
        var places = StorageReader.Places.of(etcd, template, variables);
        var nextPlaces = locateData(set.makeSuccessor(etcd.pod(), ordinal), requests);
        var facts = new PodFacts(
                podName,
                ordinal,
                setFacts,
                template.withStorage(storage.read(places, nextPlaces, claim, requests)),
                status,
                claim,
                events,
                unread.stream().distinct().toList(),
                repair,
                variables.findConfigMapDigest(),
                variables.unreadConfigMaps());
        return new PodObject(facts, json);
    }

    /// A template without etcd's container must not hide the pod that still runs.
    private StorageReader.Places locateData(JsonNode pod, Requests requests) {
        try {
            var etcd = EtcdContainer.find(name, pod, container);
            var variables = readVariables(etcd, requests);
            return StorageReader.Places.of(etcd, etcd.toTemplate(variables, new SettingRedactor(redaction)), variables);
        } catch (KubernetesException _) {
            return new StorageReader.Places(pod, Optional.empty(), Optional.empty());
        }
    }

    private ContainerVariables readVariables(EtcdContainer etcd, Requests requests) {
        return new ContainerVariables(
                etcd,
                configMaps.read(ContainerVariables.listConfigMaps(etcd), requests),
                new SettingRedactor(redaction));
    }

    private int parseOrdinal(String podName) throws KubernetesException {
        if (!podName.matches(Pattern.quote(name.name()) + "-(0|[1-9]\\d{0,8})")) {
            throw new KubernetesException(
                    Kind.NOT_FOUND,
                    "its address names no pod of the StatefulSet " + name,
                    "The address of a member must begin with the name of its pod, such as " + name.podName(0) + ".");
        }
        return Integer.parseInt(podName.substring(name.name().length() + 1));
    }

    /// A pod that the printed commands have held has no annotation.
    private static Optional<String> findUsualImage(JsonNode pod, PodTemplate template, StatefulSetObject set) {
        if (!template.isHeld()) {
            return Optional.of(template.image());
        }
        var revision = Fields.findName(pod.at("/metadata/labels/controller-revision-hash"));
        var isUpdated = revision.isPresent()
                && revision.equals(Fields.findName(set.json().at("/status/updateRevision")));
        var usual = Fields.findItem(set.json().at("/spec/template/spec/containers"), "name", template.container());
        return Stream.of(
                        Fields.text(pod.at("/metadata/annotations").path(PodTemplate.IMAGE_ANNOTATION)),
                        isUpdated ? Fields.text(usual.path("image")) : "")
                .filter(image -> !image.isEmpty() && !PodTemplate.HELD_IMAGE.equals(image))
                .findFirst()
                .map(TextEscaper::escapeLine);
    }

    /// An earlier pod of the same name has another UID, so its events are left out.
    private static Optional<Future<JsonNode>> startEvents(String uid, Requests requests) {
        return uid.isEmpty()
                ? Optional.empty()
                : Optional.of(requests.start("events?fieldSelector=involvedObject.uid%3D" + uid));
    }

    private static <T> Optional<T> readPart(List<String> unread, Part<T> part) {
        try {
            return Optional.of(part.read());
        } catch (KubernetesException e) {
            unread.add(e.why());
            return Optional.empty();
        }
    }

    @FunctionalInterface
    private interface Part<T> {
        T read() throws KubernetesException;
    }
}
