package dev.quorate.kubernetes.api;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.port.Clock;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.io.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// Gets credentials from the program in a kubeconfig's `exec`, and keeps them until they expire. One run serves all
/// callers, and goes on when they stop waiting. Thread-safe.
final class ExecPlugin implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> VERSIONS =
            Set.of("client.authentication.k8s.io/v1", "client.authentication.k8s.io/v1beta1");
    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    /// Somebody may have to log in with a browser.
    private static final Duration LONGEST_RUN = Duration.ofMinutes(3);

    static final Duration PAUSE_BETWEEN_RUNS = Duration.ofSeconds(10);

    /// A run begins this long before the expiry, so that no request has to wait for it.
    private static final Duration RENEWAL_LEAD = Duration.ofSeconds(30);

    private static final String LOG_IN = "Log in until `kubectl get pods` works with the same kubeconfig and user.";

    private final KubeconfigEntry exec;
    private final String name;
    private final boolean isInteractive;
    private final ProcessBuilder command;
    private final Clock clock;
    private final Redactor redaction;

    private @Nullable Future<ClientIdentity> lastRun;
    private Duration nextRun = Duration.ZERO;
    private ClientIdentity current = ClientIdentity.NONE;
    private Instant expiry = Instant.EPOCH;
    private volatile @Nullable Process process;

    ExecPlugin(Kubeconfig config, Map<String, String> environment, Clock clock, Redactor redaction)
            throws KubernetesException {
        this.clock = clock;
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

    ClientIdentity fetch(Deadline until) throws KubernetesException {
        try {
            return until.await(findOrStartRun());
        } catch (KubernetesException e) {
            throw e;
        } catch (IOException _) {
            throw fail("has not answered within " + Amounts.duration(until.total()), LOG_IN);
        }
    }

    private synchronized Future<ClientIdentity> findOrStartRun() {
        var isDue = clock.now().plus(RENEWAL_LEAD).isAfter(expiry);
        if (lastRun == null || (isDue && lastRun.isDone() && clock.elapsed().compareTo(nextRun) >= 0)) {
            lastRun = Deadline.start(this::run);
        }
        return clock.now().isBefore(expiry) ? CompletableFuture.completedFuture(current) : lastRun;
    }

    synchronized void reject(ClientIdentity identity) {
        if (identity.equals(current)) {
            expiry = Instant.EPOCH;
        }
    }

    private ClientIdentity run() throws IOException {
        try {
            return remember(readOutput(start()));
        } finally {
            close();
            synchronized (this) {
                nextRun = clock.elapsed().plus(PAUSE_BETWEEN_RUNS);
            }
        }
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
        var errors = Deadline.start(() -> started.getErrorStream().readNBytes(MAX_OUTPUT_BYTES));
        var output = until.await(Deadline.start(() -> started.getInputStream().readNBytes(MAX_OUTPUT_BYTES)));
        if (output.length == MAX_OUTPUT_BYTES) {
            throw fail("prints too much", LOG_IN);
        }
        var code = until.await(started.onExit()).exitValue();
        if (code != 0) {
            var said = new String(until.await(errors), StandardCharsets.UTF_8);
            throw fail("failed with exit code " + code + redaction.quoteInParens(said), LOG_IN);
        }
        return output;
    }

    /// The output is never quoted, because it holds secrets.
    private synchronized ClientIdentity remember(byte[] output) throws KubernetesException {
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
            expiry = end.isEmpty() ? Instant.MAX : Instant.parse(end);
            current = identity;
            return identity;
        } catch (IOException | DateTimeParseException _) {
            throw fail("printed no valid ExecCredential", LOG_IN);
        }
    }

    private KubernetesException fail(String what, String instead) {
        return new KubernetesException(Kind.UNAUTHORIZED, name + " " + what, instead);
    }

    /// Ends the program, if it is running.
    @Override
    public void close() {
        var started = process;
        if (started != null && started.isAlive()) {
            started.descendants().forEach(ProcessHandle::destroyForcibly);
            started.destroyForcibly();
        }
    }
}
