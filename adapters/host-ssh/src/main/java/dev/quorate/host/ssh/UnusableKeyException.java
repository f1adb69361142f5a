package dev.quorate.host.ssh;

import dev.quorate.core.cluster.HostView;
import dev.quorate.host.script.ScriptOutcome;

/// We have nothing to log in with. `why` is one clause, `instead` a sentence.
final class UnusableKeyException extends Exception {
    private static final long serialVersionUID = 1;
    private final String instead;

    UnusableKeyException(String why, String instead) {
        super(why);

        this.instead = instead;
    }

    ScriptOutcome.NotSent toOutcome() {
        return new ScriptOutcome.NotSent(HostView.Obstacle.LOGIN, String.valueOf(getMessage()), instead);
    }
}
