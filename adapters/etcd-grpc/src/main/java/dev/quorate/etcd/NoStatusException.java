package dev.quorate.etcd;

import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.etcd.connection.NoAnswerCause;
import java.io.IOException;

/// Something answers at an endpoint, but does not give a member's status. The message is a clause for people.
final class NoStatusException extends IOException {
    private static final long serialVersionUID = 1;

    private final Silence kind;

    NoStatusException(Silence kind, String clause) {
        super(clause);
        this.kind = kind;
    }

    NoAnswerCause why() {
        return new NoAnswerCause(kind, String.valueOf(getMessage()));
    }
}
