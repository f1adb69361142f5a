package dev.quorate.core.keys;

import java.io.IOException;

/// The keys that a request names cannot be read, for a reason that the asker can work around. It ends a reading from
/// deep inside, and becomes a refusal. The message and `instead` are whole sentences.
public final class KeysUnavailable extends IOException {
    private static final long serialVersionUID = 1;

    private final String instead;

    public KeysUnavailable(String why, String instead) {
        super(why);
        this.instead = instead;
    }

    public String instead() {
        return instead;
    }
}
