package dev.quorate.core.keyvalue;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.StringJoiner;

/// A stored Kubernetes object or a field of it, as protobuf or as JSON. A field is named for both, by its number and
/// its name. One that is absent is empty.
record KubernetesField(ByteBuffer bytes, boolean isJson) {

    static final KubernetesField EMPTY = new KubernetesField(ByteBuffer.allocate(0), false);

    KubernetesField get(int number, String name) {
        if (!bytes.hasRemaining()) {
            return EMPTY;
        }
        if (!isJson) {
            return new KubernetesField(ProtobufFields.of(bytes).bytes(number), false);
        }
        var wanted = StandardCharsets.ISO_8859_1.encode('"' + name + '"');
        var parts = splitJson();
        for (var at = 0; at + 1 < parts.size(); at += 2) {
            if (parts.get(at).bytes.equals(wanted)) {
                return parts.get(at + 1);
            }
        }
        return EMPTY;
    }

    List<KubernetesField> list(int number, String name) {
        return isJson
                ? get(number, name).splitJson()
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
        return isJson ? splitJson().isEmpty() : !bytes.hasRemaining();
    }

    /// Returns a copy in which this field has that value, or is absent if the value is [#EMPTY]. Of protobuf, it keeps
    /// only texts and messages.
    KubernetesField withField(int number, String name, KubernetesField value) {
        if (isJson || value.isJson) {
            return withJson('"' + name + '"', KeyValueFields.toText(value.bytes));
        }
        var copy = new ByteArrayOutputStream();
        ProtobufFields.parse(bytes, false, (field, kept) -> {
            if (field != number) {
                ProtobufFields.writeBytes(copy, field, kept);
            }
        });
        if (value.bytes.hasRemaining()) {
            ProtobufFields.writeBytes(copy, number, value.bytes);
        }
        return new KubernetesField(ByteBuffer.wrap(copy.toByteArray()), false);
    }

    private KubernetesField withJson(String quotedName, String value) {
        var fields = new LinkedHashMap<String, String>();
        var parts = splitJson();
        for (var at = 0; at + 1 < parts.size(); at += 2) {
            fields.put(KeyValueFields.toText(parts.get(at).bytes), KeyValueFields.toText(parts.get(at + 1).bytes));
        }
        fields.compute(quotedName, (_, _) -> value.isEmpty() ? null : value);
        var text = new StringJoiner(",", "{", "}");
        fields.forEach((name, content) -> text.add(name + ":" + content));
        return new KubernetesField(StandardCharsets.ISO_8859_1.encode(text.toString()), true);
    }

    /// Kubernetes stores a time in whole seconds.
    static KubernetesField ofTime(Instant time, boolean isJson) {
        var message = new ByteArrayOutputStream();
        ProtobufFields.writeNumber(message, 1, time.getEpochSecond());
        var quoted = StandardCharsets.ISO_8859_1.encode("\"" + time.truncatedTo(ChronoUnit.SECONDS) + "\"");
        return new KubernetesField(isJson ? quoted : ByteBuffer.wrap(message.toByteArray()), isJson);
    }

    /// Returns the start of 1970 for a time that is absent or cannot be read.
    Instant time() {
        try {
            return isJson ? Instant.parse(text()) : Instant.ofEpochSecond(number(1, "seconds"));
        } catch (DateTimeException _) {
            return Instant.EPOCH;
        }
    }

    /// Returns the elements of an array, or the names and values of an object in turn. The API server writes no blanks.
    private List<KubernetesField> splitJson() {
        var parts = new ArrayList<KubernetesField>();
        var start = bytes.position() + 1;
        var depth = 0;

        for (var at = bytes.position(); at < bytes.limit(); at++) {
            var next = bytes.get(at);
            var isClosing = next == '}' || next == ']';
            if (depth == 1 && at > start && (isClosing || next == ',' || next == ':')) {
                parts.add(new KubernetesField(bytes.slice(start, at - start), true));
                start = at + 1;
            }
            depth += next == '{' || next == '[' ? 1 : isClosing ? -1 : 0;
            at = next == '"' ? findEndOfString(at) : at;
        }
        if (depth > 0 && start < bytes.limit()) {
            parts.add(new KubernetesField(bytes.slice(start, bytes.limit() - start), true));
        }
        return parts;
    }

    private int findEndOfString(int start) {
        var at = start + 1;
        while (at < bytes.limit() && bytes.get(at) != '"') {
            at += bytes.get(at) == '\\' ? 2 : 1;
        }
        return at;
    }
}
