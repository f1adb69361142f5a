package dev.quorate.deploy.setup;

import dev.quorate.kubernetes.StatefulSetLayout;
import java.util.List;
import java.util.stream.Collectors;

/// The rights with which the bot can watch one StatefulSet and, in a second file, repair its pods. Pure.
record RoleManifest(StatefulSetLayout layout, List<String> secrets, boolean usesPortForward) {
    static final String FILE = "quorate-role.yaml";

    /// The name of the cluster-wide objects has the namespace in it, so that two StatefulSets do not share them.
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
            ---
            # The rest lets the bot check that a volume follows its pod, and is kept when its claim is deleted.
            # Only an administrator of the whole cluster can apply it.
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: "quorate:%1$s:%2$s"}
            rules:
              - apiGroups: [""]
                resources: [persistentvolumes]
                verbs: [get]
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: "quorate:%1$s:%2$s"}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "quorate:%1$s:%2$s"}
            subjects:
              - {kind: ServiceAccount, name: quorate, namespace: "%1$s"}
            """.formatted(layout.name().namespace(), layout.name().name(), renderRules());
    }

    String renderRepairs() {
        return """
            # What Quorate needs to repair the pods of the StatefulSet %2$s, in addition to %4$s.
            # Apply it only if the bot is to change pods. These rights can run any image in these pods, and so reach
            # every Secret that the pods mount. If you scale the StatefulSet up, add the new pods and claims.
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: quorate-repair-%2$s, namespace: "%1$s"}
            rules:
            %3$s---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: quorate-repair-%2$s, namespace: "%1$s"}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorate-repair-%2$s}
            subjects:
              - {kind: ServiceAccount, name: quorate, namespace: "%1$s"}
            """.formatted(layout.name().namespace(), layout.name().name(), renderRepairRules(), FILE);
    }

    private String renderRepairRules() {
        var pods = layout.pods();
        return rule("Stops etcd in a pod, and has the pod made anew.", "pods", pods, "patch, delete")
                + rule(
                        "Adds the helper, and starts etcd once as a new member.",
                        "pods/ephemeralcontainers",
                        pods,
                        "patch")
                + rule("Reads and renames the data, in the helper.", "pods/exec", pods, "get, create")
                + rule("Gives up the volume on a lost node.", "persistentvolumeclaims", layout.claims(), "delete");
    }

    private String renderRules() {
        var set = List.of(layout.name().name());
        var forwarded = usesPortForward ? layout.pods() : List.<String>of();
        return rule("etcd's settings, and the state of a rollout.", "statefulsets", set, "get")
                + rule("The settings that etcd takes from ConfigMaps.", "configmaps", layout.configMaps(), "get")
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
