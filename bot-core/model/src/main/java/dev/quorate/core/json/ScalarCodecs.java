package dev.quorate.core.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.plan.Target;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;

/// Serializes simple values as one JSON string: times, addresses, names, and IDs in their usual hex form. Url is not
/// among them, because its text does not read back for every host name that it allows.
final class ScalarCodecs {
    private ScalarCodecs() {}

    static SimpleModule createModule() {
        var module = new SimpleModule();
        register(module, Instant.class, Instant::toString, Instant::parse);
        register(module, Duration.class, Duration::toString, Duration::parse);
        register(module, MemberId.class, MemberId::hex, hex -> new MemberId(Long.parseUnsignedLong(hex, 16)));
        register(module, ClusterId.class, ClusterId::hex, hex -> new ClusterId(Long.parseUnsignedLong(hex, 16)));
        register(module, ClusterName.class, ClusterName::value, ClusterName::new);
        register(module, Address.class, Address::value, Address::new);
        register(module, Target.class, Target::word, Target::new);
        register(module, Digest.class, Digest::hex, Digest::new);
        return module;
    }

    private static <T> void register(
            SimpleModule module, Class<T> type, Function<T, String> write, Function<String, T> read) {
        module.addSerializer(type, new JsonSerializer<T>() {
            @Override
            public void serialize(T value, JsonGenerator json, SerializerProvider context) throws IOException {
                json.writeString(write.apply(value));
            }
        });
        module.addDeserializer(type, new JsonDeserializer<T>() {
            @Override
            public T deserialize(JsonParser json, DeserializationContext context) throws IOException {
                if (!json.hasToken(JsonToken.VALUE_STRING)) {
                    return type.cast(context.handleUnexpectedToken(type, json));
                }
                try {
                    return read.apply(json.getText());
                } catch (RuntimeException e) {
                    throw context.weirdStringException(json.getText(), type, "does not read back");
                }
            }
        });
    }
}
