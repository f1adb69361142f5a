package dev.quorate.kubernetes.api;

/// A verb on an object of the core API group. `subresource` is empty for the object itself, and `namespace` for one
/// that belongs to none.
public record Right(String namespace, String verb, String resource, String subresource, String name) {}
