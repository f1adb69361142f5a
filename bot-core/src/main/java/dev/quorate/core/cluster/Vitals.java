package dev.quorate.core.cluster;

/// What is read at an endpoint only to find a cause.
public record Vitals() {}
