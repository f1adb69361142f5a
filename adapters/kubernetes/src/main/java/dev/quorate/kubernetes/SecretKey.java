package dev.quorate.kubernetes;

/// Names one value in a Secret of the StatefulSet's namespace.
public record SecretKey(String secret, String key) {}
