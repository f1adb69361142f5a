package dev.quorate.core.json;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.text.Sha256;
import java.io.UncheckedIOException;

/// The stored form of a value: exactly its record components, in order, with a `kind` where the type can vary.
public final class StoredJson {
    public static final JsonMapper MAPPER = createMapper();

    private StoredJson() {}

    /// Returns the digest of a new plan. A plan from the store has its digest in its request, because a later release
    /// may write the same plan in another form.
    public static Digest digestOfNew(Plan plan) {
        try {
            return digestOf(MAPPER.writeValueAsString(plan));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Digest digestOf(String storedPlan) {
        return new Digest(Sha256.of(storedPlan));
    }

    /// Returns a strict mapper: an unknown or missing kind, field or constant is an error, because a plan that lost a
    /// part would differ from what people approved.
    private static JsonMapper createMapper() {
        var mapper = JsonMapper.builder()
                .annotationIntrospector(new CoreTypeIntrospector())
                .addModule(new Jdk8Module())
                .addModule(ScalarCodecs.createModule())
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
