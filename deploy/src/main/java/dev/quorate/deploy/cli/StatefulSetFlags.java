package dev.quorate.deploy.cli;

import dev.quorate.core.cluster.pods.StatefulSetName;
import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.config.KubernetesSettings.SecretLogin;
import dev.quorate.deploy.config.KubernetesSettings.TlsSecret;
import dev.quorate.deploy.setup.StatefulSetOptions;
import dev.quorate.kubernetes.api.KubeconfigChoice;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The options that name a cluster by its StatefulSet. They follow kubectl's.
final class StatefulSetFlags {
    static final Option<String> STATEFULSET =
            Option.text("--statefulset", "NAME", "The StatefulSet that runs etcd, instead of endpoints.");
    private static final Option<String> NAMESPACE = new Option<>(
            List.of("-n", "--namespace"),
            "NAMESPACE",
            String.class,
            "Its namespace. Default: the context's.",
            Optional.empty());
    private static final Option<String> CONTEXT =
            Option.text("--context", "CONTEXT", "A context of the kubeconfig. Default: the current one.");
    private static final Option<Path> KUBECONFIG =
            Option.file("--kubeconfig", "Default: KUBECONFIG, ~/.kube/config, or the pod's service account.");
    private static final Option<String> CONTAINER =
            Option.text("--container", "NAME", "etcd's container, if the pods have several.");
    static final Option<String> TLS_SECRET = Option.text(
            "--tls-secret",
            "SECRET",
            "A Secret with ca.crt, tls.crt and tls.key. For other keys, write " + TlsSecret.WITH_CLIENT + ".");
    static final Option<String> CA_SECRET =
            Option.text("--ca-secret", "SECRET", "Another Secret with ca.crt. For another key, write SECRET/KEY.");
    static final Option<String> PASSWORD_SECRET =
            Option.text("--password-secret", "SECRET/KEY", "The password of --user, or of root, in a Secret.");

    static final List<Option<?>> ALL =
            List.of(STATEFULSET, NAMESPACE, CONTEXT, KUBECONFIG, CONTAINER, TLS_SECRET, CA_SECRET, PASSWORD_SECRET);

    private StatefulSetFlags() {}

    static Optional<StatefulSetOptions> parse(Arguments given, Optional<String> user) {
        for (var option : ALL) {
            if (given.has(option) && !given.has(STATEFULSET)) {
                throw given.usageError(option.longName() + " needs --statefulset.");
            }
        }
        for (var option : List.of(STATEFULSET, NAMESPACE, CONTAINER)) {
            if (!given.get(option).map(StatefulSetName::isValid).orElse(true)) {
                throw given.usageError(option.longName() + " takes only small letters, digits, dots and dashes.");
            }
        }
        var ca = given.get(CA_SECRET)
                .map(text -> TlsSecret.parseCa(text)
                        .orElseThrow(() -> given.usageError("--ca-secret takes " + TlsSecret.CA_FORMS + ".")));
        var tls = given.get(TLS_SECRET)
                .map(text -> TlsSecret.parse(text, ca)
                        .orElseThrow(() -> given.usageError("--tls-secret takes " + TlsSecret.describeForms(ca) + ".")))
                .or(() -> ca.map(TlsSecret::ofCa));
        var login = given.get(PASSWORD_SECRET)
                .map(text -> SecretLogin.parse(user.filter(name -> !name.isEmpty()), text)
                        .filter(parsed -> !parsed.username().contains(":"))
                        .orElseThrow(() -> given.usageError(
                                "--password-secret takes SECRET/KEY, and --user then takes only a name.")));
        var kubeconfig = new KubeconfigChoice(given.get(KUBECONFIG).map(Path::toAbsolutePath), given.get(CONTEXT));
        return given.get(STATEFULSET)
                .map(name -> new StatefulSetOptions(
                        name, given.get(NAMESPACE), kubeconfig, given.get(CONTAINER), tls, login));
    }

    static void refuseTogether(Arguments given, Option<?> option, List<Option<?>> others) {
        for (var other : others) {
            if (given.has(option) && given.has(other)) {
                throw given.usageError(option.longName() + " cannot be combined with " + other.longName() + ".");
            }
        }
    }
}
