package dev.quorate.store.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.PropertyNamingStrategy;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Stores remarks, remedies and commands. Older formats have a string in their place. A string is still written where
/// it says everything, and an object otherwise.
final class AdviceCodecs {
    private AdviceCodecs() {}

    private record StoredRemark(Remark.Kind kind, String label, String words, Optional<String> host) {}

    record StoredRemedy(Remedy.Use use, String caution, List<Cure> cures, Set<Address> keepStopped) {}

    private record StoredCommand(BotCommand.Verb verb, String object, String clause) {}

    static SimpleModule createModule() {
        var module = new SimpleModule("advice");
        register(module, Remarks.class, Remarks::all, AdviceCodecs::readRemarks);
        register(
                module,
                Remark.class,
                one -> one.isDerivableFromText()
                        ? one.text()
                        : new StoredRemark(one.kind(), one.label(), one.words(), one.host()),
                textOrObjectReader(
                        Remark::parse,
                        StoredRemark.class,
                        one -> new Remark(one.kind(), one.label(), one.words(), one.host())));
        register(
                module,
                Remedy.class,
                AdviceCodecs::toStored,
                textOrObjectReader(
                        Remedy::byHand,
                        StoredRemedy.class,
                        one -> new Remedy(one.use(), one.caution(), one.cures(), one.keepStopped())));
        register(
                module,
                BotCommand.class,
                one -> one.equals(BotCommand.parse(one.typed()))
                        ? one.typed()
                        : new StoredCommand(one.verb(), one.object(), one.clause()),
                textOrObjectReader(
                        BotCommand::parse,
                        StoredCommand.class,
                        one -> new BotCommand(one.verb(), one.object(), one.clause())));
        return module;
    }

    private static Object toStored(Remedy remedy) {
        var words = remedy.cures().isEmpty() ? "" : remedy.cures().getFirst().words();
        return remedy.equals(Remedy.byHand(words))
                ? words
                : new StoredRemedy(remedy.use(), remedy.caution(), remedy.cures(), remedy.keepStopped());
    }

    private static Remarks readRemarks(JsonParser json, DeserializationContext context) throws IOException {
        var all = Arrays.asList(context.readValue(json, Remark[].class));
        return all.contains(null)
                ? context.reportInputMismatch(Remarks.class, "a remark is missing")
                : new Remarks(all);
    }

    interface Reader<T> {
        T read(JsonParser json, DeserializationContext context) throws IOException;
    }

    private static <T, S> Reader<T> textOrObjectReader(
            Function<String, T> ofText, Class<S> stored, Function<S, T> ofObject) {
        return (json, context) -> json.hasToken(JsonToken.VALUE_STRING)
                ? ofText.apply(json.getText())
                : ofObject.apply(context.readValue(json, stored));
    }

    static <T> void register(SimpleModule module, Class<T> type, Function<T, Object> stored, Reader<T> reader) {
        module.addSerializer(type, new JsonSerializer<T>() {
            @Override
            public void serialize(T value, JsonGenerator json, SerializerProvider context) throws IOException {
                context.defaultSerializeValue(stored.apply(value), json);
            }
        });
        module.addDeserializer(type, new JsonDeserializer<T>() {
            @Override
            public T deserialize(JsonParser json, DeserializationContext context) throws IOException {
                return reader.read(json, context);
            }
        });
    }

    /// In the core, the stored names belong to the released methods that return these values as text.
    static final class StoredNames extends PropertyNamingStrategy {
        private static final long serialVersionUID = 1;
        private static final Map<Class<?>, String> NAMES =
                Map.of(Remarks.class, "remarks", Remedy.class, "instead", BotCommand.class, "command");

        @Override
        public String nameForField(MapperConfig<?> config, AnnotatedField field, String name) {
            return storedName(field, name);
        }

        @Override
        public String nameForConstructorParameter(MapperConfig<?> config, AnnotatedParameter parameter, String name) {
            return storedName(parameter, name);
        }

        private static String storedName(AnnotatedMember component, String name) {
            return NAMES.getOrDefault(component.getRawType(), name);
        }
    }
}
