package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.PodTemplate;
import dev.quorate.core.cluster.StatefulSetName;
import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.settings.ExecStartArguments;
import dev.quorate.kubernetes.api.KubernetesException;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The container of a pod that runs etcd.
record EtcdContainer(JsonNode pod, JsonNode json) {
    static final int CLIENT_PORT = 2379;

    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)]*+)\\)");
    private static final Pattern METADATA_ENTRY = Pattern.compile("metadata\\.(labels|annotations)\\['(.+)']");

    /// Variables that refer to each other can double in length with each one.
    private static final int MAX_EXPANDED_CHARS = 128 * 1024;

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

    PodTemplate toTemplate(SettingRedactor redaction) {
        var environment = new TreeMap<String, String>();
        var known = new HashMap<String, String>();
        for (var variable : json.path("env")) {
            var name = Fields.text(variable.path("name"));
            var value = findValue(variable, known).filter(text -> !redaction.isSecret(name, text));
            value.ifPresentOrElse(text -> known.put(name, text), () -> known.remove(name));
            environment.put(TextEscaper.escapeLine(name), TextEscaper.escapeText(value.orElse("")));
        }
        environment.putIfAbsent("HOSTNAME", Fields.name(pod.at("/metadata/name")));
        var command = Stream.concat(Fields.texts(json.path("command")), Fields.texts(json.path("args")));
        var template = new PodTemplate(
                name(),
                TextEscaper.escapeLine(Fields.text(json.path("image"))),
                redaction.redactWords(command.map(word -> expand(word, known)).toList()),
                environment,
                Optional.of(json.at("/resources/limits/memory").asText()).filter(limit -> limit.matches("[\\w.+]+")),
                Optional.of(json.path("livenessProbe"))
                        .filter(JsonNode::isObject)
                        .map(EtcdContainer::toPatience),
                redaction.redactWords(
                        Fields.texts(json.at("/lifecycle/preStop/exec/command")).toList()),
                Optional.empty());
        return template.with(new ContainerMounts(this).findDataVolume(template));
    }

    private static Duration toPatience(JsonNode probe) {
        return Duration.ofSeconds(probe.path("periodSeconds").asLong(10)
                * probe.path("failureThreshold").asInt(3));
    }

    private Optional<String> findValue(JsonNode variable, Map<String, String> known) {
        if (!variable.hasNonNull("valueFrom")) {
            return Optional.of(expand(Fields.text(variable.path("value")), known));
        }
        var path = Fields.text(variable.at("/valueFrom/fieldRef/fieldPath"));
        var entry = METADATA_ENTRY.matcher(path);
        var field = entry.matches()
                ? pod.path("metadata").path(entry.group(1)).path(entry.group(2))
                : pod.at("/" + path.replace('.', '/'));
        return Optional.ofNullable(field.textValue());
    }

    /// As in kubelet, `$$` is one `$`, and a reference to an unknown variable stays as it is.
    private static String expand(String text, Map<String, String> known) {
        var expanded = REFERENCE
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null ? "$" : known.getOrDefault(found.group(1), found.group())));
        return expanded.length() > MAX_EXPANDED_CHARS ? text : expanded;
    }
}
