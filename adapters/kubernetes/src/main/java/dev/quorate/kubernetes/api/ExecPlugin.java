package dev.quorate.kubernetes.api;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Gets credentials from the program in a kubeconfig's `exec`. What it says on stderr is shown at once, as by kubectl,
/// because a login by device code prints its code there.
final class ExecPlugin implements Login {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> VERSIONS =
            Set.of("client.authentication.k8s.io/v1", "client.authentication.k8s.io/v1beta1");
    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    /// Somebody may have to log in with a browser.
    static final Duration LONGEST_RUN = Duration.ofMinutes(3);

    private final KubeconfigEntry exec;
    private final String name;
    private final boolean isInteractive;
    private final ProcessBuilder command;
    private final Redactor redaction;

    private volatile boolean hasSpoken;
    private volatile @Nullable Process process;

    ExecPlugin(Kubeconfig config, Map<String, String> environment, Redactor redaction) throws KubernetesException {
        this.redaction = redaction;
        exec = new KubeconfigEntry(config.user().file(), config.user().fields().path("exec"));
        var program = exec.text("command").orElse("");
        if (program.isEmpty() || !VERSIONS.contains(exec.text("apiVersion").orElse(""))) {
            throw exec.refuse("exec needs a command, and the apiVersion client.authentication.k8s.io/v1 or v1beta1");
        }
        name = "the kubeconfig's login program " + program;
        var mode = exec.text("interactiveMode").orElse("IfAvailable");
        isInteractive = !mode.equals("Never")
                && Optional.ofNullable(System.console())
                        .filter(Console::isTerminal)
                        .isPresent();
        if (mode.equals("Always") && !isInteractive) {
            throw exec.refuse(
                    program + " needs a terminal", "Run this in a terminal, or use a service account's token.");
        }
        var words = new ArrayList<>(
                List.of(program.contains("/") ? exec.resolve(program).toString() : program));
        exec.fields().path("args").forEach(word -> words.add(word.asText()));
        command = new ProcessBuilder(words);
        var variables = command.environment();
        variables.putAll(environment);
        exec.fields()
                .path("env")
                .forEach(one -> variables.put(
                        one.path("name").asText(), one.path("value").asText("")));
        variables.put("KUBERNETES_EXEC_INFO", describeRequest(config.cluster()));
        if (isInteractive) {
            command.redirectInput(ProcessBuilder.Redirect.INHERIT).redirectError(ProcessBuilder.Redirect.INHERIT);
        }
    }

    private String describeRequest(KubeconfigEntry cluster) throws KubernetesException {
        var request = JSON.createObjectNode().put("kind", "ExecCredential");
        request.set("apiVersion", exec.fields().path("apiVersion"));
        var spec = request.putObject("spec").put("interactive", isInteractive);
        if (exec.fields().path("provideClusterInfo").asBoolean() && cluster.fields() instanceof ObjectNode fields) {
            var told = fields.deepCopy().retain("server", "tls-server-name", "insecure-skip-tls-verify", "proxy-url");
            cluster.readPem("certificate-authority")
                    .ifPresent(pem -> told.put("certificate-authority-data", pem.getBytes(StandardCharsets.UTF_8)));
            for (var extension : fields.path("extensions")) {
                if (extension.path("name").asText().equals("client.authentication.k8s.io/exec")) {
                    told.set("config", extension.get("extension"));
                }
            }
            spec.set("cluster", told);
        }
        return request.toString();
    }

    @Override
    public Grant run() throws IOException {
        try {
            hasSpoken = false;
            return parseGrant(readOutput(start()));
        } finally {
            close();
        }
    }

    @Override
    public boolean isPrompting() {
        var started = process;
        return hasSpoken && started != null && started.isAlive();
    }

    private Process start() throws KubernetesException {
        try {
            var started = command.start();
            process = started;
            started.getOutputStream().close();
            return started;
        } catch (IOException _) {
            var hint = exec.text("installHint").map(text -> text.strip().replaceAll("\\s+", " "));
            throw fail("cannot be started", hint.map(redaction::redactLine).orElse("Install it, and add it to PATH."));
        }
    }

    private byte[] readOutput(Process started) throws IOException {
        var until = Deadline.after(LONGEST_RUN);
        var errors = Deadline.start(() -> showAndKeep(started.getErrorStream()));
        var output = until.await(Deadline.start(() -> started.getInputStream().readNBytes(MAX_OUTPUT_BYTES)));
        if (output.length == MAX_OUTPUT_BYTES) {
            throw fail("prints too much", ADVICE);
        }
        var code = until.await(started.onExit()).exitValue();
        if (code != 0) {
            var said = new String(until.await(errors), StandardCharsets.UTF_8);
            throw fail("failed with exit code " + code + redaction.quoteInParens(said), ADVICE);
        }
        return output;
    }

    /// Passes on whatever arrives, because a prompt need not end its line.
    private byte[] showAndKeep(InputStream errors) throws IOException {
        var kept = new ByteArrayOutputStream();
        var piece = new byte[4096];
        for (var count = errors.read(piece); count >= 0 && kept.size() < MAX_OUTPUT_BYTES; count = errors.read(piece)) {
            hasSpoken = true;
            kept.write(piece, 0, count);
            System.err.write(piece, 0, count);
            System.err.flush();
        }
        return kept.toByteArray();
    }

    /// The output is never quoted, because it holds secrets.
    private Grant parseGrant(byte[] output) throws KubernetesException {
        try {
            var status = JSON.readTree(output).path("status");
            var identity = new ClientIdentity(
                    status.path("token").asText(""),
                    status.path("clientCertificateData").asText(""),
                    status.path("clientKeyData").asText(""));
            if (identity.equals(ClientIdentity.NONE)) {
                throw new IOException("no credentials");
            }
            var end = status.path("expirationTimestamp").asText("");
            return new Grant(identity, end.isEmpty() ? Instant.MAX : Instant.parse(end));
        } catch (IOException | DateTimeParseException _) {
            throw fail("printed no valid ExecCredential", ADVICE);
        }
    }

    @Override
    public KubernetesException fail(String what, String instead) {
        return new KubernetesException(Kind.UNAUTHORIZED, name + " " + what, instead);
    }

    @Override
    public void close() {
        var started = process;
        if (started != null && started.isAlive()) {
            started.descendants().forEach(ProcessHandle::destroyForcibly);
            started.destroyForcibly();
        }
    }
}
