package dev.quorate.kubernetes.api;

import java.io.IOException;
import java.io.Serial;

/// Kubernetes has not handed out what was asked for. That says nothing about etcd.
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
        NODE_UNREACHABLE
    }

    private final Kind kind;
    private final String instead;

    /// `why` is one clause for people, and `instead` says in whole sentences what to do. Both are without secrets.
    public KubernetesException(Kind kind, String why, String instead) {
        super(why);
        this.kind = kind;
        this.instead = instead;
    }

    public Kind kind() {
        return kind;
    }

    public String why() {
        return String.valueOf(getMessage());
    }

    public String instead() {
        return instead;
    }
}
