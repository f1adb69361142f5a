package dev.quorate.deploy.ansible;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.quorate.deploy.yaml.ThirdPartyYamlReader;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The variables of one host. Of Jinja it knows what needs no running Ansible: `{{ name }}`, `{{ name.key }}` and
/// `{{ name | default(...) }}`. Everything else is refused with its cause.
final class HostVariables {
    private static final int MAX_LENGTH = 4096;
    private static final int MAX_LOOKUPS = 200;
    private static final String VARIABLE_PATH =
            "[A-Za-z_]\\w*+(?:\\.\\w++|\\['[\\w.-]++']|\\[\"[\\w.-]++\"]|\\[\\d{1,6}])*+";
    private static final Pattern PLACEHOLDER = Pattern.compile("(?s)\\{\\{-?(.*?)-?}}");
    private static final Pattern EXPRESSION = Pattern.compile(
            "(" + VARIABLE_PATH + ")(?:\\s*+\\|\\s*+(?:default|d)\\(\\s*+(?:'([^'\\\\]*+)'|\"([^\"\\\\]*+)\"|(\\d++)|("
                    + VARIABLE_PATH + "))\\s*+\\))?");
    private static final Pattern KEY = Pattern.compile("['\"]([\\w.-]++)['\"]|(\\w++)");

    private final String host;
    private final Map<String, JsonNode> values;

    HostVariables(String host, Map<String, JsonNode> values) {
        this.host = host;
        this.values = values;
    }

    /// The value of the first of `names` that is set. An empty value counts as none.
    Optional<String> resolveFirst(String advice, String... names) throws InventoryException {
        for (var name : names) {
            var resolver = new Resolver(name, advice);
            var text = resolver.resolveText(findNode(name), name).strip();
            if (!text.isEmpty()) {
                return Optional.of(text);
            }
        }
        return Optional.empty();
    }

    InventoryException invalidVariable(String variable, String cause, String advice) {
        return new InventoryException("I cannot use " + variable + " of " + host + ": " + cause + ". " + advice);
    }

    private JsonNode findNode(String path) {
        var keys = KEY.matcher(path)
                .results()
                .map(key -> key.group(1) == null ? key.group(2) : key.group(1))
                .toList();
        var node = switch (keys.isEmpty() ? "" : keys.getFirst()) {
            case "inventory_hostname" -> new TextNode(host);
            case "inventory_hostname_short" -> new TextNode(host.matches("[\\d.]+") ? host : host.split("\\.", 2)[0]);
            case String name -> values.getOrDefault(name, MissingNode.getInstance());
        };
        for (var key : keys.stream().skip(1).toList()) {
            node = node.isArray() && key.matches("\\d{1,6}") ? node.path(Integer.parseInt(key)) : node.path(key);
        }
        return node;
    }

    /// The resolution of one variable. An error message quotes names and never a value, which may be a secret.
    private final class Resolver {
        private final String variable;
        private final String advice;
        private int lookups;

        Resolver(String variable, String advice) {
            this.variable = variable;
            this.advice = advice;
        }

        String resolveText(JsonNode node, String name) throws InventoryException {
            if (node.has(ThirdPartyYamlReader.ANSIBLE_VAULT_KEY)) {
                throw cannotResolve(name + " is encrypted");
            }
            var value = node.has("__ansible_unsafe") ? node.path("__ansible_unsafe") : node;
            if (value.isContainerNode()) {
                throw cannotResolve(name + " is a list or a mapping");
            }
            var text = value.asText("");
            if (text.length() > MAX_LENGTH || ++lookups > MAX_LOOKUPS) {
                throw cannotResolve("it is too long, or refers to itself");
            }
            if (text.contains("{%")) {
                throw cannotResolve(name + " has a Jinja statement, which only Ansible can evaluate");
            }
            var result = new StringBuilder();
            var done = 0;
            for (var place : PLACEHOLDER.matcher(text).results().toList()) {
                result.append(text, done, place.start())
                        .append(evaluateExpression(place.group(1).strip(), name));
                done = place.end();
            }
            return result.append(text, done, text.length()).toString();
        }

        private String evaluateExpression(String text, String name) throws InventoryException {
            var match = EXPRESSION.matcher(text.replace("hostvars[inventory_hostname].", ""));
            if (!match.matches()) {
                throw cannotResolve(name + " has a Jinja filter, lookup or operator, which only Ansible can evaluate");
            }
            var path = match.group(1);
            // A fact has a value while Ansible runs, so its default would be wrong.
            if (findNode(path).isMissingNode()
                    && path.matches("(hostvars|groups|ansible_(?!user|port|host\\b|ssh_)).*")) {
                throw cannotResolve("it needs " + path + ", which only a running Ansible knows");
            }
            if (!findNode(path).isMissingNode()) {
                return resolveText(findNode(path), path);
            }
            for (var literal = 2; literal <= 4; literal++) {
                if (match.group(literal) != null) {
                    return match.group(literal);
                }
            }
            if (match.group(5) != null) {
                return evaluateExpression(match.group(5), name);
            }
            throw cannotResolve("it needs " + path + ", which is not set in the files that I read");
        }

        private InventoryException cannotResolve(String cause) {
            return invalidVariable(variable, cause, advice);
        }
    }
}
