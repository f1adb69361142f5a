package dev.quorate.core.testing;

import dev.quorate.core.keyvalue.ProtobufBuilder;
import java.nio.charset.StandardCharsets;

/// Values as the API server stores them. Each has one character for each of its bytes.
public final class KubernetesValues {

    private KubernetesValues() {}

    public static String protobuf(String name, boolean isTerminating) {
        var metadata = new ProtobufBuilder().addBytes(1, name.getBytes(StandardCharsets.ISO_8859_1));
        // Every object has a time of creation.
        metadata.addBytes(8, new byte[] {8, 1});
        if (isTerminating) {
            metadata.addBytes(9, new byte[] {8, 2});
        }
        var object = new ProtobufBuilder().addBytes(1, metadata.toByteArray());
        var envelope =
                new ProtobufBuilder().addBytes(1, new byte[] {10, 2, 'v', '1'}).addBytes(2, object.toByteArray());
        return "k8s\0" + new String(envelope.toByteArray(), StandardCharsets.ISO_8859_1);
    }

    /// Returns a Service with this cluster IP, or a claim of this volume: both are the third field of the `spec`.
    public static String withSpec(String thirdField) {
        var spec = new ProtobufBuilder().addBytes(3, thirdField.getBytes(StandardCharsets.ISO_8859_1));
        var object = new ProtobufBuilder().addBytes(2, spec.toByteArray());
        var envelope = new ProtobufBuilder().addBytes(2, object.toByteArray());
        return "k8s\0" + new String(envelope.toByteArray(), StandardCharsets.ISO_8859_1);
    }
}
