package dev.quorate.kubernetes;

/// Names one value in a Secret of the StatefulSet's namespace.
public record SecretKey(String secret, String key) {
    /// Returns `SECRET/KEY`, as people write it.
    public String format() {
        return secret + "/" + key;
    }
}
