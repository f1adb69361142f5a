package dev.quorate.core.network;

import java.io.IOException;

/// A setting, a proxy or a certificate is in the way. The message says which, and holds no secret.
public final class ConnectionBlocked extends IOException {
    private static final long serialVersionUID = 1;

    private final String instead;

    ConnectionBlocked(String why, String instead) {
        super(why);
        this.instead = instead;
    }

    /// What to do about it.
    public String advice() {
        return instead;
    }
}
