package dev.quorate.kubernetes.api;

import dev.quorate.core.json.ForeignJson;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.Locale;
import java.util.regex.Pattern;

/// Words a request that has failed. `server` names the API server in a sentence.
record ApiFailures(String server, boolean isInCluster, Redactor redaction) {
    private static final int MAX_MESSAGE_CHARS = 16 << 10;
    private static final Pattern OBJECT_PATH = Pattern.compile("/namespaces/([^/?]+)/([^/?]+)(?:/([^/?]+))?(/[^?]+)?");

    /// What kubelet and the container runtime say, often as a 500, about a pod that does not run on their node. The
    /// last four are CRI-O's.
    static final Pattern NO_SANDBOX = Pattern.compile("pod does not exist|pod not found|failed to find sandbox"
            + "|sandbox container is not running|network namespace for sandbox .{0,80} is closed"
            + "|could not find sandbox|sandbox \\w+ is not running|PodSandbox with ID starting with \\w+ not found"
            + "|network namespace path of sandbox \\w+ is empty");

    private static final Pattern NO_KUBELET = Pattern.compile("error dialing backend|/containerLogs/|:10250\\b"
            + "|No agent available|no preferred addresses found|^nodes? \"[^\"]*\" not found");

    /// A webhook or a policy chooses its own code.
    private static final Pattern ADMISSION = Pattern.compile(
            "admission webhook \"|failed calling webhook|violates PodSecurity|(Validating|Mutating)AdmissionPolicy");

    /// Every authorizer's refusal has these words. The admission plugins say "is forbidden" without them.
    private static final Pattern NO_RIGHT = Pattern.compile(" cannot \\w+ resource ");

    private static final String CHECK_SERVER =
            "Check that `kubectl get --raw /readyz` works from here. etcd's pods keep running without the API server.";
    private static final String CHECK_NODE = "Check the node with `kubectl get nodes`.";

    KubernetesException ofAnswer(int code, String body, ApiCall call) {
        var status = ForeignJson.parse(body);
        var text = status.path("message").asText(body);
        var message = text.substring(0, Math.min(text.length(), MAX_MESSAGE_CHARS));
        // A kubelet's whole answer to a WebSocket protocol that it does not know.
        if (call.isExec() && code == 403 && body.isBlank()) {
            return ofOldExec();
        }
        if ((call.isExec() || !call.isGet()) && isAdmissionRefusal(code, message)) {
            // A quote keeps only the first lines, and Kyverno gives its reason in a later one.
            var inOneLine = redaction.redact(message).replaceAll("\\s+", " ");
            return new KubernetesException(
                    Kind.NOT_ADMITTED,
                    "an admission policy does not let me " + describeCall(call) + redaction.quoteInParens(inOneLine),
                    "Ask the administrators of Kubernetes for an exception from that policy.");
        }
        // A 404 of a gateway names no object, and must not pass for a pod that is gone.
        var failure =
                classify(code, message, code == 404 && status.path("details").has("name"), call);
        return code >= 500 || code == 408 ? call.leaveInDoubt(failure) : failure;
    }

    private static boolean isAdmissionRefusal(int code, String message) {
        return ADMISSION.matcher(message).find()
                || (code == 403
                        && message.contains(" is forbidden: ")
                        && !NO_RIGHT.matcher(message).find());
    }

