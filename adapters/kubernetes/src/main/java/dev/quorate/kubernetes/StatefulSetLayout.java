package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.core.detect.pod.PodAddress;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import dev.quorate.kubernetes.api.KubernetesReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What `init`, `diagnose` and a configuration without endpoints need to know about a StatefulSet.
///
/// - `endpoints`, `pods`: one for each replica, by ordinal
/// - `claims`: those with the pods' data; none if the data lies on no claim
/// - `configMaps`: those from which etcd's container takes variables
/// - `passwordHint`: the Secret from which the container takes a password
public record StatefulSetLayout(
        StatefulSetName name,
        List<Url> endpoints,
        List<String> pods,
        List<String> claims,
        List<String> configMaps,
        String service,
        String container,
        boolean wantsClientCertificate,
        MountedCertificates certificates,
        Optional<SecretKey> passwordHint) {

    public StatefulSetLayout {
        endpoints = List.copyOf(endpoints);
        pods = List.copyOf(pods);
        claims = List.copyOf(claims);
        configMaps = List.copyOf(configMaps);
    }

    /// Reads only the StatefulSet and its ConfigMaps, so it works while there are no pods.
    public static StatefulSetLayout read(
            KubernetesReader api, StatefulSetName set, Optional<String> container, Duration deadline)
            throws KubernetesException {
        var object = new StatefulSetObject(set, api.get(Requests.pathOf(set), deadline));
        requireNamedPods(object);
        var redaction = new SettingRedactor(new Redactor());
        var configMaps = ContainerVariables.listConfigMaps(
                EtcdContainer.find(set, object.makePod(set.podName(object.firstOrdinal())), container));
        var read = readConfigMaps(api, set.namespace(), configMaps, deadline);
        var members = new ArrayList<PodEndpoint>();
        for (var index = 0; index < object.replicas(); index++) {
            var pod = set.podName(object.firstOrdinal() + index);
            var etcd = EtcdContainer.find(set, object.makePod(pod), container);
            var template = etcd.toTemplate(new ContainerVariables(etcd, read, redaction), redaction);
            members.add(new PodEndpoint(new PodAddress(pod, object.service(), template, List.of()), etcd));
        }
        var domain = "." + object.service() + "." + set.namespace() + ".svc.cluster.local";
        var endpoints = members.stream()
                .map(member -> member.toUrl(member.pod() + domain))
                .toList();
        var first = members.getFirst();
        return new StatefulSetLayout(
                set,
                endpoints,
                members.stream().map(PodEndpoint::pod).toList(),
                members.stream()
                        .flatMap(member -> member.template().dataVolume().flatMap(PodTemplate.Volume::claim).stream())
                        .distinct()
                        .toList(),
                configMaps,
                object.service(),
                first.container().name(),
                "https".equals(endpoints.getFirst().scheme()) && first.wantsClientCertificate(),
                MountedCertificates.of(first.container(), first.template()),
                findPassword(first.container()));
    }

    /// A Role need not allow this. Any other failure is passed on, because the endpoints are worked out only once.
    private static Map<String, JsonNode> readConfigMaps(
            KubernetesReader api, String namespace, List<String> names, Duration deadline) throws KubernetesException {
        var read = new HashMap<String, JsonNode>();
        for (var name : names) {
            try {
                read.put(name, api.get(Requests.pathOf(namespace, "configmaps/" + name), deadline));
            } catch (KubernetesException e) {
                if (e.kind() == Kind.NOT_FOUND) {
                    read.put(name, MissingNode.getInstance());
                } else if (e.kind() != Kind.FORBIDDEN) {
                    throw e;
                }
            }
        }
        return read;
    }

    private static void requireNamedPods(StatefulSetObject set) throws KubernetesException {
        if (set.replicas() < 1) {
            throw new KubernetesException(
                    Kind.NOT_FOUND,
                    "the StatefulSet " + set.name() + " is scaled to 0 replicas",
                    "Scale it back to the number of members that the cluster had.");
        }
        if (set.service().isEmpty()) {
            throw new KubernetesException(
                    Kind.NOT_FOUND,
                    "the StatefulSet " + set.name() + " names no Service, so its pods have no DNS names",
                    "Name a headless Service in its `serviceName`.");
        }
    }

    private static Optional<SecretKey> findPassword(EtcdContainer container) {
        return Fields.items(container.json().path("env"))
                .filter(variable -> variable.path("name").asText().matches("(ETCD\\w*_|ROOT_)PASSWORD(_FILE)?"))
                .flatMap(variable -> findSource(container, variable).stream())
                .filter(found -> !found.secret().isEmpty() && SecretReader.isKey(found.key()))
                .findFirst();
    }

    private static Optional<SecretKey> findSource(EtcdContainer container, JsonNode variable) {
        var reference = variable.at("/valueFrom/secretKeyRef");
        return variable.path("name").asText().endsWith("_FILE")
                ? new ContainerMounts(container).findSecretFile(Fields.text(variable.path("value")))
                : Optional.of(new SecretKey(Fields.name(reference.path("name")), Fields.text(reference.path("key"))));
    }
}
