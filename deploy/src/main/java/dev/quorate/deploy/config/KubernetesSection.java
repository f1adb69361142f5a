package dev.quorate.deploy.config;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.deploy.config.KubernetesSettings.Route;
import dev.quorate.deploy.config.KubernetesSettings.SecretLogin;
import dev.quorate.deploy.config.KubernetesSettings.TlsSecret;
import dev.quorate.deploy.yaml.YamlField;
import dev.quorate.deploy.yaml.YamlSection;
import dev.quorate.kubernetes.PodHosts;
import dev.quorate.kubernetes.api.KubeconfigChoice;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads a cluster's `kubernetes`. A key that it excludes is a mistake, unless that key comes from `defaults`.
final class KubernetesSection {
    private static final List<String> KEYS = List.of(
            "namespace",
            "statefulset",
            "kubeconfig",
            "context",
            "container",
            "connect",
            "tls-secret",
            "ca-secret",
            "password-secret",
            "helper-image");
    private static final Pattern IMAGE = Pattern.compile(
            "([a-z0-9.-]++:\\d++/)?[a-z0-9][a-z0-9._/-]{0,254}+(:\\w[\\w.-]{0,127}+)?(@sha256:[0-9a-f]{64})?");

    private KubernetesSection() {}

    static KubernetesSettings read(YamlField field, YamlSection cluster) {
        var section = field.asSection(KEYS);
        for (var key : List.of("ssh", "hosts")) {
            exclude(cluster.find(key), "a cluster with `kubernetes` has no SSH login; remove one of the two keys");
        }
        return new KubernetesSettings(
                new StatefulSetName(
                        readName(section.require("namespace", "store")),
                        readName(section.require("statefulset", "etcd"))),
                new KubeconfigChoice(
                        section.readOptional("kubeconfig", file -> file.asPath("kubeconfig")),
                        section.readOptional("context", context -> context.asText("prod"))),
                section.readOptional("container", KubernetesSection::readName),
                section.readOptional("connect", KubernetesSection::readRoute),
                readTls(section, cluster),
                section.find("password-secret").map(secret -> readLogin(secret, cluster)),
                Optional.of(section.readOptional("helper-image", KubernetesSection::readImage)
                        .orElse(PodRepairFacts.DEFAULT_HELPER_IMAGE)));
    }

    /// The first label of an endpoint says which pod a port-forward goes to.
    static void requirePod(YamlField field, Url endpoint, StatefulSetName set) {
        if (!PodHosts.podOf(endpoint).matches(Pattern.quote(set.name()) + "-(0|[1-9]\\d{0,8})")) {
            throw field.error("not a pod of " + set + "; write a pod's DNS name, which begins like " + set.podName(0)
                    + ", or remove endpoints");
        }
    }

    private static String readName(YamlField field) {
        var name = field.asText("etcd");
        if (!StatefulSetName.isValid(name)) {
            throw field.error("not a name of Kubernetes; use only small letters, digits, dots and dashes");
        }
        return name;
    }

    private static String readImage(YamlField field) {
        var image = field.asText(PodRepairFacts.DEFAULT_HELPER_IMAGE);
        if (!IMAGE.matcher(image).matches()) {
            throw field.error("not the name of an image; write one like registry.example.com/busybox:1.37");
        }
        return image;
    }

    private static Route readRoute(YamlField field) {
        return switch (field.asText("port-forward").toLowerCase(Locale.ROOT)) {
            case "direct" -> Route.DIRECT;
            case "port-forward" -> Route.PORT_FORWARD;
            default -> throw field.error("unknown value; write port-forward or direct");
        };
    }

    private static Optional<TlsSecret> readTls(YamlSection section, YamlSection cluster) {
        Stream.of("tls-secret", "ca-secret")
                .filter(key -> section.find(key).isPresent())
                .findFirst()
                .ifPresent(key -> exclude(
                        cluster.find("tls"),
                        "`kubernetes." + key + "` names the certificates too; remove one of the two keys"));
        var ca = section.find("ca-secret")
                .map(field -> TlsSecret.parseCa(field.asText("etcd-ca"))
                        .orElseThrow(() -> field.error("not a Secret; write " + TlsSecret.CA_FORMS)));
        return section.find("tls-secret")
                .map(field -> TlsSecret.parse(field.asText("etcd-client"), ca)
                        .orElseThrow(() -> field.error("not a Secret; write " + TlsSecret.describeForms(ca))))
                .or(() -> ca.map(TlsSecret::ofCa));
    }

    private static SecretLogin readLogin(YamlField field, YamlSection cluster) {
        var auth = cluster.find("auth").map(at -> at.asSection(ClustersSection.AUTH_KEYS));
        exclude(
                auth.flatMap(keys -> keys.find("password-file")),
                "`kubernetes.password-secret` names the password too; remove one of the two keys");
        var username = auth.flatMap(keys -> keys.find("username")).map(at -> at.asText("root"));
        return SecretLogin.parse(username, field.asText("etcd-root/password"))
                .orElseThrow(() -> field.error("not a key of a Secret; write SECRET/KEY"));
    }

    private static void exclude(Optional<YamlField> field, String mistake) {
        field.filter(at -> !at.inherited()).ifPresent(at -> at.recordError(mistake));
    }
}
