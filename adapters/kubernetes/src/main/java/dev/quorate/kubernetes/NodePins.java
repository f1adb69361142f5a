package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the one node to which a pod or a volume is tied.
final class NodePins {
    private static final String HOSTNAME = "kubernetes.io/hostname";

    /// The usual labels for whole groups of nodes, as `KEY=VALUE`.
    private static final Pattern SHARED_LABEL = Pattern.compile(
            "(?i)(.*(zone|region|rack|pool|group|type|class|tier|role)|(.*/)?(os|arch))=.*|.*=(true|yes|enabled|)");

    private NodePins() {}

    /// A provisioner ties a volume by a label of its choice, with the value that the volume's node has. People choose
    /// the labels of a pod for groups of nodes, so there only the hostname counts.
    static boolean tiesVolume(JsonNode selector) {
        var terms = selector.path("nodeSelectorTerms");
        return findOnlyNode(selector).isPresent()
                || (terms.size() == 1
                        && Fields.items(terms.at("/0/matchExpressions"))
                                .anyMatch(rule -> hasOneValue(rule)
                                        && !SHARED_LABEL
                                                .matcher(Fields.text(rule.path("key")) + "="
                                                        + Fields.text(rule.at("/values/0")))
                                                .matches()));
    }

    /// Whether the next pod can run only on the node of this one. A node's hostname label need not be its name.
    static boolean keepsNode(JsonNode pod, JsonNode next) {
        var node = Fields.findName(pod.at("/spec/nodeName"));
        var pin = Fields.findName(next.at("/spec/nodeName")).or(() -> findSelected(next));
        return pin.isPresent() && (pin.equals(node) || pin.equals(findSelected(pod)));
    }

    private static Optional<String> findSelected(JsonNode pod) {
        var affinity = pod.at("/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution");
        return Fields.findName(pod.at("/spec/nodeSelector").path(HOSTNAME)).or(() -> findOnlyNode(affinity));
    }

    /// A node need match only one of a selector's terms, so all of them must name the same node.
    private static Optional<String> findOnlyNode(JsonNode selector) {
        var nodes = Fields.items(selector.path("nodeSelectorTerms"))
                .map(NodePins::findInTerm)
                .distinct()
                .toList();
        return nodes.size() == 1 ? nodes.getFirst() : Optional.empty();
    }

    private static Optional<String> findInTerm(JsonNode term) {
        return Stream.of(
                        Fields.findItem(term.path("matchFields"), "key", "metadata.name"),
                        Fields.findItem(term.path("matchExpressions"), "key", HOSTNAME))
                .filter(NodePins::hasOneValue)
                .flatMap(rule -> Fields.findName(rule.at("/values/0")).stream())
                .findFirst();
    }

    private static boolean hasOneValue(JsonNode rule) {
        return "In".equals(Fields.text(rule.path("operator")))
                && rule.path("values").size() == 1;
    }
}
