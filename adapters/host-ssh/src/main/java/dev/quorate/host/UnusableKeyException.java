package dev.quorate.host;

import dev.quorate.core.cluster.HostView;

/// We have nothing to log in with. `why` is one clause, `instead` a sentence.
final class UnusableKeyException extends Exception {
    private static final long serialVersionUID = 1;
    private final String instead;

    UnusableKeyException(String why, String instead) {
        super(why);

        this.instead = instead;
    }

    Answer.NotSent answer() {
        return new Answer.NotSent(HostView.Obstacle.LOGIN, String.valueOf(getMessage()), instead);
    }
}
