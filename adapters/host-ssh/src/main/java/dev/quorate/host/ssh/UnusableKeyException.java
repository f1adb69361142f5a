package dev.quorate.host.ssh;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.host.script.ScriptOutcome;

/// We have nothing to log in with. `why` is one clause, `advice` a sentence.
final class UnusableKeyException extends Exception {
    private static final long serialVersionUID = 1;
    private final String advice;

    UnusableKeyException(String why, String advice) {
        super(why);

        this.advice = advice;
    }

    ScriptOutcome.NotSent toOutcome() {
        return new ScriptOutcome.NotSent(HostView.Obstacle.LOGIN, String.valueOf(getMessage()), advice);
    }
}
