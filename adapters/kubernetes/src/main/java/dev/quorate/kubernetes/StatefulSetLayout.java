package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.cluster.PodTemplate;
import dev.quorate.core.cluster.StatefulSetName;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import dev.quorate.kubernetes.api.KubernetesReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What `init`, `diagnose` and a configuration without endpoints need to know about a StatefulSet.
///
/// - `endpoints`, `pods`: one for each replica, by ordinal
/// - `claims`: those with the pods' data; none if the data lies on no claim
/// - `mountedSecrets`: the Secrets that etcd's container mounts
/// - `passwordHint`: the Secret from which the container takes a password
public record StatefulSetLayout(
        StatefulSetName name,
        List<Url> endpoints,
        List<String> pods,
        List<String> claims,
        String service,
        String container,
        boolean wantsClientCertificate,
        List<String> mountedSecrets,
        Optional<SecretKey> passwordHint) {

    public StatefulSetLayout {
        endpoints = List.copyOf(endpoints);
        pods = List.copyOf(pods);
        claims = List.copyOf(claims);
        mountedSecrets = List.copyOf(mountedSecrets);
    }

    /// Reads only the StatefulSet, so it works while there are no pods.
    public static StatefulSetLayout read(
            KubernetesReader api, StatefulSetName set, Optional<String> container, Duration deadline)
            throws KubernetesException {
        var object = new StatefulSetObject(set, api.get(Requests.pathOf(set), deadline));
        requireNamedPods(object);
        var redaction = new SettingRedactor(new Redactor());
        var members = new ArrayList<PodEndpoint>();
        for (var index = 0; index < object.replicas(); index++) {
            var pod = set.podName(object.firstOrdinal() + index);
            var etcd = EtcdContainer.find(set, object.makePod(pod), container);
            members.add(new PodEndpoint(pod, etcd, etcd.toTemplate(redaction)));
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
                object.service(),
                first.container().name(),
                "https".equals(endpoints.getFirst().scheme()) && first.wantsClientCertificate(),
                new ContainerMounts(first.container()).listSecrets(),
                findPassword(first.container()));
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
