package dev.quorate.core.keyvalue;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.util.ByteBufferBackedInputStream;
import com.fasterxml.jackson.databind.util.RawValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A stored Kubernetes object or a field of it, as protobuf or as JSON. A field is named for both, by its number and
/// its name. One that is absent is empty.
record KubernetesField(ByteBuffer bytes, boolean isJson) {

    static final KubernetesField EMPTY = new KubernetesField(ByteBuffer.allocate(0), false);

    /// Lifts Jackson's limits, because a value that the API server has taken must not count as damaged.
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .build())
            .build();

    KubernetesField get(int number, String name) {
        if (!bytes.hasRemaining()) {
            return EMPTY;
        }
        return isJson
                ? splitJson(name).getOrDefault(name, EMPTY)
                : new KubernetesField(ProtobufFields.of(bytes).bytes(number), false);
    }

    List<KubernetesField> list(int number, String name) {
        return isJson
                ? List.copyOf(get(number, name).splitJson(null).values())
                : ProtobufFields.readRepeated(bytes, number).stream()
                        .map(one -> new KubernetesField(one, false))
                        .toList();
    }

    long number(int number, String name) {
        if (!isJson) {
            return ProtobufFields.of(bytes).number(number);
        }
        var digits = KeyValueFields.toText(get(number, name).bytes);
        return digits.matches("\\d{1,18}") ? Long.parseLong(digits) : 0;
    }

    /// Escapes stay as they are, because names, UIDs and policies have none.
    String text() {
        var text = KeyValueFields.toText(bytes);
        if (!isJson) {
            return text;
        }
        return text.length() > 1 && text.startsWith("\"") ? text.substring(1, text.length() - 1) : "";
    }

    boolean isEmpty() {
        return isJson ? splitJson(null).isEmpty() : !bytes.hasRemaining();
    }

    /// Returns a copy in which this field has that value, or is absent if the value is [#EMPTY]. Of protobuf, it keeps
    /// only texts and messages.
    KubernetesField withField(int number, String name, KubernetesField value) {
        if (isJson || value.isJson) {
            return withJson(name, value);
        }
        var copy = new ProtobufBuilder();
        ProtobufFields.parse(bytes, false, (field, kept) -> {
            if (field != number) {
                copy.addBytes(field, kept);
            }
        });
        if (value.bytes.hasRemaining()) {
            copy.addBytes(number, value.bytes);
        }
        return new KubernetesField(copy.toByteBuffer(), false);
    }

    /// The other values keep their bytes.
    private KubernetesField withJson(String name, KubernetesField value) {
        var fields = splitJson(null);
        fields.compute(name, (_, _) -> value.bytes.hasRemaining() ? value : null);
        var object = JsonNodeFactory.instance.objectNode();
        fields.forEach((key, field) -> object.putRawValue(
                key,
                new RawValue(
                        StandardCharsets.UTF_8.decode(field.bytes.duplicate()).toString())));
        return new KubernetesField(StandardCharsets.UTF_8.encode(object.toString()), true);
    }

    /// Kubernetes stores a time in whole seconds.
    static KubernetesField ofTime(Instant time, boolean isJson) {
        var message = new ProtobufBuilder().addNumber(1, time.getEpochSecond());
        var quoted = StandardCharsets.ISO_8859_1.encode("\"" + time.truncatedTo(ChronoUnit.SECONDS) + "\"");
        return new KubernetesField(isJson ? quoted : message.toByteBuffer(), isJson);
    }

    /// Returns the start of 1970 for a time that is absent or cannot be read.
    Instant time() {
        try {
            return isJson ? Instant.parse(text()) : Instant.ofEpochSecond(number(1, "seconds"));
        } catch (DateTimeException _) {
            return Instant.EPOCH;
        }
    }

    /// Returns the values of an object by their names, or those of an array by their indexes. It reads no further
    /// than the one named `last`. A value that is damaged or cut off takes all the remaining bytes.
    private Map<String, KubernetesField> splitJson(@Nullable String last) {
        var parts = new LinkedHashMap<String, KubernetesField>();
        try (var parser = JSON.createParser(new ByteBufferBackedInputStream(bytes.duplicate()))) {
            parser.nextToken();
            var isObject = parser.isExpectedStartObjectToken();
            var hasParts = isObject || parser.isExpectedStartArrayToken();
            while (hasParts && !parts.containsKey(last) && !parser.nextValue().isStructEnd()) {
                var name = isObject ? parser.currentName() : Integer.toString(parts.size());
                var start = parser.currentTokenLocation().getByteOffset();
                parts.put(name, sliceJson(start, bytes.remaining()));
                parser.skipChildren().finishToken();
                parts.put(name, sliceJson(start, parser.currentLocation().getByteOffset()));
            }
        } catch (IOException _) {
            // The earlier values are kept.
        }
        return parts;
    }

    private KubernetesField sliceJson(long start, long end) {
        return new KubernetesField(bytes.slice(bytes.position() + (int) start, (int) (end - start)), true);
    }
}
