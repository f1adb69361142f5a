package dev.quorate.core.database;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// What a value tells of the Kubernetes object in it. Built-in objects are stored as protobuf, behind the bytes
/// `k8s\0`. Custom resources are stored as JSON. An object that is encrypted at rest shows nothing but that.
public record KubernetesValue(ByteBuffer value) {

    private static final String PROTOBUF_START = "k8s\0";
    private static final String ENCRYPTED_START = "k8s:enc:";

    /// The fields `raw` of `runtime.Unknown`, `metadata` of every object, and two of `ObjectMeta`.
    private static final int RAW_FIELD = 2;

    private static final int METADATA_FIELD = 1;
    private static final int DELETION_TIME_FIELD = 9;
    private static final int OWNERS_FIELD = 13;

    public boolean isObject() {
        return startsWith(PROTOBUF_START) || isEncrypted() || isJsonObject();
    }

    public boolean isEncrypted() {
        return startsWith(ENCRYPTED_START);
    }

    /// Whether its deletion has begun. Kubernetes would complete that as soon as the object is there.
    public boolean isTerminating() {
        return hasMetadata(DELETION_TIME_FIELD, "\"deletionTimestamp\":\"");
    }

    public boolean hasOwner() {
        return hasMetadata(OWNERS_FIELD, "\"ownerReferences\":[{");
    }

    private boolean hasMetadata(int field, String json) {
        if (startsWith(PROTOBUF_START)) {
            var envelope = value.duplicate().position(value.position() + PROTOBUF_START.length());
            var object = ProtobufFields.of(ProtobufFields.of(envelope).bytes(RAW_FIELD));
            return ProtobufFields.of(object.bytes(METADATA_FIELD)).bytes(field).hasRemaining();
        }
        return isJsonObject() && hasJsonMetadata(json);
    }

    /// The API server writes JSON without blanks. The first key is `apiVersion` for a custom resource, and else `kind`.
    private boolean isJsonObject() {
        return startsWith("{\"apiVersion\":\"") || startsWith("{\"kind\":\"");
    }

    /// Only the object's own metadata counts, and not that of a template inside it.
    private boolean hasJsonMetadata(String field) {
        var json = StandardCharsets.ISO_8859_1.decode(value.duplicate()).toString();
        var depth = 0;
        var isInMetadata = false;

        for (var at = 0; at < json.length(); at++) {
            var next = json.charAt(at);
            if (next == '{') {
                depth++;
            } else if (next == '}') {
                depth--;
            } else if (next == '"') {
                if (depth == 1) {
                    isInMetadata = json.startsWith("\"metadata\":{", at);
                } else if (depth == 2 && isInMetadata && json.startsWith(field, at)) {
                    return true;
                }
                at = findEndOfString(json, at);
            }
        }
        return false;
    }

    private static int findEndOfString(String json, int start) {
        var at = start + 1;
        while (at < json.length() && json.charAt(at) != '"') {
            at += json.charAt(at) == '\\' ? 2 : 1;
        }
        return at;
    }

    private boolean startsWith(String start) {
        return value.remaining() >= start.length()
                && value.slice(value.position(), start.length()).equals(StandardCharsets.ISO_8859_1.encode(start));
    }
}
