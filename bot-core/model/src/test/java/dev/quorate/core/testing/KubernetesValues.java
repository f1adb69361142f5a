package dev.quorate.core.testing;

import dev.quorate.core.keyvalue.ProtobufFields;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/// Values as the API server stores them. Each has one character for each of its bytes.
public final class KubernetesValues {

    private KubernetesValues() {}

    public static String protobuf(String name, boolean isTerminating) {
        var metadata = new ByteArrayOutputStream();
        ProtobufFields.writeBytes(metadata, 1, name.getBytes(StandardCharsets.ISO_8859_1));
        // Every object has a time of creation.
        ProtobufFields.writeBytes(metadata, 8, new byte[] {8, 1});
        if (isTerminating) {
            ProtobufFields.writeBytes(metadata, 9, new byte[] {8, 2});
        }
        var object = new ByteArrayOutputStream();
        ProtobufFields.writeBytes(object, 1, metadata.toByteArray());
        var envelope = new ByteArrayOutputStream();
        ProtobufFields.writeBytes(envelope, 1, new byte[] {10, 2, 'v', '1'});
        ProtobufFields.writeBytes(envelope, 2, object.toByteArray());
        return "k8s\0" + envelope.toString(StandardCharsets.ISO_8859_1);
    }

    /// Returns a Service with this cluster IP, or a claim of this volume: both are the third field of the `spec`.
    public static String withSpec(String thirdField) {
        var spec = new ByteArrayOutputStream();
        ProtobufFields.writeBytes(spec, 3, thirdField.getBytes(StandardCharsets.ISO_8859_1));
        var object = new ByteArrayOutputStream();
        ProtobufFields.writeBytes(object, 2, spec.toByteArray());
        var envelope = new ByteArrayOutputStream();
        ProtobufFields.writeBytes(envelope, 2, object.toByteArray());
        return "k8s\0" + envelope.toString(StandardCharsets.ISO_8859_1);
    }
}
