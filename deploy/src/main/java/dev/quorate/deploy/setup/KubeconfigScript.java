package dev.quorate.deploy.setup;

import dev.quorate.core.settings.ShellWords;
import dev.quorate.deploy.config.KubernetesSettings;
import java.nio.file.Path;
import java.util.Optional;

/// The script that makes a kubeconfig for the service account of [RoleManifest]. `owner` is the user who runs the bot,
/// if that is not the one who runs `init`. Pure.
record KubeconfigScript(KubernetesSettings settings, Path target, Optional<String> owner) {
    static final String FILE = "make-kubeconfig.sh";
    static final String TARGET = "quorate.kubeconfig";

    /// The context keeps its name, because the configuration may name it, and the printed commands then do too.
    String render() {
        return """
            #!/bin/sh
            # Makes a kubeconfig for Quorate's service account, for a bot that runs outside of Kubernetes.
            # Apply %1$s first. The token does not expire. To revoke it, delete the Secret quorate-token.
            set -eu
            umask 077
            file=%2$s
            admin() { kubectl%3$s --namespace %4$s "$@"; }

            if [ -e "$file" ]; then echo "$file exists already. Move it away first." >&2; exit 1; fi
            admin get serviceaccount quorate >/dev/null
            admin apply -f - <<END
            apiVersion: v1
            kind: Secret
            type: kubernetes.io/service-account-token
            metadata: {name: quorate-token, annotations: {kubernetes.io/service-account.name: quorate}}
            END
            admin wait --for='jsonpath={.data.token}' --timeout=60s secret/quorate-token
            token=$(admin get secret quorate-token -o 'go-template={{base64decode .data.token}}')
            cluster=$(admin config view --minify --flatten -o 'jsonpath={.clusters[0].cluster}')
            context=$(admin config view --minify -o 'jsonpath={.current-context}')

            cat >"$file" <<END
            apiVersion: v1
            kind: Config
            clusters: [{name: quorate, cluster: $cluster}]
            users: [{name: quorate, user: {token: "$token"}}]
            contexts: [{name: "$context", context: {cluster: quorate, user: quorate, namespace: "%4$s"}}]
            current-context: "$context"
            END
            %5$secho "Write this under kubernetes in the configuration, in the place of any other kubeconfig:"
            echo "  kubeconfig: $file"
            """.formatted(
                        RoleManifest.FILE,
                        ShellWords.quote(target.toString()),
                        renderOptions(),
                        settings.set().namespace(),
                        owner.map(user -> "chown " + ShellWords.quote(user) + " \"$file\"\n")
                                .orElse(""));
    }

    private String renderOptions() {
        var kubeconfig = settings.kubeconfig();
        return kubeconfig
                        .file()
                        .map(file -> " --kubeconfig " + ShellWords.quote(file.toString()))
                        .orElse("")
                + kubeconfig
                        .context()
                        .map(context -> " --context " + ShellWords.quote(context))
                        .orElse("");
    }
}
