package dev.quorate.store.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import dev.quorate.core.json.StoredJson;
import dev.quorate.core.port.store.AuditRecord.StoreException;

/// Converts values of one type family to their [StoredJson] and back, and words what is wrong with a stored one.
public final class StrictJson<T> {
    private final String noun;
    private final ObjectWriter writer;
    private final ObjectReader reader;

    /// `noun` is what people call such a value: `the event`.
    public StrictJson(Class<T> family, String noun) {
        this(StoredJson.MAPPER, family, noun);
    }

    public StrictJson(ObjectMapper mapper, Class<T> family, String noun) {
        this.noun = noun;
        writer = mapper.writerFor(family);
        reader = mapper.readerFor(family);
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
}
