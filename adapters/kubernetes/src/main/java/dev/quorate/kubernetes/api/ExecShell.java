package dev.quorate.kubernetes.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.json.ForeignJson;
import dev.quorate.core.port.ContainerShell;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.text.Amounts;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Runs each command through `pods/exec`, on a WebSocket of its own.
record ExecShell(KubernetesClient client, ApiFailures failures, String namespace, String pod, String container)
        implements ContainerShell {
    /// The API server accepts the WebSocket before it calls the kubelet. So these refusals arrive as a status.
    private static final Pattern NEVER_STARTED = Pattern.compile("unable to upgrade connection|error dialing backend"
            + "|container not found|executable file not found|unable to start container process"
            + "|cannot exec in a stopped|container is in CONTAINER_\\w+ state");

    @Override
    public Result run(List<String> command, Input stdin, Output stdout, Duration deadline) {
        var until = Deadline.after(deadline);
        try (var socket = client.openWebSocket(toPath(command), ExecStream.PROTOCOL, until);
                var stream = new ExecStream(socket, until)) {
            if (!socket.protocol().equals(ExecStream.PROTOCOL)) {
                throw failures.ofOldExec();
            }
            socket.startReceiving(stream);
            return exchange(stream, stdin, stdout, until);
        } catch (KubernetesException e) {
            return new NotStarted(e.why(), e.instead());
        }
    }

    private Result exchange(ExecStream stream, Input stdin, Output stdout, Deadline until) {
        // A command need not read its stdin, so a failure to write says nothing.
        var writing = Deadline.start(() -> {
            try (var sink = stream.openStdin()) {
                stdin.writeTo(sink);
            }
            return true;
        });
        try {
            stdout.readFrom(stream);
            stream.transferTo(OutputStream.nullOutputStream());
            return interpret(ForeignJson.parse(stream.status()), stream);
        } catch (IOException _) {
            return until.isOver()
                    ? new Lost("the command did not end within " + Amounts.duration(until.total()), true)
                    : new Lost("the connection through Kubernetes broke", false);
        } finally {
            writing.cancel(true);
        }
    }

    private Result interpret(JsonNode status, ExecStream stream) {
        if (status.path("status").asText().equals("Success")) {
            return new Exited(0, stream.err());
        }
        for (var cause : status.at("/details/causes")) {
            var code = cause.path("message").asText();
            if (cause.path("reason").asText().equals("ExitCode") && code.matches("[0-9]{1,3}")) {
                return new Exited(Integer.parseInt(code), stream.err());
            }
        }
        var message = status.path("message").asText();
        var quote = failures.redaction().quoteInParens(message);
        return NEVER_STARTED.matcher(message).find() && !stream.hasOutput()
                ? new NotStarted(
                        "Kubernetes cannot start a command in the container " + container + quote,
                        "Look at the pod with `kubectl describe pod " + pod + " -n " + namespace + "`.")
                : new Lost("Kubernetes lost track of the command" + quote, false);
    }

    private String toPath(List<String> command) {
        return "/api/v1/namespaces/" + encode(namespace) + "/pods/" + encode(pod) + "/exec?container="
                + encode(container) + "&stdin=true&stdout=true&stderr=true"
                + command.stream().map(word -> "&command=" + encode(word)).collect(Collectors.joining());
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
