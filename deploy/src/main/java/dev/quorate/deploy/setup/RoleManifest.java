package dev.quorate.deploy.setup;

import dev.quorate.kubernetes.StatefulSetLayout;
import java.util.List;
import java.util.stream.Collectors;

/// The ServiceAccount, Role and RoleBinding with which the bot can watch one StatefulSet. Pure.
record RoleManifest(StatefulSetLayout layout, List<String> secrets, boolean usesPortForward) {
    static final String FILE = "quorate-role.yaml";

    String render() {
        return """
            # What Quorate needs to watch and diagnose the StatefulSet %2$s. No rule changes a Kubernetes object.
            # If you scale the StatefulSet up, add the new pods and claims.
            apiVersion: v1
            kind: ServiceAccount
            metadata: {name: quorate, namespace: "%1$s"}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: quorate-%2$s, namespace: "%1$s"}
            rules:
            %3$s---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: quorate-%2$s, namespace: "%1$s"}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorate-%2$s}
            subjects:
              - {kind: ServiceAccount, name: quorate, namespace: "%1$s"}
            """.formatted(layout.name().namespace(), layout.name().name(), renderRules());
    }

    private String renderRules() {
        var set = List.of(layout.name().name());
        var forwarded = usesPortForward ? layout.pods() : List.<String>of();
        return rule("etcd's settings, and the state of a rollout.", "statefulsets", set, "get")
                + rule("Each pod's status and log.", "pods, pods/log", layout.pods(), "get")
                + rule(
                        "Reaches every port of these pods. A bot in a pod of this cluster does not need it.",
                        "pods/portforward",
                        forwarded,
                        "get, create")
                + rule("Whether each pod's volume is bound.", "persistentvolumeclaims", layout.claims(), "get")
                + rule("Whether pods that are not ready have DNS names.", "services", List.of(layout.service()), "get")
                + rule("etcd's credentials. They give access to all of its data.", "secrets", secrets, "get")
                + """
                  # Why a pod does not start. Kubernetes cannot limit this to the events of certain pods.
                  - apiGroups: [""]
                    resources: [events]
                    verbs: [list]
                """;
    }

    /// Nothing without `names`, because an empty list would grant every object of the kind.
    private static String rule(String comment, String resources, List<String> names, String verbs) {
        if (names.isEmpty()) {
            return "";
        }
        return """
              # %s
              - apiGroups: ["%s"]
                resources: [%s]
                resourceNames: %s
                verbs: [%s]
            """.formatted(
                        comment,
                        resources.equals("statefulsets") ? "apps" : "",
                        resources,
                        names.stream().collect(Collectors.joining("\", \"", "[\"", "\"]")),
                        verbs);
    }
}
