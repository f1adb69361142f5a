package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.core.settings.ExecStartArguments;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The container of a pod that runs etcd.
record EtcdContainer(JsonNode pod, JsonNode json) {
    static final int CLIENT_PORT = 2379;

    /// The surest sign comes first, since a sidecar may have etcd's image.
    private static final List<Predicate<JsonNode>> SIGNS_OF_ETCD = List.of(
            one -> "etcd".equals(one.path("name").asText()),
            one -> ExecStartArguments.isEtcd(one.at("/command/0").asText()),
            one -> Fields.items(one.path("ports"))
                    .anyMatch(port -> port.path("containerPort").asInt() == CLIENT_PORT),
            one -> one.path("image").asText().matches("(.*/)?etcd([:@][^/]*)?"),
            one -> one.path("name").asText().endsWith("-etcd"));

    static EtcdContainer find(StatefulSetName set, JsonNode pod, Optional<String> named) throws KubernetesException {
        var all = Fields.items(pod.at("/spec/containers"))
                .filter(one -> Fields.findName(one.path("name")).isPresent())
                .toList();
        var names = all.stream().map(one -> one.path("name").asText()).toList();
        var found = named.isPresent()
                ? all.stream().filter(one -> named.get().equals(one.path("name").asText()))
                : SIGNS_OF_ETCD.stream().flatMap(sign -> all.stream().filter(sign));
        return found.findFirst()
                .map(one -> new EtcdContainer(pod, one))
                .orElseThrow(() -> new KubernetesException(
                        Kind.NOT_FOUND,
                        "the StatefulSet " + set + " has no container " + named.orElse("that runs etcd"),
                        "It has " + Amounts.list(names) + ". Name etcd's container with `--container`, or with"
                                + " `container` in the configuration."));
    }

    String name() {
        return Fields.name(json.path("name"));
    }

    PodTemplate toTemplate(ContainerVariables variables, SettingRedactor redaction) {
        var command = Stream.concat(Fields.texts(json.path("command")), Fields.texts(json.path("args")));
        var template = PodTemplate.of(
                name(),
                TextEscaper.escapeLine(Fields.text(json.path("image"))),
                redaction.redactWords(command.map(variables::expand).toList()),
                variables.toEnvironment(),
                Optional.of(json.at("/resources/limits/memory").asText()).filter(limit -> limit.matches("[\\w.+]+")),
                Optional.of(json.path("livenessProbe"))
                        .filter(JsonNode::isObject)
                        .map(EtcdContainer::toPatience),
                redaction.redactWords(readPreStop()),
                Optional.empty(),
                listProbes(redaction),
                new ContainerMounts(this).list());
        return template.withDataOn(new ContainerMounts(this).findDataVolume(template, variables));
    }

    /// A hook that calls a URL is given as `GET PATH`. One that only sleeps is left out.
    private List<String> readPreStop() {
        var hook = json.at("/lifecycle/preStop");
        return hook.has("httpGet")
                ? List.of("GET", Fields.text(hook.at("/httpGet/path")))
                : Fields.texts(hook.at("/exec/command")).toList();
    }

    private List<PodTemplate.KubeletProbe> listProbes(SettingRedactor redaction) {
        var probes = new ArrayList<PodTemplate.KubeletProbe>();
        for (var kind : PodTemplate.KubeletProbe.Kind.values()) {
            var probe = json.path(kind.name().toLowerCase(Locale.ROOT) + "Probe");
            if (probe.isObject()) {
                var words = probe.has("httpGet")
                        ? List.of(Fields.text(probe.at("/httpGet/path")))
                        : Fields.texts(probe.at("/exec/command")).toList();
                probes.add(new PodTemplate.KubeletProbe(kind, String.join(" ", redaction.redactWords(words))));
            }
        }
        return probes;
    }

    private static Duration toPatience(JsonNode probe) {
        return Duration.ofSeconds(probe.path("periodSeconds").asLong(10)
                * probe.path("failureThreshold").asInt(3));
    }
}
