package dev.quorate.host;

import java.io.IOException;

/// The sshd that should forward a connection is at fault, and not what lies behind it.
final class NoWay extends IOException {
    private static final long serialVersionUID = 1;
    private final transient Answer.NotSent answer;

    NoWay(Answer.NotSent answer) {
        super(answer.why());
        this.answer = answer;
    }

    Answer.NotSent answer() {
        return answer;
    }
}
