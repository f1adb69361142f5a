package dev.quorate.chat.console;

import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.databind.type.LogicalType;
import dev.quorate.core.mask.SecretMask;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;

/// The socket's protocol: one JSON object per line, in UTF-8, of bounded length.
///
/// - from a client: `{room?, as?, after?}` first, then `{say}` and `{complete}`; see ClientRequest
/// - from the bot: `{welcome: {room, who, boot}}`, `{heard: THREAD}` for each `say`, `{candidates: [...]}`, and
///   everything else with a `kind`; see NoticeJson. `heard` names the thread for replies, but does not promise one
public final class ConsoleProtocol {
    /// Enough for anything that a person types.
    static final int MAX_REQUEST_BYTES = 64 * 1024;

    /// Ten times the size of a plan with its files.
    public static final int MAX_ANSWER_BYTES = 4 * 1024 * 1024;

    /// The field with what a thread shows in place of a line. It is part of the protocol only, not of `--json`.
    public static final String BRIEF_FIELD = "brief";

    private static final int MAX_JSON_DEPTH = 16;

    /// Everything but ASCII is escaped, so that a line can be read in any terminal.
    public static final JsonMapper JSON = JsonMapper.builder(new JsonFactoryBuilder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(MAX_JSON_DEPTH)
                            .build())
                    .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .withCoercionConfig(
                    LogicalType.Textual,
                    texts -> texts.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
            .build();

    private ConsoleProtocol() {}

    public static ObjectNode newObject() {
        return JSON.createObjectNode();
    }

    /// Returns a copy in which every string is masked.
    public static JsonNode mask(JsonNode node) {
        return switch (node) {
            case ObjectNode object -> {
                var copy = newObject();
                object.forEachEntry((name, value) -> copy.set(name, mask(value)));
                yield copy;
            }
            case ArrayNode array ->
                array.arrayNode()
                        .addAll(array.valueStream().map(ConsoleProtocol::mask).toList());
            case TextNode text -> TextNode.valueOf(SecretMask.apply(text.textValue()));
            default -> node;
        };
    }

    /// Every line that the bot sends to a terminal is written here, so secrets are masked here.
    static String toMaskedLine(JsonNode node) {
        return toLine(mask(node));
    }

    public static String toLine(JsonNode node) {
        try {
            return JSON.writeValueAsString(node);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree of JSON can always be written", e);
        }
    }

    public static void writeLine(WritableByteChannel channel, String line) throws IOException {
        var bytes = StandardCharsets.UTF_8.encode(line + "\n");
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }
}
