package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.quorate.core.text.Sha256;
import dev.quorate.core.text.TextEscaper;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The variables of etcd's container, resolved in kubelet's order: each source of `envFrom`, and then `env`.
///
/// The keys of a Secret in `envFrom` are not known, so it is taken to override nothing.
final class ContainerVariables {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)]*+)\\)");
    private static final Pattern METADATA_ENTRY = Pattern.compile("metadata\\.(labels|annotations)\\['(.+)']");

    /// Variables that refer to each other can double in length with each one.
    private static final int MAX_EXPANDED_CHARS = 128 * 1024;

    private final JsonNode pod;
    private final Map<String, JsonNode> configMaps;
    private final SettingRedactor redaction;

    /// The value is empty if it is secret or not known.
    private final Map<String, Optional<String>> values = new HashMap<>();

    private final SortedMap<String, String> fromConfigMaps = new TreeMap<>();
    private final List<String> unreadConfigMaps;
    private final boolean namesConfigMaps;
    private final boolean knowsAllNames;

    /// `configMaps` has each one that was read, and a missing node for each one that does not exist.
    ContainerVariables(EtcdContainer container, Map<String, JsonNode> configMaps, SettingRedactor redaction) {
        this.pod = container.pod();
        this.configMaps = configMaps;
        this.redaction = redaction;
        var json = container.json();
        json.path("envFrom").forEach(this::addSource);
        json.path("env").forEach(this::addVariable);
        unreadConfigMaps = toNames(references(json).filter(one -> !isRead(one)));
        namesConfigMaps = references(json).findAny().isPresent();
        knowsAllNames = Fields.items(json.path("envFrom")).allMatch(source -> isRead(source.path("configMapRef")));
    }

    /// Returns the ConfigMaps from which the container takes variables.
    static List<String> listConfigMaps(EtcdContainer container) {
        return toNames(references(container.json()));
    }

    private static Stream<JsonNode> references(JsonNode container) {
        return Stream.concat(
                        Fields.items(container.path("envFrom")).map(source -> source.path("configMapRef")),
                        Fields.items(container.path("env")).map(variable -> variable.at("/valueFrom/configMapKeyRef")))
                .filter(JsonNode::isObject);
    }

    private static List<String> toNames(Stream<JsonNode> references) {
        return references
                .flatMap(reference -> Fields.findName(reference.path("name")).stream())
                .distinct()
                .toList();
    }

    /// Returns the variables without secrets, and with `HOSTNAME`.
    SortedMap<String, String> toEnvironment() {
        var environment = new TreeMap<String, String>();
        values.forEach((name, value) ->
                environment.put(TextEscaper.escapeLine(name), TextEscaper.escapeText(value.orElse(""))));
        environment.putIfAbsent("HOSTNAME", Fields.name(pod.at("/metadata/name")));
        return environment;
    }

    /// As in kubelet, `$$` is one `$`, and a reference to an unknown variable stays as it is.
    String expand(String text) {
        var expanded = REFERENCE
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null ? "$" : find(found.group(1)).orElse(found.group())));
        return expanded.length() > MAX_EXPANDED_CHARS ? text : expanded;
    }

    /// False if a Secret or an unread ConfigMap may set further variables.
    boolean knowsAllNames() {
        return knowsAllNames;
    }

    List<String> unreadConfigMaps() {
        return unreadConfigMaps;
    }

    /// Secret values are left out, because the digest is stored.
    Optional<String> findConfigMapDigest() {
        return namesConfigMaps && unreadConfigMaps.isEmpty()
                ? Optional.of(Sha256.of(fromConfigMaps.toString()).substring(0, 16))
                : Optional.empty();
    }

    private void addSource(JsonNode source) {
        var prefix = Fields.text(source.path("prefix"));
        var reference = source.path("configMapRef");
        if (isRead(reference)) {
            dataOf(reference).properties().forEach(one -> addFromConfigMap(prefix + one.getKey(), one.getValue()));
        } else if (reference.isObject()) {
            // It may override what the earlier sources have set.
            values.replaceAll((name, value) -> name.startsWith(prefix) ? Optional.empty() : value);
        }
    }

    private void addVariable(JsonNode variable) {
        var name = Fields.text(variable.path("name"));
        var reference = variable.at("/valueFrom/configMapKeyRef");
        if (!variable.hasNonNull("valueFrom")) {
            set(name, Optional.of(expand(Fields.text(variable.path("value")))));
        } else if (isRead(reference)) {
            var value = dataOf(reference).path(Fields.text(reference.path("key")));
            if (value.isTextual() || !isOptional(reference)) {
                addFromConfigMap(name, value);
            }
        } else {
            set(name, findField(Fields.text(variable.at("/valueFrom/fieldRef/fieldPath"))));
        }
    }

    private void addFromConfigMap(String name, JsonNode value) {
        set(name, Optional.ofNullable(value.textValue()));
        fromConfigMaps.put(name, find(name).orElse(""));
    }

    private void set(String name, Optional<String> value) {
        values.put(name, value.filter(text -> !redaction.isSecret(name, text)));
    }

    private Optional<String> find(String name) {
        return values.getOrDefault(name, Optional.empty());
    }

    private Optional<String> findField(String path) {
        var entry = METADATA_ENTRY.matcher(path);
        var field = entry.matches()
                ? pod.path("metadata").path(entry.group(1)).path(entry.group(2))
                : pod.at("/" + path.replace('.', '/'));
        return Optional.ofNullable(field.textValue());
    }

    /// An optional ConfigMap that does not exist counts as an empty one.
    private boolean isRead(JsonNode reference) {
        var found = configMaps.get(Fields.name(reference.path("name")));
        return found != null && (!found.isMissingNode() || isOptional(reference));
    }

    private static boolean isOptional(JsonNode reference) {
        return reference.path("optional").asBoolean();
    }

    private JsonNode dataOf(JsonNode reference) {
        return configMaps
                .getOrDefault(Fields.name(reference.path("name")), MissingNode.getInstance())
                .path("data");
    }
}
