package dev.quorate.host.ssh;

import dev.quorate.host.script.ScriptOutcome;
import java.io.IOException;

/// The sshd that should forward a connection is at fault, and not what lies behind it.
final class ForwardingException extends IOException {
    private static final long serialVersionUID = 1;
    private final transient ScriptOutcome.NotSent answer;

    ForwardingException(ScriptOutcome.NotSent answer) {
        super(answer.why());
        this.answer = answer;
    }

    ScriptOutcome.NotSent failure() {
        return answer;
    }
}
