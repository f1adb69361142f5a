package dev.quorate.store.upgrade;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.json.StoredJson;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// A change to the stored JSON of one record type, wherever that occurs. It must leave today's form as it is, because
/// a stored value does not say which release wrote it. A record is upgraded before its components.
record JsonUpgrade(Class<?> type, UnaryOperator<JsonNode> change) {
    static JsonUpgrade edit(Class<?> type, Consumer<ObjectNode> edit) {
        return new JsonUpgrade(type, json -> {
            if (json instanceof ObjectNode object) {
                edit.accept(object);
            }
            return json;
        });
    }

    /// For a new component.
    static JsonUpgrade add(Class<?> type, String component, Object value) {
        JsonNode json = StoredJson.MAPPER.valueToTree(value);
        return edit(type, object -> object.putIfAbsent(component, json.deepCopy()));
    }

    static JsonUpgrade rename(Class<?> type, String from, String to) {
        return edit(type, object -> {
            if (object.has(from)) {
                object.putIfAbsent(to, object.remove(from));
            }
        });
    }

    /// For a record that was stored as one string.
    static <T> JsonUpgrade parse(Class<T> type, Function<String, T> parser) {
        return new JsonUpgrade(
                type, json -> json.isTextual() ? StoredJson.MAPPER.valueToTree(parser.apply(json.asText())) : json);
    }

    /// Returns a module that applies the upgrades in their order, whenever Jackson reads one of their types.
    static Module toModule(List<JsonUpgrade> upgrades) {
        return new SimpleModule("upgrades").setDeserializerModifier(new BeanDeserializerModifier() {
            @Override
            public JsonDeserializer<?> modifyDeserializer(
                    DeserializationConfig config, BeanDescription record, JsonDeserializer<?> plain) {
                var own = upgrades.stream()
                        .filter(upgrade -> upgrade.type() == record.getBeanClass())
                        .toList();
                return own.isEmpty() ? plain : new UpgradingDeserializer(plain, own);
            }
        });
    }

    private static final class UpgradingDeserializer extends DelegatingDeserializer {
        private static final long serialVersionUID = 1;

        private final transient List<JsonUpgrade> upgrades;

        UpgradingDeserializer(JsonDeserializer<?> plain, List<JsonUpgrade> upgrades) {
            super(plain);
            this.upgrades = upgrades;
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
            return new UpgradingDeserializer(plain, upgrades);
        }

        @Override
        public Object deserialize(JsonParser stored, DeserializationContext context) throws IOException {
            var json = context.readTree(stored);
            for (var upgrade : upgrades) {
                json = upgrade.change().apply(json);
            }
            try (var upgraded = json.traverse(stored.getCodec())) {
                upgraded.nextToken();
                return super.deserialize(upgraded, context);
            }
        }
    }
}
