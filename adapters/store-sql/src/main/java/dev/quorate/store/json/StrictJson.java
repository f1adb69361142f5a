package dev.quorate.store.json;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.quorate.core.port.store.AuditRecord.StoreException;

/// Converts values of one type family to JSON and back: exactly the record components, in order, with a `kind` where
/// the type can vary. An unknown or missing kind, field or constant is an error (except a missing list of places, see
/// [CoreTypeIntrospector]), because a plan that lost a part would differ from what people approved.
public final class StrictJson<T> {
    private static final JsonMapper MAPPER = createMapper();

    private final String noun;
    private final ObjectWriter writer;
    private final ObjectReader reader;

    /// `noun` is what people call such a value: `the event`.
    public StrictJson(Class<T> family, String noun) {
        this.noun = noun;
        writer = MAPPER.writerFor(family);
        reader = MAPPER.readerFor(family);
    }

    /// Reads the JSON back before returning it, so that nothing unreadable is acknowledged. `where` names the value
    /// in error messages.
    public String write(String where, T value) {
        try {
            var body = writer.writeValueAsString(value);
            if (!reader.readValue(body).equals(value)) {
                throw new StoreException(where + " would not read back as it is, so it was not written");
            }
            return body;
        } catch (JsonProcessingException e) {
            throw new StoreException(where + " cannot be written: " + JsonErrors.describe(e, noun), e);
        }
    }

    public T read(String where, String body) {
        try {
            T value = reader.readValue(body);
            if (value == null) {
                throw new StoreException(where + " holds nothing");
            }
            return value;
        } catch (JsonProcessingException e) {
            throw new StoreException(where + " cannot be read: " + JsonErrors.describe(e, noun), e);
        }
    }

    private static JsonMapper createMapper() {
        var mapper = JsonMapper.builder()
                .annotationIntrospector(new CoreTypeIntrospector())
                .injectableValues(CoreTypeIntrospector.defaultValues())
                .addModule(new Jdk8Module())
                .addModule(ScalarCodecs.createModule())
                .addModule(AdviceCodecs.createModule())
                .propertyNamingStrategy(new AdviceCodecs.StoredNames())
                // Components only: Plan.risk() and Mark.isBack() follow from them and are no part of the record.
                .visibility(PropertyAccessor.ALL, Visibility.NONE)
                .visibility(PropertyAccessor.FIELD, Visibility.ANY)
                .visibility(PropertyAccessor.CREATOR, Visibility.ANY)
                .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
                .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                // Half a surrogate pair in a host's log line is no UTF-8, and a database would silently replace it.
                .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                .build();
        var text = mapper.coercionConfigFor(LogicalType.Textual);
        for (var shape : CoercionInputShape.values()) {
            text.setCoercion(shape, CoercionAction.Fail);
        }
        return mapper;
    }
}
