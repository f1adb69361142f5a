package dev.quorate.core.network;

import java.io.IOException;

/// A setting, a proxy or a certificate is in the way. The message says which, and holds no secret.
public final class ConnectionBlocked extends IOException {
    private static final long serialVersionUID = 1;

    private final String advice;

    ConnectionBlocked(String why, String advice) {
        super(why);
        this.advice = advice;
    }

    /// What to do about it.
    public String advice() {
        return advice;
    }
}
