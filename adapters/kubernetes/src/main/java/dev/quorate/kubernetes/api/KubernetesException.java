package dev.quorate.kubernetes.api;

import java.io.IOException;
import java.io.Serial;

/// Kubernetes has not done what was asked for. That says nothing about etcd.
public final class KubernetesException extends IOException {
    @Serial
    private static final long serialVersionUID = 1;

    public enum Kind {
        /// The API server does not answer, its certificate is not trusted, or it reports an error of its own.
        UNAVAILABLE,
        /// There are no usable credentials, or the API server rejects them (401).
        UNAUTHORIZED,
        /// A right is missing (403).
        FORBIDDEN,
        /// Too many requests (429).
        THROTTLED,
        NOT_FOUND,
        /// The request does not fit the object's state (400), such as for the log of a container that never ran.
        BAD_REQUEST,
        /// The API server answers, but cannot reach the kubelet of the pod's node.
        NODE_UNREACHABLE,
        /// The object has changed, or is another one of the same name (409).
        CONFLICT,
        /// Kubernetes' own validation rejects the change (422).
        INVALID,
        /// An admission policy or a webhook rejects the request, with whatever code. `why` quotes it.
        NOT_ADMITTED
    }

    private final Kind kind;
    private final String instead;
    private final boolean mayHaveActed;

    /// `why` is one clause for people, and `instead` says in whole sentences what to do. Both are without secrets.
    public KubernetesException(Kind kind, String why, String instead) {
        this(kind, why, instead, false);
    }

    public KubernetesException(Kind kind, String why, String instead, boolean mayHaveActed) {
        super(why);
        this.mayHaveActed = mayHaveActed;
        this.kind = kind;
        this.instead = instead;
    }

    public Kind kind() {
        return kind;
    }

    /// Whether a request that changes something was sent, and got no definite answer.
    public boolean mayHaveActed() {
        return mayHaveActed;
    }

    public String why() {
        return String.valueOf(getMessage());
    }

    public String instead() {
        return instead;
    }
}
