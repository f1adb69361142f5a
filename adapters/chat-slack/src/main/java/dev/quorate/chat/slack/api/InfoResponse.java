package dev.quorate.chat.slack.api;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;
import com.slack.api.methods.response.api.ApiTestResponse;
import com.slack.api.model.Conversation;
import com.slack.api.model.User;
import com.slack.api.util.json.GsonFactory;
import java.util.regex.Pattern;

/// An answer of `users.info` or `conversations.info`. The SDK's own classes reject the whole answer if any field has an
/// unexpected type, so an odd profile would lock a person out. The superclass supplies `ok` and `error`.
final class InfoResponse extends ApiTestResponse {
    /// Must match every field that [SlackEligibility] reads.
    private static final Pattern USED_FIELDS = Pattern.compile(
            "id|name|deleted|is_.*|team_id|context_team_id|enterprise_id|enterprise_user|pending_shared");

    private static final Gson GSON = GsonFactory.createSnakeCase();

    @SerializedName(value = "user", alternate = "channel")
    private JsonObject subject = new JsonObject();

    User parseUser() {
        return parse(User.class);
    }

    Conversation parseChannel() {
        return parse(Conversation.class);
    }

    private <T> T parse(Class<T> type) {
        subject.keySet().removeIf(USED_FIELDS.asMatchPredicate().negate());
        return GSON.fromJson(subject, type);
    }
}
