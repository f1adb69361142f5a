package dev.quorate.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.text.TextEscaper;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The strategic merge patches for one pod. Each names the pod's UID, so that Kubernetes applies it to no other. Pure.
record PodPatches(PodObject pod) {

    /// The first process of a container ignores TERM unless it has a trap, and only `wait` lets a trap run at once.
    private static final String IDLE = "trap 'exit 0' TERM; while sleep 3600 & wait $!; do :; done";

    private static final List<String> JOIN_FIELDS =
            List.of("command", "args", "env", "envFrom", "workingDir", "securityContext", "imagePullPolicy");
    private static final Pattern NEW_STATE = Pattern.compile("(initial-cluster-state\\W+)new");

    /// A patch for the pod itself, or for its `subresource`, which begins with a slash.
    record Patch(String subresource, ObjectNode body) {}

    Patch hold() {
        var body = nameUid();
        if (!pod.facts().template().isHeld()) {
            body.withObject("/metadata/annotations")
                    .put(PodTemplate.IMAGE_ANNOTATION, Fields.text(etcd().path("image")));
        }
        body.putObject("spec")
                .putArray("containers")
                .addObject()
                .put("name", container())
                .put("image", PodTemplate.HELD_IMAGE);
        return new Patch("", body);
    }

    /// Returns the image of etcd's container in what Kubernetes has answered to `hold`, unless that is the held one.
    Optional<String> findChangedHold(JsonNode patched) {
        return Optional.of(Fields.text(Fields.findItem(patched.at("/spec/containers"), "name", container())
                        .path("image")))
                .filter(image -> !PodTemplate.HELD_IMAGE.equals(image))
                .map(TextEscaper::escapeLine);
    }

    Patch addHelper(PodAction.AddShellContainer action, PodTemplate.Volume data) {
        var helper = copyOfEtcd(
                List.of("securityContext"), pod.nameNextAttempt(action.pod().helper()), action.image());
        return addOnVolume(helper, List.of("sh", "-c", IDLE), data);
    }

    Patch runTool(PodAction.RunRestoreTool action, PodTemplate.Volume data) {
        var tool = copyOfEtcd(List.of("securityContext", "imagePullPolicy"), action.container(), action.image());
        setVariable(tool.withArrayProperty("env"), "ETCDCTL_API", "3");
        return addOnVolume(tool, action.command(), data);
    }

    private Patch addOnVolume(ObjectNode helper, List<String> command, PodTemplate.Volume data) {
        command.forEach(helper.putArray("command")::add);
        helper.putArray("volumeMounts").addObject().put("name", data.name()).put("mountPath", data.mountPath());
        adoptImageUser(helper);
        return add(helper);
    }

    /// If only etcd's image names its user, the helper would run as root, or not at all under `runAsNonRoot`.
    private void adoptImageUser(ObjectNode helper) {
        var user = Fields.findItem(pod.json().at("/status/containerStatuses"), "name", container())
                .at("/user/linux");
        var isNamed = Stream.of(helper, pod.json().path("spec"))
                .anyMatch(part -> part.path("securityContext").has("runAsUser"));
        if (!isNamed && user.path("uid").asLong() > 0) {
            helper.withObjectProperty("securityContext")
                    .put("runAsUser", user.path("uid").asLong())
                    .put("runAsGroup", user.path("gid").asLong());
        }
    }

    Patch start(PodAction.StartInPod action) {
        var join = copyOfEtcd(JOIN_FIELDS, pod.nameNextAttempt(action.container()), action.image());
        var mounts = join.putArray("volumeMounts");
        Fields.items(etcd().path("volumeMounts"))
                .filter(mount -> !mount.has("subPath") && !mount.has("subPathExpr"))
                .forEach(mounts::add);
        if (!action.command().isEmpty()) {
            join.remove("args");
            action.command().forEach(join.putArray("command")::add);
        }
        if (action.rewritesState()) {
            rewriteState(join.path("command"));
            rewriteState(join.path("args"));
        }
        action.flags().forEach(flag -> join.withArrayProperty("args").add(flag));
        action.variables().forEach((name, value) -> setVariable(join.withArrayProperty("env"), name, value));
        return add(join);
    }

    private static void rewriteState(JsonNode words) {
        if (words instanceof ArrayNode list) {
            for (var at = 0; at < list.size(); at++) {
                list.set(at, NEW_STATE.matcher(list.get(at).asText()).replaceAll("$1existing"));
            }
        }
    }

    /// A variable keeps its place, because later ones may refer to it.
    private static void setVariable(ArrayNode variables, String name, String value) {
        var variable = variables.objectNode().put("name", name).put("value", value);
        var places = IntStream.range(0, variables.size())
                .filter(at -> name.equals(variables.get(at).path("name").asText()))
                .toArray();
        Arrays.stream(places).forEach(at -> variables.set(at, variable));
        if (places.length == 0) {
            variables.add(variable);
        }
    }

    private ObjectNode copyOfEtcd(List<String> fields, String name, String image) {
        return etcd().<ObjectNode>deepCopy().retain(fields).put("name", name).put("image", image);
    }

    /// Without an order, Kubernetes would put the new container first.
    private Patch add(ObjectNode container) {
        var body = nameUid();
        var spec = body.putObject("spec");
        var order = spec.putArray("$setElementOrder/ephemeralContainers");
        Stream.concat(Fields.items(pod.json().at("/spec/ephemeralContainers")), Stream.of(container))
                .map(one -> one.path("name").asText())
                .distinct()
                .forEach(name -> order.addObject().put("name", name));
        spec.putArray("ephemeralContainers").add(container);
        return new Patch("/ephemeralcontainers", body);
    }

    private ObjectNode nameUid() {
        var body = JsonNodeFactory.instance.objectNode();
        body.putObject("metadata").put("uid", pod.uid());
        return body;
    }

    private String container() {
        return pod.facts().template().container();
    }

    private JsonNode etcd() {
        return Fields.findItem(pod.json().at("/spec/containers"), "name", container());
    }
}