    private KubernetesException classify(int code, String message, boolean isAbsent, ApiCall call) {
        var path = call.path();
        var quote = redaction.quoteInParens(message);
        if ((code >= 500 || code == 404) && NO_KUBELET.matcher(message).find()) {
            return new KubernetesException(
                    Kind.NODE_UNREACHABLE, "Kubernetes cannot reach the kubelet of the pod's node" + quote, CHECK_NODE);
        }
        if (isAbsent
                || ((code >= 500 || code == 404) && NO_SANDBOX.matcher(message).find())) {
            return new KubernetesException(
                    Kind.NOT_FOUND,
                    "Kubernetes cannot find " + describeObject(path) + quote,
                    "Check the name, the namespace and the kubeconfig's context.");
        }
        return switch (code) {
            case 400 ->
                new KubernetesException(
                        Kind.BAD_REQUEST,
                        (call.isGet() && !call.isExec()
                                        ? "Kubernetes cannot give me " + describeObject(path)
                                        : "Kubernetes does not let me " + describeCall(call))
                                + quote,
                        "Look at it with `kubectl describe`.");
            case 401 ->
                new KubernetesException(
                        Kind.UNAUTHORIZED,
                        server + " rejects my token or client certificate, which may have expired",
                        isInCluster
                                ? "Check that my pod's service account still exists, then restart the pod."
                                : "Log in again or renew the kubeconfig, until `kubectl get pods` works. Then start me"
                                        + " again.");
            case 403 ->
                new KubernetesException(
                        Kind.FORBIDDEN,
                        "I lack the right to " + describeCall(call) + quote,
                        "Apply the Role that `quorate init` writes, and bind it to my user or service account.");
            case 409, 422 ->
                new KubernetesException(
                        code == 409 ? Kind.CONFLICT : Kind.INVALID,
                        "Kubernetes does not let me " + describeCall(call) + quote,
                        "Look at it with `kubectl describe`.");
            case 429 -> throttled();
            default ->
                unavailable(
                        code / 100 == 3
                                ? "answers with a redirect, which I do not follow"
                                : "answers with HTTP " + code + quote);
        };
    }

    private static String describeCall(ApiCall call) {
        var verb = call.isGet() ? findVerb(call.path()) : call.method().toLowerCase(Locale.ROOT);
        return verb + " " + describeObject(call.path());
    }

    private static String findVerb(String path) {
        var parts = OBJECT_PATH.matcher(path);
        if (parts.find() && parts.group(3) == null) {
            return "list";
        }
        return path.contains("/portforward?") || path.contains("/exec?") ? "get and create" : "get";
    }

    private static String describeObject(String path) {
        var parts = OBJECT_PATH.matcher(path);
        if (!parts.find()) {
            return path;
        }
        return parts.group(2) + (parts.group(4) == null ? "" : parts.group(4))
                + (parts.group(3) == null ? "" : " " + parts.group(3)) + " in the namespace " + parts.group(1);
    }

    KubernetesException ofConnection(IOException failure, Deadline until, ApiCall call) {
        var worded = ofConnection(failure, until);
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException
                    || cause instanceof NoRouteToHostException
                    || cause instanceof SocksSocket.Refused
                    || cause instanceof UnknownHostException
                    || cause instanceof CertificateException) {
                return worded;
            }
        }
        return call.leaveInDoubt(worded);
    }

    KubernetesException ofOldExec() {
        return new KubernetesException(
                Kind.BAD_REQUEST,
                server + " cannot run commands with the protocol " + ExecStream.PROTOCOL,
                "Repairs need Kubernetes 1.30 or newer, and any proxy in front of it must pass WebSockets on.");
    }

    KubernetesException ofConnection(IOException failure, Deadline until) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return new KubernetesException(
                        Kind.UNAVAILABLE,
                        "I do not trust " + server + ": its certificate " + cause.getMessage(),
                        "Get a new kubeconfig for this cluster, or correct its certificate-authority or"
                                + " tls-server-name.");
            }
            if (cause instanceof UnknownHostException) {
                return unavailable("is not known to DNS");
            }
        }
        return unavailable(
                switch (failure) {
                    case SocketTimeoutException _ -> "does not answer within " + Amounts.duration(until.total());
                    case ConnectException _, NoRouteToHostException _ -> "does not accept connections";
                    case SocksSocket.Refused refused -> "cannot be reached, because the proxy " + refused.getMessage();
                    default -> "gave no usable answer" + redaction.quoteInParens(String.valueOf(failure.getMessage()));
                });
    }

    KubernetesException ofSilentKubelet(String node, Deadline until) {
        return new KubernetesException(
                Kind.NODE_UNREACHABLE,
                "the kubelet of the node " + TextEscaper.sanitizeName(node) + " does not answer Kubernetes within "
                        + Amounts.duration(until.total()),
                CHECK_NODE);
    }

    KubernetesException throttled() {
        return new KubernetesException(
                Kind.THROTTLED,
                server + " has too many requests, and asks me to wait (HTTP 429)",
                "Try again in a minute. If it goes on, ask your administrators about API Priority and Fairness.");
    }

    KubernetesException unavailable(String what) {
        return new KubernetesException(Kind.UNAVAILABLE, server + " " + what, CHECK_SERVER);
    }
}
