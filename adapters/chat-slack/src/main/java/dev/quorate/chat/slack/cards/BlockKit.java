package dev.quorate.chat.slack.cards;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.slack.api.model.block.LayoutBlock;
import com.slack.api.model.view.View;
import com.slack.api.util.json.GsonFactory;
import java.util.List;

/// Serializes blocks and forms. The SDK writes every unset text style as `false`, including some that Slack does not
/// support in messages. So only the styles that are set are posted.
public final class BlockKit {
    private static final Gson GSON = GsonFactory.createSnakeCase();

    private BlockKit() {}

    public static String toJson(List<LayoutBlock> blocks) {
        return removeUnsetStyles(GSON.toJsonTree(blocks)).toString();
    }

    public static String toJson(View view) {
        return removeUnsetStyles(GSON.toJsonTree(view)).toString();
    }

    private static JsonElement removeUnsetStyles(JsonElement json) {
        if (json instanceof JsonArray all) {
            all.forEach(BlockKit::removeUnsetStyles);
        } else if (json instanceof JsonObject object) {
            if (object.get("style") instanceof JsonObject styles) {
                styles.entrySet().removeIf(style -> !style.getValue().getAsBoolean());
                if (styles.size() == 0) {
                    object.remove("style");
                }
            }
            object.entrySet().forEach(entry -> removeUnsetStyles(entry.getValue()));
        }
        return json;
    }
}
