package dev.quorate.kubernetes.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.text.Amounts;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;

/// The chosen context, found by kubectl's rules. A pod's service account is described in the same terms.
record Kubeconfig(
        KubeconfigEntry cluster,
        KubeconfigEntry user,
        String userName,
        Optional<String> namespace,
        boolean isInCluster) {
    static final Path SERVICE_ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

    private static final ObjectMapper JSON = new ObjectMapper();

    /// The parser's time grows with the square of a line's length. A system's whole CA bundle takes 300 KiB.
    private static final int MAX_YAML_LINE_LENGTH = 512 << 10;

    static Kubeconfig read(KubeconfigChoice choice, Map<String, String> environment, Path serviceAccount)
            throws KubernetesException {
        var candidates = choice.file().map(List::of).orElseGet(() -> listDefaultFiles(environment));
        var files = new ArrayList<KubeconfigEntry>();
        for (var file : candidates) {
            if (choice.file().isPresent() || !Files.notExists(file)) {
                files.add(parse(file));
            }
        }
        if (!files.isEmpty()) {
            return chooseContext(files, choice.context());
        }
        var host = environment.getOrDefault("KUBERNETES_SERVICE_HOST", "");
        if (host.isEmpty() || choice.context().isPresent()) {
            throw new KubernetesException(
                    Kind.UNAUTHORIZED,
                    "there is no kubeconfig" + (candidates.isEmpty() ? "" : " at " + Amounts.list(candidates)),
                    "Set KUBECONFIG to the file that kubectl uses.");
        }
        var port = environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443");
        return readServiceAccount(serviceAccount, (host.contains(":") ? "[" + host + "]" : host) + ":" + port);
    }

    /// Returns the user as its file has it now.
    KubeconfigEntry rereadUser() throws KubernetesException {
        return findEntry(List.of(parse(user.file())), "user", userName);
    }

    private static List<Path> listDefaultFiles(Map<String, String> environment) {
        var listed = environment.getOrDefault("KUBECONFIG", "");
        var names = listed.isEmpty()
                ? Stream.ofNullable(environment.get("HOME")).map(home -> home + "/.kube/config")
                : Arrays.stream(listed.split(File.pathSeparator, -1));
        return names.filter(name -> !name.isEmpty()).map(Path::of).toList();
    }

    private static Kubeconfig readServiceAccount(Path folder, String address) throws KubernetesException {
        var token = folder.resolve("token");
        if (Files.notExists(token)) {
            throw new KubernetesException(
                    Kind.UNAUTHORIZED,
                    "my pod has no token of a service account at " + token,
                    "Set `automountServiceAccountToken: true` in the pod.");
        }
        var fields = JSON.createObjectNode()
                .put("server", "https://" + address)
                .put("certificate-authority", "ca.crt")
                .put("tokenFile", "token");
        var entry = new KubeconfigEntry(token, fields);
        var namespace = KubeconfigEntry.readText(folder.resolve("namespace")).strip();
        return new Kubeconfig(entry, entry, "", Optional.of(namespace), true);
    }

    private static KubeconfigEntry parse(Path file) throws KubernetesException {
        var text = KubeconfigEntry.readText(file);
        try {
            // YAML that begins with a quoted key begins with a string of JSON.
            return JSON.readTree(text) instanceof ObjectNode json
                    ? new KubeconfigEntry(file, json)
                    : parseYaml(file, text);
        } catch (JsonProcessingException _) {
            return parseYaml(file, text);
        }
    }

    /// Only the first document counts. The parser's message is left out: it quotes the line, which may hold a token.
    private static KubeconfigEntry parseYaml(Path file, String text) throws KubernetesException {
        if (text.lines().anyMatch(line -> line.length() > MAX_YAML_LINE_LENGTH)) {
            throw new KubeconfigEntry(file, MissingNode.getInstance())
                    .refuse("it has a line longer than " + Amounts.bytes(MAX_YAML_LINE_LENGTH));
        }
        var options = new LoaderOptions();
        options.setCodePointLimit(text.length());
        try {
            var documents = new Yaml(new SafeConstructor(options)).loadAll(text).iterator();
            return new KubeconfigEntry(
                    file, documents.hasNext() ? JSON.valueToTree(documents.next()) : MissingNode.getInstance());
        } catch (YAMLException | IllegalArgumentException e) {
            var where = e instanceof MarkedYAMLException marked && marked.getProblemMark() != null
                    ? "line " + (marked.getProblemMark().getLine() + 1)
                    : "the file";
            throw new KubeconfigEntry(file, MissingNode.getInstance()).refuse(where + " is not valid YAML");
        }
    }

    private static Kubeconfig chooseContext(List<KubeconfigEntry> files, Optional<String> chosen)
            throws KubernetesException {
        var name = chosen.or(() -> files.stream()
                        .flatMap(file -> file.text("current-context").stream())
                        .findFirst())
                .orElseThrow(() -> files.getFirst()
                        .refuse("it has no current context", "Name one of `kubectl config get-contexts`."));
        var context = findEntry(files, "context", name);
        var user = context.text("user");
        return new Kubeconfig(
                findEntry(files, "cluster", context.text("cluster").orElse("")),
                user.isPresent()
                        ? findEntry(files, "user", user.get())
                        : new KubeconfigEntry(context.file(), MissingNode.getInstance()),
                user.orElse(""),
                context.text("namespace"),
                false);
    }

    /// The first file that has the name wins, with its whole entry.
    private static KubeconfigEntry findEntry(List<KubeconfigEntry> files, String kind, String name)
            throws KubernetesException {
        for (var file : files) {
            for (var entry : file.fields().path(kind + "s")) {
                if (entry.path("name").asText().equals(name)) {
                    return new KubeconfigEntry(file.file(), entry.path(kind));
                }
            }
        }
        throw new KubernetesException(
                Kind.UNAUTHORIZED,
                "there is no " + kind + " \"" + name + "\" in "
                        + Amounts.list(files.stream().map(KubeconfigEntry::file).toList()),
                "`kubectl config get-" + kind + "s` lists the names.");
    }
}
